package sandstore.lab.command.shared;

import static sandstore.wire.NodeId.names;

import java.util.Collection;
import java.util.List;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.NodeId;

/** Names of nodes in replies. */
public final class NodeText {
  /** The warning for a cluster that was started with {@code --rules}. */
  public static final String OWN_RAFT =
      Style.WARN.of("your own Raft runs the metadata") + ": files are only as safe as your program";

  private NodeText() {}

  /** For users: {@code node1, node2}. */
  public static String joined(Collection<NodeId> nodes) {
    return String.join(", ", names(nodes));
  }

  /**
   * The node that a target names.
   *
   * @throws UsageException if the target names several nodes
   */
  public static NodeId one(CommandContext context, String target) {
    List<NodeId> nodes = context.nodes(List.of(target));
    if (nodes.size() > 1) {
      throw new UsageException(
          target + " names " + nodes.size() + " nodes", "name one node: " + nodes.get(0));
    }
    return nodes.get(0);
  }
}
