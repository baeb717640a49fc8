package sandstore.node.repair;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.PlacedChunk;

/**
 * The chunks that need repair. Chunks with fewer readable replicas come first, then those that were
 * added earlier. A chunk is in the queue at most once. Not thread-safe.
 */
final class RepairQueue {
  private final List<Deque<PlacedChunk>> byReadable = new ArrayList<>();
  private final Set<Object> names = new HashSet<>();
  private long bytes;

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
    while (byReadable.size() <= readable) {
      byReadable.add(new ArrayDeque<>());
    }
    insert.accept(byReadable.get(readable), chunk);
    bytes += chunk.bytesOnNode();
  }

  /** Removes and returns the most urgent chunk; null if the queue is empty. */
  @Nullable PlacedChunk poll() {
    for (Deque<PlacedChunk> chunks : byReadable) {
      PlacedChunk first = chunks.poll();
      if (first != null) {
        names.remove(first.name());
        bytes -= first.bytesOnNode();
        return first;
      }
    }
    return null;
  }

  int size() {
    return names.size();
  }

  /** The total length of all chunks in the queue. */
  long bytes() {
    return bytes;
  }

  void clear() {
    byReadable.clear();
    names.clear();
    bytes = 0;
  }
}
