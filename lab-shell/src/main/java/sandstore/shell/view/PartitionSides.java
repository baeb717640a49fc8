package sandstore.shell.view;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;

/**
 * The sides of a partition. Two nodes are on one side if links without cuts connect them, directly
 * or over other nodes.
 */
public final class PartitionSides {
  private PartitionSides() {}

  /** One side without a partition. Nodes are sorted, and sides are sorted by their first node. */
  public static List<List<NodeId>> of(ClusterView view) {
    List<List<NodeId>> sides = new ArrayList<>();
    Set<NodeId> left = new TreeSet<>(view.nodes().keySet());
    while (!left.isEmpty()) {
      NodeId first = left.iterator().next();
      TreeSet<NodeId> side = new TreeSet<>();
      Deque<NodeId> next = new ArrayDeque<>(List.of(first));
      while (!next.isEmpty()) {
        NodeId node = next.remove();
        if (side.add(node)) {
          view.nodes().keySet().stream()
              .filter(o -> !side.contains(o) && whole(view, node, o))
              .forEach(next::add);
        }
      }
      left.removeAll(side);
      sides.add(List.copyOf(side));
    }
    return sides;
  }

  private static boolean whole(ClusterView view, NodeId a, NodeId b) {
    return !cut(view, a, b) && !cut(view, b, a);
  }

  static boolean cut(ClusterView view, NodeId from, NodeId to) {
    return view.rule(from, to).map(r -> r.getCut() || r.getLoss() >= 1).orElse(false);
  }

  /** {@code 2 of 5, no quorum}. */
  public static String votes(ClusterView view, List<NodeId> side) {
    List<NodeId> voters = view.voters();
    if (voters.isEmpty()) {
      return EventSentence.count(side.size(), "node");
    }
    long alive = side.stream().filter(voters::contains).filter(n -> alive(view, n)).count();
    String quorum = alive >= majority(voters) ? "quorum" : "no quorum";
    return alive + " of " + voters.size() + ", " + quorum;
  }

  public static int majority(List<NodeId> voters) {
    return voters.size() / 2 + 1;
  }

  private static boolean alive(ClusterView view, NodeId node) {
    return view.node(node).map(NodeView::alive).orElse(false);
  }

  /** Number of running voters on the largest side. */
  public static long together(ClusterView view) {
    List<NodeId> voters = view.voters();
    return of(view).stream()
        .mapToLong(s -> s.stream().filter(voters::contains).filter(n -> alive(view, n)).count())
        .max()
        .orElse(0);
  }
}
