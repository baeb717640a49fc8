package sandstore.lab.scene;

import java.util.stream.IntStream;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.LogTerms;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;

/** Queries on the logs, as the nodes have reported them. A node is given by its number. Pure. */
record NodeLogs(ClusterView view) {
  NodeView node(int node) {
    return view.node(NodeId.of(node)).orElseThrow();
  }

  boolean isRunning(int node) {
    return view.running().contains(node(node));
  }

  /** The last index. For a dead node, the last one on its disk. */
  long last(int node) {
    return node(node).lastIndex();
  }

  long committed(int node) {
    return node(node).commitIndex();
  }

  /** Whether the logs of these nodes all end at the index. */
  boolean endAt(long index, int... nodes) {
    return IntStream.of(nodes).allMatch(node -> last(node) == index);
  }

  /** Whether the node has an entry with this index and term. */
  boolean has(int node, long index, long term) {
    NodeView n = node(node);
    return index >= n.firstIndex()
        && index <= n.lastIndex()
        && LogTerms.termAt(n.terms(), index) == term;
  }

  /** Whether the node leads in this term, and has appended an entry of it. */
  boolean leads(int node, long term) {
    return node(node).leads() && node(node).term() == term && has(node, last(node), term);
  }

  /** Whether the commit index of every running node is below the index. */
  boolean uncommitted(long index) {
    return view.running().stream().allMatch(n -> n.commitIndex() < index);
  }

  /**
   * Whether all logs are equal and committed. Logs with the same last entry are equal (Raft 5.3,
   * log matching).
   */
  boolean converged() {
    return view.leader()
        .filter(leader -> leader.commitIndex() == leader.lastIndex())
        .filter(leader -> view.nodes().values().stream().allMatch(n -> matches(n, leader)))
        .isPresent();
  }

  private boolean matches(NodeView node, NodeView leader) {
    return node.alive()
        && node.known()
        && node.lastIndex() == leader.lastIndex()
        && has(node.id().number(), leader.lastIndex(), leader.term());
  }
}
