package sandstore.lab.cluster.members;

import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import sandstore.lab.cluster.control.FaultPublisher;
import sandstore.lab.cluster.control.LeaderCall;
import sandstore.lab.cluster.control.NodeCalls;
import sandstore.lab.cluster.control.SnapshotCall;
import sandstore.lab.cluster.hosts.NodeControl;
import sandstore.lab.cluster.hosts.NodeHosts;
import sandstore.lab.cluster.joined.JoinedNodes;
import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.event.EventFeed;
import sandstore.lab.event.LocalEvents;
import sandstore.lab.process.LabHome;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Consistency;
import sandstore.proto.TableRequest;
import sandstore.proto.TableResponse;
import sandstore.wire.NodeId;

/**
 * Adds and removes Raft nodes in steps that keep the cluster available. One peer changes at a time.
 * A new node gets the log before its vote. A leaving node loses its vote before its process stops.
 * Repeating the command continues an interrupted change.
 */
public final class MembershipChanges {
  private final SnapshotCall snapshots;
  private final FaultPublisher faults;
  private final MembershipSteps steps;
  private final NodeJoin nodeJoin;
  private final NodeRemoval nodeRemoval;

  public MembershipChanges(
      NodeControl control,
      NodeHosts hosts,
      LabHome home,
      ClusterStateFile stateFile,
      FaultPublisher faults,
      EventFeed feed,
      NodeCalls calls,
      LocalEvents labEvents) {
    snapshots = new SnapshotCall(calls);
    this.faults = faults;
    steps = new MembershipSteps(stateFile, home, hosts, feed, new LeaderCall(feed, calls));
    nodeJoin = new NodeJoin(control, stateFile, faults, feed, steps);
    nodeRemoval = new NodeRemoval(control, stateFile, feed, labEvents, steps);
  }

  /** The leader's table of members, at least as new as this call. */
  public TableResponse table() throws InterruptedException {
    return steps.table();
  }

  /**
   * The table as one node has applied it, which may be out of date. The node sends no message for
   * it.
   */
  public TableResponse tableOn(NodeId node) {
    return steps
        .leader()
        .calls()
        .members(node, Duration.ofSeconds(5))
        .table(TableRequest.newBuilder().setConsistency(Consistency.STALE).build());
  }

  /**
   * Adds a new node, or continues an incomplete join.
   *
   * @param named null for the next number
   * @param zone null for a new zone or the smallest one
   * @param learner whether the node gets no vote, even with fewer than five voters
   * @param report receives a sentence after each step
   * @return the added node
   */
  public NodeId add(
      @Nullable NodeId named, @Nullable String zone, boolean learner, Consumer<String> report)
      throws InterruptedException {
    if (steps.stateFile().isJoined()) {
      throw new UsageException(
          "a node of a joined cluster adds itself",
          "deploy again with more nodes, and start them; status shows them join");
    }
    return nodeJoin.add(named, zone, learner, report);
  }

  /** Replaces a wiped node by its next generation. */
  public void rejoin(NodeId node) throws InterruptedException {
    nodeJoin.rejoin(node, step -> {});
  }

  /** Waits while repair makes files readable again with the chunks that a wiped node has kept. */
  public void awaitListedChunks() throws InterruptedException {
    steps.awaitListedChunks();
  }

  /** Starts a node whose join was interrupted, and completes the join if a majority runs. */
  public void completeJoin(NodeId node) throws InterruptedException {
    nodeJoin.complete(node);
  }

  /**
   * Removes a node permanently: its vote, then its process, then its entry in the table. Its folder
   * stays.
   *
   * @param force remove it even if chunks need its replicas
   * @param report receives a sentence after each step
   * @param progress receives the number of chunks that are checked so far
   * @return a warning, if files survive less now
   */
  public Optional<String> remove(
      NodeId node, boolean force, Consumer<String> report, LongConsumer progress)
      throws InterruptedException {
    if (!force && !steps.stateFile().isJoined() && steps.home().nodes().keptChunks(node).exist()) {
      throw new UsageException(
          node + " was not removed: its kept chunks may be the only copies",
          "run \"start " + node + "\" first, or add --force to give them up");
    }
    if (steps.hosts() instanceof JoinedNodes joined) {
      if (nodeRemoval.isReachable(node)) {
        joined.requireControl(node);
      } else {
        joined.ownership().acquire();
      }
    }
    try {
      Optional<String> warning = nodeRemoval.remove(node, force, report, progress);
      faults.forget(node);
      return warning;
    } finally {
      faults.publishLayout();
    }
  }

  /** Transfers leadership to a voter. Returns when the view shows it as leader. */
  public void transfer(NodeId to) throws InterruptedException {
    new LeadershipTransfer(steps, to).run();
  }

  /** Makes a node save a snapshot now, however long that takes. */
  public SnapshotCall.Saved snapshot(NodeId node) throws InterruptedException {
    return snapshots.save(node);
  }

  /** {@code 3 of 5 voters must agree}. */
  public String quorumText() {
    return steps.quorumText();
  }
}
