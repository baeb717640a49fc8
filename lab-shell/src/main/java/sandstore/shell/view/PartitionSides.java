package sandstore.shell.view;

import com.google.common.collect.Maps;
import com.google.common.graph.SuccessorsFunction;
import com.google.common.graph.Traverser;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import sandstore.lab.health.QuorumState;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/**
 * The sides of a partition. Two nodes are on one side if messages can pass between them in at least
 * one direction, directly or through other nodes.
 */
public final class PartitionSides {
  private PartitionSides() {}

  /** One side without a partition. Nodes are sorted, and sides are sorted by their first node. */
  public static List<List<NodeId>> of(ClusterView view) {
    if (view.faults().isEmpty() && !view.nodes().isEmpty()) { // each frame asks several times
      return List.of(List.copyOf(view.nodes().keySet()));
    }
    List<List<NodeId>> sides = new ArrayList<>();
    Set<NodeId> left = new TreeSet<>(view.nodes().keySet());
    while (!left.isEmpty()) {
      SuccessorsFunction<NodeId> peers =
          a -> left.stream().filter(b -> !view.blocks(a, b) || !view.blocks(b, a)).toList();
      Set<NodeId> side = new TreeSet<>();
      Traverser.forGraph(peers).breadthFirst(left.iterator().next()).forEach(side::add);
      left.removeAll(side);
      sides.add(List.copyOf(side));
    }
    return sides;
  }

  /** {@code 2 of 5, no quorum}. */
  public static String votes(ClusterView view, List<NodeId> side) {
    int voters = view.voters().size();
    return (voters == 0 ? "" : runningVoters(view, side) + " of " + voters + ", ")
        + brief(view, side);
  }

  /** The end of {@link #votes}: {@code no quorum}. */
  public static String brief(ClusterView view, List<NodeId> side) {
    if (view.voters().isEmpty()) {
      return English.count(side.size(), "node");
    }
    return hasQuorum(view, side) ? "quorum" : "no quorum";
  }

  /** Whether the majority that can work together is on this side. */
  public static boolean hasQuorum(ClusterView view, List<NodeId> side) {
    return view.voters().stream().filter(side::contains).count() >= view.majority()
        && QuorumState.of(view).hasMajority();
  }

  /** The running voters on one side. */
  private static long runningVoters(ClusterView view, List<NodeId> side) {
    return view.voters().stream()
        .filter(n -> side.contains(n) && view.node(n).map(NodeView::alive).orElse(false))
        .count();
  }

  /** Whether both ends of a link are nodes, and no side has them both. */
  public static boolean separate(List<List<NodeId>> sides, NodeId from, NodeId to) {
    return from.isNode()
        && to.isNode()
        && sides.stream().noneMatch(side -> side.contains(from) && side.contains(to));
  }

  /** All nodes, those of one side and of one site or zone together. */
  public static List<NodeId> order(ClusterView view) {
    Map<NodeId, String> places = places(view);
    return of(view).stream()
        .flatMap(side ->
            side.stream().sorted(Comparator.comparing(node -> places.getOrDefault(node, ""))))
        .toList();
  }

  /**
   * The site of each node, or else its zone. Empty if the zones do not divide the nodes into
   * groups.
   */
  public static Map<NodeId, String> places(ClusterView view) {
    if (!view.sites().isEmpty()) {
      return Maps.toMap(view.nodes().keySet(), view.sites()::siteOf);
    }
    Map<NodeId, String> zones = Maps.filterValues(view.zones(), zone -> !zone.isEmpty());
    return view.hasSharedZones() && Set.copyOf(zones.values()).size() > 1 ? zones : Map.of();
  }
}
