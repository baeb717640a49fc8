package sandstore.lab.cluster.faults;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.List;
import sandstore.lab.cluster.control.NodeCalls;
import sandstore.lab.cluster.control.OptionalWait;
import sandstore.lab.cluster.hosts.ProcessControl;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.event.EventFeed;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.ElectRequest;
import sandstore.proto.ElectResponse;
import sandstore.wire.NodeId;

/** Makes a node campaign before its election timeout expires. */
public record ForcedElection(
    ClusterSpec spec, ProcessControl control, EventFeed feed, NodeCalls calls) {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration MANUAL_WAIT = Duration.ofMillis(500);

  /**
   * Waits up to one election timeout until these nodes know the newest term. A node that has just
   * started would campaign in an old one. Call it before any of them campaigns: afterwards, a node
   * would wait for its rival's term, vote for the rival, and campaign one term later.
   */
  public void awaitCurrentTerm(List<NodeId> nodes) throws InterruptedException {
    OptionalWait.await(
        feed,
        view ->
            !view.clock().isNormal()
                || (spec.manual() && view.leader().isEmpty()) // no message would bring the term
                || nodes.stream().allMatch(node -> term(view, node) >= view.term()),
        spec.timing().electionTimeout(),
        "a node that is cut off may start an election too");
  }

  /**
   * Starts the election, and waits about one election timeout for a leader.
   *
   * @return empty, or why the node did not campaign
   * @throws UsageException if the node is not running
   */
  public String campaign(NodeId node) throws InterruptedException {
    control.require(node);
    long own = term(feed.view(), node);
    long before = feed.view().term();
    ElectResponse answer;
    try {
      answer = calls.faults(node, TIMEOUT).elect(ElectRequest.getDefaultInstance());
    } catch (StatusRuntimeException e) {
      return "it does not answer (" + e.getStatus().getCode() + ")";
    }
    if (!answer.getCampaigned()) {
      return answer.getReason();
    }
    String failure = node + " started an election, but no new term was seen";
    feed.awaitOrFail(view -> term(view, node) > own, TIMEOUT, failure);
    boolean votesHeld =
        feed.view().heldMessages().rules().stream()
            .anyMatch(rule -> rule.getKind().equals("RequestVote"));
    Duration wait =
        !spec.manual() ? spec.timing().electionTimeout() : votesHeld ? Duration.ZERO : MANUAL_WAIT;
    OptionalWait.await(
        feed,
        view ->
            !view.clock().isNormal() || view.leader().filter(l -> l.term() > before).isPresent(),
        wait,
        "an election need not have a winner");
    return "";
  }

  private static long term(ClusterView view, NodeId node) {
    return view.node(node).map(NodeView::term).orElse(0L);
  }
}
