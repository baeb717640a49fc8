package sandstore.lab.cluster.hosts;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.cluster.control.FaultPublisher;
import sandstore.lab.cluster.control.NodeCalls;
import sandstore.lab.cluster.control.OptionalWait;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.event.EventFeed;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.ElectRequest;
import sandstore.proto.ElectResponse;
import sandstore.proto.Health;
import sandstore.proto.Orders;
import sandstore.proto.Role;
import sandstore.proto.TermRun;
import sandstore.wire.NodeId;

/**
 * Gives a starting Raft cluster its first leader without waiting for an election timeout. As soon
 * as a majority can reach each other, the node with the most up-to-date log is asked to campaign.
 * Votes decide as always. If no node wins, the next one is asked.
 */
public final class FirstElection {
  private static final Logger LOG = LoggerFactory.getLogger(FirstElection.class);

  /**
   * If a majority needs longer than this to start, the machine is busy. The other nodes then start
   * too, and would take the processors from an election.
   */
  static final Duration SLOW_START = Duration.ofSeconds(3);

  private final long createdNanos = System.nanoTime();
  private final ClusterSpec spec;
  private final List<NodeId> voters;
  private final EventFeed feed;
  private final FaultPublisher faults;
  private final NodeCalls calls;

  /** The first configuration version with the addresses of a majority; 0 if there is none yet. */
  private long reachable;

  public FirstElection(
      ClusterStateFile stateFile, EventFeed feed, FaultPublisher faults, NodeCalls calls) {
    this.spec = stateFile.spec();
    this.voters = stateFile.nodeList().voters();
    this.feed = feed;
    this.faults = faults;
    this.calls = calls;
  }

  /**
   * Returns true when a node leads, or false after the timeout. Each campaign gets twice the time
   * of the one before: on a slow machine, a second campaign would only disrupt the first.
   */
  boolean run(Duration within) throws InterruptedException {
    long deadline = System.nanoTime() + within.toNanos();
    Duration round = spec.electionTimeout();
    for (int tries = 0; System.nanoTime() < deadline && !hasLeader(feed.view()); ) {
      boolean ready = feed.await(view -> hasLeader(view) || !candidates(view).isEmpty(), round);
      if (ready
          && tries == 0
          && feed.view().term() == 0
          && !spec.manual()
          && System.nanoTime() - createdNanos > SLOW_START.toNanos()) {
        // There, the first call between two nodes takes longer than a candidate waits for a vote.
        // And a bare majority would lose its leader at the first late reply.
        round = round.multipliedBy(3);
        OptionalWait.await(
            feed,
            view -> hasLeader(view) || areConnected(candidates(view)),
            Duration.ofNanos(3 * (System.nanoTime() - createdNanos)),
            "a majority is enough");
      }
      if (ready && tries == 0) {
        OptionalWait.await(
            feed,
            view -> hasLeader(view) || !isFirstVoterLate(view),
            spec.electionTimeout(),
            "another node can lead");
      }
      List<NodeView> candidates = candidates(feed.view());
      if (ready && !hasLeader(feed.view()) && !candidates.isEmpty()) {
        campaign(candidates.get(tries++ % candidates.size()).id());
        if (feed.await(FirstElection::hasLeader, round)) {
          return true;
        }
        round = round.multipliedBy(2);
      }
    }
    return hasLeader(feed.view());
  }

  /**
   * Nodes that start together are ready in any order, but each start should elect the same node.
   */
  private boolean isFirstVoterLate(ClusterView view) {
    NodeId first = Collections.min(voters);
    return view.node(first)
            .map(NodeView::process)
            .filter(
                process ->
                    process == NodeView.Process.STARTING || process == NodeView.Process.RUNNING)
            .isPresent()
        && candidates(view).stream().noneMatch(node -> node.id().equals(first));
  }

  private boolean areConnected(List<NodeView> nodes) {
    return nodes.size() == voters.size()
        && nodes.stream()
            .allMatch(
                a ->
                    nodes.stream()
                        .allMatch(
                            b -> a.id().equals(b.id()) || a.health().get(b.id()) == Health.ALIVE));
  }

  private static boolean hasLeader(ClusterView view) {
    return view.leader().isPresent();
  }

  /**
   * The nodes that could win now, the most up-to-date log first. Empty until a majority listens,
   * knows each other's addresses, and has reported its logs.
   */
  private List<NodeView> candidates(ClusterView view) {
    if (reachable == 0) {
      Orders now = faults.config();
      long known =
          now.getAddressesList().stream()
              .filter(address -> voters.contains(new NodeId(address.getNode())))
              .count();
      reachable = known >= quorum() ? now.getVersion() : 0;
    }
    List<NodeView> ready =
        view.running().stream()
            .filter(node -> node.known() && voters.contains(node.id()))
            .filter(node -> reachable != 0 && node.faultVersion() >= reachable)
            .sorted(
                Comparator.comparingLong(FirstElection::lastTerm)
                    .thenComparingLong(NodeView::lastIndex)
                    .reversed()
                    .thenComparing(NodeView::id))
            .toList();
    return ready.size() >= quorum() ? ready : List.of();
  }

  private int quorum() {
    return voters.size() / 2 + 1;
  }

  private static long lastTerm(NodeView node) {
    List<TermRun> terms = node.terms();
    return terms.isEmpty() ? 0 : terms.get(terms.size() - 1).getTerm();
  }

  private void campaign(NodeId node) {
    try {
      ElectResponse answer =
          calls.faults(node, spec.electionTimeout()).elect(ElectRequest.getDefaultInstance());
      LOG.info("{} starts an election: {} {}", node, answer.getCampaigned(), answer.getReason());
    } catch (StatusRuntimeException e) {
      LOG.info("failed to make {} campaign: {}", node, e.getStatus());
    }
  }

  /** Whether a leader has applied an entry of its own term, and so all earlier entries. */
  public static boolean settled(ClusterView view) {
    return view.leader().filter(FirstElection::ownEntryApplied).isPresent();
  }

  private static boolean ownEntryApplied(NodeView leader) {
    List<TermRun> terms = leader.terms();
    if (leader.role() != Role.LEADER) {
      return true; // a primary and a single node have no terms to settle
    }
    return !terms.isEmpty()
        && lastTerm(leader) == leader.term()
        && leader.appliedIndex() >= terms.get(terms.size() - 1).getFirst();
  }
}
