// SPDX-License-Identifier: Apache-2.0
package sandstore.node.observe;

import sandstore.proto.EntriesTruncated;
import sandstore.proto.Event;
import sandstore.proto.Role;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.clock.Breakpoint;
import sandstore.wire.clock.ClusterClock;
import sandstore.wire.events.BookkeepingEntries;

/**
 * Stops the cluster's clock when this node makes a decision whose {@link Breakpoint} is armed. A
 * node reports each such event before it sends the messages that follow from it, so they wait.
 * Commits are reported later and in batches, so the journals call {@link #committed} themselves.
 */
public final class Breakpoints {
  private final ClusterClock clock;
  private final NodeId node;

  // guarded by this
  private final BookkeepingEntries bookkeeping = new BookkeepingEntries();
  private boolean follows;
  private long committed;

  public Breakpoints(ClusterClock clock, NodeId node) {
    this.clock = clock;
    this.node = node;
  }

  public ClusterClock clock() {
    return clock;
  }

  /** Returns a reporter that checks each event, and passes it on. */
  public EventReporter observing(EventReporter next) {
    return event -> {
      remember(event);
      if (!clock.state().armed().isEmpty()) {
        check(event);
      }
      next.report(event);
    };
  }

  /** The leader calls this before a client or a follower can learn of the new commit index. */
  public void committed(long index) {
    if (clock.isArmed(Breakpoint.COMMIT)) {
      hit(Breakpoint.COMMIT, "committed entry " + index);
    }
    if (commitsWrite(index) && clock.isArmed(Breakpoint.WRITE)) {
      hit(Breakpoint.WRITE, "committed entry " + index);
    }
  }

  private synchronized boolean commitsWrite(long index) {
    long before = committed == 0 ? index - 1 : committed;
    committed = Math.max(committed, index);
    return !bookkeeping.covers(before, index);
  }

  /**
   * A leader may report its commit before it calls {@link #committed}, so only a follower's report
   * counts.
   */
  private void remember(Event.Builder event) {
    if (event.hasEntriesAppended() || event.hasRoleChanged() || event.hasCommitAdvanced()) {
      synchronized (this) {
        switch (event.getKindCase()) {
          case ENTRIES_APPENDED -> bookkeeping.add(event.getEntriesAppended());
          case ROLE_CHANGED ->
              follows =
                  event.getRoleChanged().getRole() == Role.FOLLOWER
                      || event.getRoleChanged().getRole() == Role.BACKUP;
          default -> committed = follows ? event.getCommitAdvanced().getTo() : committed;
        }
      }
    }
  }

  private void check(Event.Builder event) {
    switch (event.getKindCase()) {
      case PRE_VOTE_STARTED ->
          hit(
              Breakpoint.ELECTION,
              "started a pre-vote for term " + event.getPreVoteStarted().getTerm());
      case ELECTION_STARTED ->
          hit(
              Breakpoint.ELECTION,
              "started an election for term " + event.getElectionStarted().getTerm());
      case ROLE_CHANGED -> {
        if (event.getRoleChanged().getRole() == Role.PRIMARY) {
          hit(
              Breakpoint.ELECTION,
              "took over as primary in term " + event.getRoleChanged().getTerm());
        }
      }
      case ENTRIES_TRUNCATED ->
          hit(
              Breakpoint.TRUNCATION,
              "removed " + entries(event.getEntriesTruncated()) + " from its log");
      case SNAPSHOT_SAVED ->
          hit(
              Breakpoint.SNAPSHOT,
              "saved a snapshot up to entry " + event.getSnapshotSaved().getIndex());
      case SNAPSHOT_INSTALLED ->
          hit(
              Breakpoint.SNAPSHOT,
              "installed a snapshot up to entry " + event.getSnapshotInstalled().getIndex());
      case REPAIR_QUEUED ->
          hit(
              Breakpoint.REPAIR,
              "ordered the repair of chunk " + ChunkKey.of(event.getRepairQueued().getId()));
      default -> {}
    }
  }

  private static String entries(EntriesTruncated removed) {
    return removed.getFirst() == removed.getLast()
        ? "entry " + removed.getFirst()
        : "entries " + removed.getFirst() + " to " + removed.getLast();
  }

  private void hit(Breakpoint breakpoint, String detail) {
    clock.hit(breakpoint, node.name(), detail);
  }
}
