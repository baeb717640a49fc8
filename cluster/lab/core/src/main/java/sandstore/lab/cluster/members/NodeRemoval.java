package sandstore.lab.cluster.members;

import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import sandstore.lab.cluster.hosts.NodeControl;
import sandstore.lab.cluster.state.ClusterStateFile;
import sandstore.lab.cluster.state.NodeList;
import sandstore.lab.event.EventFeed;
import sandstore.lab.event.LocalEvents;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.NodeLeft;
import sandstore.proto.Operation;
import sandstore.proto.RetireNode;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.member.NodeAbility;
import sandstore.wire.member.WriteRule;
import sandstore.wire.text.English;

/** Removes a node permanently: its vote, then its process, then its entry in the table. */
record NodeRemoval(
    NodeControl control,
    ClusterStateFile stateFile,
    EventFeed feed,
    LocalEvents labEvents,
    MembershipSteps steps) {
  private static final Duration HEARTBEAT_TIMEOUT = Duration.ofSeconds(5);

  /**
   * Returns a warning if writes fail or files survive less afterwards.
   *
   * @param progress receives the number of chunks that are checked so far
   */
  Optional<String> remove(
      NodeId node, boolean force, Consumer<String> report, LongConsumer progress)
      throws InterruptedException {
    NodeList.Member member = stateFile.nodeList().member(node);
    RemovalCost cost = cost(node, !force, progress);
    if (cost.needsForce() && !force) {
      throw new UsageException(loss(cost, node), advice(node, cost));
    }
    Optional<String> noWrites = checkRemainingNodes(node, force);
    String loss = cost.needsForce() ? loss(cost, node) : "";
    String unit = feed.view().failureUnit();
    report.accept(
        "quorum before the change: " + steps.quorum() + (loss.isEmpty() ? "" : "; " + loss));
    if (MembershipSteps.leads(feed.view(), node)) {
      NodeId successor = successor(node);
      new LeadershipTransfer(steps, successor).run();
      awaitHeartbeats("the new leader refuses the removal unless it has heard from a majority");
      report.accept(successor + " leads now");
      noWrites = checkRemainingNodes(node, force); // a node may have failed meanwhile
    }
    steps.protocol(node).remove(member.generation());
    stateFile.change(r -> r.changed(node, s -> s.withVote(false)));
    steps.awaitView(
        node + " is still seen in the configuration", view -> !MembershipSteps.isPeer(view, node));
    report.accept(node + " has no vote any more: " + steps.quorumText());
    boolean reachable = isReachable(node);
    if (reachable && control.hasProcess(node)) {
      control.kill(node);
    }
    // A put may have placed replicas on the node since the first check.
    RemovalCost last = cost(node, false, progress);
    if (last.needsForce() && !force) {
      throw new DefiniteFailure(
          Failure.Code.INSUFFICIENT_REPLICAS,
          "%s; the node is stopped and has no vote, but is still a member; \"member add %s\" brings it back"
              .formatted(loss(last, node), node));
    }
    var retire = RetireNode.newBuilder().setNode(node.name()).setGeneration(member.generation());
    steps.propose("retiring " + node, Operation.newBuilder().setRetireNode(retire));
    if (reachable) {
      steps.retireFolder(node, member.generation());
    }
    stateFile.change(r -> r.without(node));
    var left = NodeLeft.newBuilder().setNode(node.name()).setGeneration(member.generation());
    if (feed.view().node(node).isPresent()) { // in a joined cluster, the leader has reported it
      labEvents.report(Event.newBuilder().setNodeLeft(left));
    }
    steps.awaitView(node + " is still seen", view -> view.node(node).isEmpty());
    report.accept(
        node
            + (reachable
                ? " is stopped and left the cluster; its folder stays"
                : " left the cluster; its host does not answer, so stop the node if that host returns"));
    return Stream.concat(
            noWrites.map(reason -> "all writes fail now: " + reason).stream(),
            last.warning(unit).stream())
        .reduce((first, second) -> first + "; " + second);
  }

  /**
   * The leader counts no replica on a node that it has not heard from, such as one that has just
   * started.
   */
  private RemovalCost cost(NodeId node, boolean readBytes, LongConsumer progress)
      throws InterruptedException {
    awaitHeartbeats("the leader counts fewer replicas, which errs on the safe side");
    return steps.removalCost(node, readBytes, progress);
  }

  private void awaitHeartbeats(String otherwise) throws InterruptedException {
    if (!steps.await(view -> view.unheard().isEmpty(), HEARTBEAT_TIMEOUT)) {
      LoggerFactory.getLogger(NodeRemoval.class).debug("a node is silent; {}", otherwise);
    }
  }

  /**
   * The host of a joined node may be gone for good. The removal then leaves its process and its
   * folder alone.
   */
  boolean isReachable(NodeId node) {
    return !feed.view().hasNode(node, n -> n.process() == NodeView.Process.UNREACHABLE);
  }

  private String loss(RemovalCost cost, NodeId node) {
    var others = feed.view().abilities();
    others.remove(node);
    return cost.loss(node, NodeAbilities.explain(others, NodeAbility.COUNT_AS_COPY));
  }

  private String advice(NodeId node, RemovalCost cost) {
    return (feed.view().abilities(node).keepsChunks()
            ? "run \"drain " + node + "\" first"
            : "wait until its chunks are copied (\"status\" shows the progress)")
        + ", or add --force to accept "
        + (cost.onlyCopies() == 0 ? "fewer copies" : "the loss");
  }

  /** Returns why writes would fail without the node, which only {@code force} allows. */
  private Optional<String> checkRemainingNodes(NodeId node, boolean force) {
    requireEnoughNodes(node);
    Optional<String> noWrites =
        new WriteRule(stateFile.copies(), stateFile.spec().minReplicas(), feed.view().sites())
            .objectionWithout(node, feed.view().abilities());
    if (noWrites.isPresent() && !force) {
      String site = feed.view().sites().siteOf(node);
      throw new UsageException(
          node + " was not removed, because all writes would fail without it: " + noWrites.get(),
          "run \"member add"
              + (site.isEmpty() ? "" : " --site " + site)
              + "\" first, or add --force");
    }
    return noWrites;
  }

  private void requireEnoughNodes(NodeId node) {
    int left = stateFile.nodeList().nodes().size() - 1;
    int copies = stateFile.spec().minReplicas();
    if (left < copies) {
      throw new UsageException(
          "%s was not removed: a write needs %s, and %s would be left"
              .formatted(node, English.count(copies, "node"), left),
          "run \"member add\" first");
    }
    ClusterView view = feed.view();
    Set<NodeId> rest =
        view.voters().stream().filter(v -> !v.equals(node)).collect(Collectors.toSet());
    long able = view.running().stream().filter(n -> rest.contains(n.id())).count();
    int needed = rest.size() / 2 + 1;
    if (view.voters().contains(node) && able < needed) {
      throw new UsageException(
          "without %s, %s of %s voters must agree, and only %s run"
              .formatted(node, needed, rest.size(), able),
          "start the others first");
    }
  }

  private NodeId successor(NodeId leaving) {
    ClusterView view = feed.view();
    return view.running().stream()
        .filter(n -> !n.id().equals(leaving) && view.abilities(n.id()).votes())
        .filter(n -> new LeadershipTransfer(steps, n.id()).obstacle(view).isEmpty())
        .max(Comparator.comparingLong(NodeView::lastIndex))
        .map(NodeView::id)
        .orElseThrow(() -> new UsageException("no other voter can lead after " + leaving));
  }
}
