// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.repair;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Failure;
import sandstore.proto.ReplicationCounted;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/** Names the nodes that a command for the whole cluster has left out. */
public final class SkippedNodes {
  private static final Duration REPORT_TIME = Duration.ofSeconds(5);

  private SkippedNodes() {}

  /** The leader leaves out a node that has just joined or returned, until it hears that node. */
  static void awaitReports(CommandContext context) throws InterruptedException {
    var _ = context.await(SkippedNodes::leaderHasHeardAll, REPORT_TIME);
  }

  /** Why each node does not answer the lab, such as {@code node2 is paused}; none if all run. */
  public static List<String> notRunning(ClusterView view) {
    return view.nodes().values().stream()
        .filter(node -> !node.alive())
        .map(SkippedNodes::describe)
        .toList();
  }

  /** The same, and the nodes that the leader does not reach. */
  static List<String> byLeader(ClusterView view) {
    List<String> reasons = new ArrayList<>(notRunning(view));
    view.leader()
        .ifPresent(leader ->
            view.nodeIds(node -> node.alive() && !view.connected(leader.id(), node.id()))
                .forEach(node -> reasons.add(node + " is cut off from " + leader.id())));
    unheard(view).forEach(node -> reasons.add("the leader has not heard " + node + " yet"));
    return reasons;
  }

  /** Also true if waiting cannot help: without a leader, or while the clock is slow or stopped. */
  private static boolean leaderHasHeardAll(ClusterView view) {
    return !view.clock().isNormal()
        || view.leader().isEmpty()
        || (lastCount(view).filter(count -> !count.getAwaitsReports()).isPresent()
            && unheard(view).isEmpty());
  }

  /** The nodes that serve chunks and reach the leader, but that its last count leaves out. */
  private static List<NodeId> unheard(ClusterView view) {
    if (view.leader().isEmpty() || lastCount(view).isEmpty()) {
      return List.of();
    }
    NodeId leader = view.leader().orElseThrow().id();
    List<String> heard = lastCount(view).orElseThrow().getBelievedAliveList();
    return List.copyOf(
        view.nodeIds(node ->
            view.abilities(node.id()).servesChunks()
                && view.connected(leader, node.id())
                && !heard.contains(node.id().name())));
  }

  private static Optional<ReplicationCounted> lastCount(ClusterView view) {
    return view.repairState().health().recent();
  }

  /** One warning line, or none without reasons. {@code what} is such as {@code not checked}. */
  public static List<String> warning(String what, List<String> reasons) {
    return reasons.isEmpty()
        ? List.of()
        : List.of(Style.WARN.of(what + ": ") + String.join(", ", reasons));
  }

  /** The failure of a command that found no node to work on. */
  public static DefiniteFailure noNode(String consequence, ClusterView view) {
    boolean allDead =
        view.nodes().values().stream().allMatch(node -> node.process() == NodeView.Process.EXITED);
    return new DefiniteFailure(
        Failure.Code.UNREACHABLE,
        consequence
            + ": "
            + (allDead ? "no node is running" : String.join(", ", notRunning(view))));
  }

  private static String describe(NodeView node) {
    return node.id()
        + " is "
        + (node.process() == NodeView.Process.EXITED
            ? "not running"
            : node.process().name().toLowerCase(Locale.ROOT));
  }
}
