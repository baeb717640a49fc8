package sandstore.shell.view.network;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Health;
import sandstore.wire.NodeId;

/**
 * One thing that a node believes about the cluster.
 *
 * @param text the belief; for a wrong one also what the lab knows
 * @param wrong the lab knows better
 */
public record NodeBelief(String text, boolean wrong) {
  /** What a node believes about the leader, the term, the commit index, and each peer. */
  public static List<NodeBelief> of(ClusterView view, String name) {
    NodeView n = view.node(new NodeId(name)).orElse(null);
    if (n == null) {
      return List.of(new NodeBelief("there is no " + name, true));
    }
    String leader = n.leader().map(NodeId::name).orElse("no node");
    String actual = view.leader().map(l -> l.id().name()).orElse("no node");
    long own = n.commitIndex();
    long commit = view.nodes().values().stream().mapToLong(NodeView::commitIndex).max().orElse(0);
    List<NodeBelief> all = new ArrayList<>();
    all.add(of(leader + " leads", leader.equals(actual), "in fact " + actual));
    all.add(
        of(
            "it is term " + n.term(),
            n.term() == view.term(),
            "other nodes are in term " + view.term()));
    all.add(
        of("committed up to " + own, own == commit, "another node has committed up to " + commit));
    for (Map.Entry<NodeId, Health> peer : n.health().entrySet()) {
      boolean runs = view.node(peer.getKey()).map(NodeView::alive).orElse(false);
      boolean right = runs == (peer.getValue() == Health.ALIVE);
      String health = peer.getValue().name().toLowerCase(Locale.ROOT);
      all.add(of(peer.getKey() + " is " + health, right, runs ? "it runs" : "it does not run"));
    }
    return all;
  }

  private static NodeBelief of(String belief, boolean right, String fact) {
    return new NodeBelief(right ? belief : belief + "   ← differs: " + fact, !right);
  }
}
