package sandstore.node.journal;

import java.util.HashMap;
import java.util.Map;
import sandstore.wire.NodeId;

/** The replication progress of each backup in one view. Not thread-safe. */
final class BackupProgress {
  private final Map<NodeId, Long> next = new HashMap<>();
  private final Map<NodeId, Long> match = new HashMap<>();
  private final long first;

  /**
   * @param first the index of the first entry to send
   */
  BackupProgress(long first) {
    this.first = first;
  }

  /** Index of the next entry to send. */
  long next(NodeId backup) {
    return next.getOrDefault(backup, first);
  }

  /** The last index known to match the primary's log; -1 before the first accepted request. */
  long match(NodeId backup) {
    return match.getOrDefault(backup, -1L);
  }

  void accepted(NodeId backup, long upTo) {
    match.put(backup, upTo);
    next.put(backup, upTo + 1);
  }

  /** The backup lacks the entry at {@code previous}, or has a different one. */
  void refused(NodeId backup, long previous, long itsLastIndex) {
    next.put(backup, Math.max(1, Math.min(previous, itsLastIndex + 1)));
    match.put(backup, Math.min(match(backup), itsLastIndex));
  }
}
