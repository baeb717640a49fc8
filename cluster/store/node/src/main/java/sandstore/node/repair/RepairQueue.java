package sandstore.node.repair;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.PlacedChunk;

/**
 * The chunks that need repair. The {@link RepairOrder} decides which come first, and of equal ones,
 * those that were added earlier. A chunk is in the queue at most once. Not thread-safe.
 */
final class RepairQueue {
  private final RepairOrder order;
  private final NavigableMap<Double, Deque<PlacedChunk>> byPriority = new TreeMap<>();
  private final Set<Object> names = new HashSet<>();
  private long bytes;

  RepairQueue(RepairOrder order) {
    this.order = order;
  }

  /**
   * @param readable how many replicas can be read now; see {@link RepairPlanner#margin}
   */
  void add(PlacedChunk chunk, int readable) {
    add(chunk, readable, Deque::addLast);
  }

  /** Like {@link #add}, but before the other chunks of its urgency. */
  void addFirst(PlacedChunk chunk, int readable) {
    add(chunk, readable, Deque::addFirst);
  }

  private void add(
      PlacedChunk chunk, int readable, BiConsumer<Deque<PlacedChunk>, PlacedChunk> insert) {
    if (!names.add(chunk.name())) {
      return;
    }
    insert.accept(
        byPriority.computeIfAbsent(
            order.priority(chunk, readable), priority -> new ArrayDeque<>(1)),
        chunk);
    bytes += chunk.bytesOnNode();
  }

  /** Removes and returns the most urgent chunk; null if the queue is empty. */
  @Nullable PlacedChunk poll() {
    var urgent = byPriority.firstEntry();
    if (urgent == null) {
      return null;
    }
    PlacedChunk first = urgent.getValue().remove();
    if (urgent.getValue().isEmpty()) {
      byPriority.pollFirstEntry();
    }
    names.remove(first.name());
    bytes -= first.bytesOnNode();
    return first;
  }

  int size() {
    return names.size();
  }

  /** The total length of all chunks in the queue. */
  long bytes() {
    return bytes;
  }

  void clear() {
    byPriority.clear();
    names.clear();
    bytes = 0;
  }
}
