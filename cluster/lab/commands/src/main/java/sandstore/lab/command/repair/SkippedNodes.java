// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.repair;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import sandstore.lab.reply.Style;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;

/** Names the nodes that a command for the whole cluster has left out. Pure. */
public final class SkippedNodes {
  private SkippedNodes() {}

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
    return reasons;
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
