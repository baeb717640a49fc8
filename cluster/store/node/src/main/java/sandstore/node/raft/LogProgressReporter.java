package sandstore.node.raft;

import org.jspecify.annotations.Nullable;
import sandstore.node.journal.JournalEvents;
import sandstore.node.metadata.Namespace;
import sandstore.node.observe.EventReporter;
import sandstore.wire.NodeId;
import sandstore.wire.clock.RealTime;

/**
 * Reports the commit index and the applied index. The first change after a pause is reported at
 * once. Later changes are reported every 50 ms, because a higher index implies the lower ones.
 */
@RealTime("events must reach the lab during a stop")
final class LogProgressReporter {
  private static final long PAUSE_NANOS = 50_000_000;

  private final JournalEvents events;
  private long committed;
  private long applied;
  private Namespace namespace = Namespace.EMPTY;
  private long reportedCommitted;
  private long reportedApplied;
  private long reportedAt = System.nanoTime() - PAUSE_NANOS;

  LogProgressReporter(EventReporter reporter) {
    this.events = new JournalEvents(reporter);
  }

  /** Sets the index at which the node starts. Only higher indexes are reported. */
  synchronized void startAt(long index) {
    committed = Math.max(committed, index);
    applied = Math.max(applied, index);
    reportedCommitted = Math.max(reportedCommitted, index);
    reportedApplied = Math.max(reportedApplied, index);
  }

  /** Like {@link #update}, and reports the indexes if a report is due. */
  synchronized void advance(long newCommitted, long newApplied, Namespace newNamespace) {
    update(newCommitted, newApplied, newNamespace);
    committed = Math.max(committed, applied);
    if (System.nanoTime() - reportedAt >= PAUSE_NANOS) {
      report();
    }
  }

  /**
   * Raises the indexes without a report; ignores older values. Call it before a node state with
   * these indexes is published, so that no later event has a lower one. JRaft knows the commit
   * index long before it applies the entries, especially after a start.
   *
   * @param newNamespace the state at {@code newApplied}
   */
  synchronized void update(long newCommitted, long newApplied, Namespace newNamespace) {
    committed = Math.max(committed, newCommitted);
    if (newApplied >= applied) {
      applied = newApplied;
      namespace = newNamespace;
    }
  }

  /**
   * Describes a waiting read by the last known indexes. JRaft's getters throw during its shutdown,
   * and an exception in the callback of a read blocks that shutdown for ever.
   *
   * @param confirmed the highest index that another leader has confirmed for a read
   */
  synchronized ReadProgress ofRead(NodeId self, @Nullable NodeId leader, long confirmed) {
    return new ReadProgress(self, leader, self.equals(leader) ? committed : confirmed, applied);
  }

  /** Reports the indexes now, if they have changed. */
  synchronized void report() {
    if (committed > reportedCommitted) {
      reportedCommitted = committed;
      reportedAt = System.nanoTime();
      events.commitAdvanced(committed);
    }
    if (applied > reportedApplied) {
      reportedApplied = applied;
      reportedAt = System.nanoTime();
      events.applied(applied, namespace);
    }
  }
}
