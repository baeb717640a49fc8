package sandstore.shell.line;

import java.util.List;
import java.util.Optional;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;

/** The line that is printed when the user leaves. Pure. */
final class Farewell {
  private Farewell() {}

  /** {@code taking node1..node5 down}; empty if no node runs. */
  static Optional<String> of(ClusterView view) {
    List<NodeId> running = view.nodeIds(n -> n.process() != NodeView.Process.EXITED);
    return running.isEmpty() ? Optional.empty() : Optional.of("taking " + names(running) + " down");
  }

  /** The same for the lab of another process. */
  static String attached(String host, ClusterView view) {
    return view.topology().isEmpty()
        ? "left the lab of " + host
        : "left the lab of " + host + "; its cluster stays up";
  }

  private static String names(List<NodeId> nodes) {
    NodeId first = nodes.get(0);
    NodeId last = nodes.get(nodes.size() - 1);
    boolean consecutive = last.number() - first.number() == nodes.size() - 1;
    return consecutive && nodes.size() > 2
        ? first + ".." + last
        : String.join(", ", nodes.stream().map(NodeId::name).toList());
  }
}
