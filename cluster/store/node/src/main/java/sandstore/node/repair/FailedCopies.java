// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import sandstore.proto.Failure;
import sandstore.proto.RepairBlocked;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.chunk.ChunkKey;

/**
 * The chunks whose last copy failed. They wait here and not in the repair queue, so they cannot
 * starve other chunks. The pause before a retry doubles from 1 s to 8 s. The caller passes the
 * time. Not thread-safe.
 */
final class FailedCopies {
  private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
  private static final int MAX_DOUBLINGS = 3;

  /**
   * The failures of one chunk since its last successful copy.
   *
   * @param targets the nodes that were tried; a retry prefers others
   * @param corrupt whether the sources gave wrong bytes the last time
   */
  private record Attempts(int count, long retryNanos, Set<NodeId> targets, boolean corrupt) {
    boolean repeated() {
      return count > 1;
    }
  }

  /** The chunk that has waited longest comes first. */
  private final Map<ChunkKey, Attempts> chunks = new LinkedHashMap<>();

  private String problem = "";

  /**
   * Whether other chunks would fail on the same target, too. They would not if the sources of this
   * chunk are wrong or unreadable, or if the chunk was deleted or moved meanwhile.
   */
  static boolean isFaultOfTarget(StoreException cause) {
    return switch (cause.code()) {
      case CHUNK_CORRUPT, INSUFFICIENT_REPLICAS, NOT_FOUND, BAD_REQUEST -> false;
      default -> true;
    };
  }

  void add(ChunkKey chunk, NodeId target, StoreException cause, long nowNanos) {
    Set<NodeId> targets = new HashSet<>(targets(chunk));
    if (targets.contains(target)) {
      targets.clear(); // all nodes were tried, so the next round begins
    }
    targets.add(target);
    Attempts before = chunks.remove(chunk);
    int earlier = before == null ? 0 : Math.min(before.count(), MAX_DOUBLINGS);
    chunks.put(
        chunk,
        new Attempts(
            earlier + 1,
            nowNanos + (FIRST_PAUSE_NANOS << earlier),
            targets,
            cause.code() == Failure.Code.CHUNK_CORRUPT));
    if (before != null) {
      problem = target + ": " + cause.getMessage();
    }
  }

  boolean contains(ChunkKey chunk) {
    return chunks.containsKey(chunk);
  }

  /** The nodes to which the chunk could not be copied. */
  Set<NodeId> targets(ChunkKey chunk) {
    Attempts attempts = chunks.get(chunk);
    return attempts == null ? Set.of() : attempts.targets();
  }

  /**
   * The chunks whose pause is over, in the order of their last failures.
   *
   * @param repeated true for those that failed several times, false for the others
   */
  List<ChunkKey> due(boolean repeated, long nowNanos) {
    return chunks.entrySet().stream()
        .filter(
            e -> e.getValue().repeated() == repeated && nowNanos - e.getValue().retryNanos() >= 0)
        .map(Map.Entry::getKey)
        .toList();
  }

  int size() {
    return chunks.size();
  }

  /** How many chunks failed several times. */
  long repeated() {
    return chunks.values().stream().filter(Attempts::repeated).count();
  }

  /**
   * Whether a chunk keeps failing because its sources give wrong bytes. No client can read it
   * either.
   */
  boolean hasUnreadable() {
    return chunks.values().stream().anyMatch(attempts -> attempts.repeated() && attempts.corrupt());
  }

  /** Adds the chunks that failed several times to a report, with the last reason. */
  RepairBlocked describe(RepairBlocked.Builder blocked) {
    long failing = repeated();
    return blocked.setFailing(failing).setProblem(failing == 0 ? "" : problem).build();
  }

  void remove(ChunkKey chunk) {
    chunks.remove(chunk);
  }

  void clear() {
    chunks.clear();
  }
}
