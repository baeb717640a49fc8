// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Role;
import sandstore.shell.view.FaultSummary;
import sandstore.shell.view.NodeNames;
import sandstore.shell.view.NodeSymbol;
import sandstore.shell.view.PartitionSides;
import sandstore.wire.NodeId;

/** Says the state of the cluster in one sentence, the most important fact first. */
final class StateSentence {
  private StateSentence() {}

  static String of(ClusterView view) {
    List<String> clauses = new ArrayList<>(List.of(leadership(view)));
    addPartition(view, clauses);
    for (NodeSymbol symbol :
        List.of(
            NodeSymbol.GONE,
            NodeSymbol.PAUSED,
            NodeSymbol.QUARANTINED,
            NodeSymbol.UNREACHABLE,
            NodeSymbol.STARTS)) {
      List<NodeId> nodes = view.nodeIds(node -> NodeSymbol.of(node) == symbol);
      if (!nodes.isEmpty()) {
        clauses.add(NodeNames.are(nodes) + " " + symbol.word);
      }
    }
    if (!view.heldMessages().held().isEmpty()) {
      clauses.add(
          "the lab holds " + EventSentence.count(view.heldMessages().held().size(), "message"));
    }
    List<NodeId> damaged = view.nodeIds(node -> node.corruptChunks() > 0);
    if (!damaged.isEmpty()) {
      clauses.add(NodeNames.of(damaged) + " found damaged chunks");
    }
    view.repairState().underWay().stream()
        .limit(1)
        .forEach(
            work ->
                clauses.add(
                    "%s has done %s of %s"
                        .formatted(
                            work.what(), work.done(), EventSentence.count(work.total(), "chunk"))));
    // In a partition, the leader does not count the copies that the picture shows on other sides.
    if (view.underReplicated().orElse(0) > 0 && PartitionSides.of(view).size() == 1) {
      clauses.add(
          "too few copies of " + EventSentence.count(view.underReplicated().orElse(0), "chunk"));
    }
    if (clauses.size() == 1 && PartitionSides.of(view).size() == 1 && view.nodes().size() > 1) {
      String faults = FaultSummary.of(view);
      clauses.add(
          faults.isEmpty() ? "all " + view.nodes().size() + " nodes run" : "faults: " + faults);
    }
    return String.join("; ", clauses);
  }

  private static String leadership(ClusterView view) {
    NodeView leader = view.leader().orElse(null);
    if (leader == null) {
      return "No leader" + whyNoLeader(view);
    }
    if (view.voters().isEmpty()) {
      return NodeNames.are(view.nodeIds(node -> node.alive() && node.leads()))
          + (leader.role() == Role.SINGLE ? " the only node" : " primary");
    }
    long reached =
        PartitionSides.runningVoters(
            view, view.nodeIds(node -> view.connected(leader.id(), node.id())));
    return leader.id()
        + (reached >= view.majority()
            ? " leads"
            : " leads, but reaches no majority and cannot commit");
  }

  private static String whyNoLeader(ClusterView view) {
    if (view.voters().isEmpty()) {
      return "";
    }
    long together = PartitionSides.votersOnLargestSide(view);
    if (together < view.majority()) {
      return ": an election needs %s connected voters, not %s".formatted(view.majority(), together);
    }
    List<NodeId> candidates = view.nodeIds(node -> NodeSymbol.of(node) == NodeSymbol.CAMPAIGNS);
    if (candidates.isEmpty()) {
      return " yet";
    }
    return ": "
        + NodeNames.are(candidates)
        + " asking for votes"
        + (candidates.size() > 1
            ? ""
            : ", and has %s of the %s needed"
                .formatted(
                    view.nodeIds(
                            node ->
                                node.term() == view.node(candidates.get(0)).orElseThrow().term()
                                    && node.votedFor().equals(Optional.of(candidates.get(0))))
                        .size(),
                    view.majority()));
  }

  private static void addPartition(ClusterView view, List<String> clauses) {
    List<List<NodeId>> sides = PartitionSides.of(view);
    List<NodeId> cutOff =
        sides.stream()
            .filter(
                side ->
                    view.leader().filter(leader -> side.contains(leader.id())).isEmpty()
                        && PartitionSides.runningVoters(view, side) < view.majority())
            .flatMap(List::stream)
            .filter(node -> view.hasNode(node, NodeView::alive))
            .toList();
    if (sides.size() > 1 && !cutOff.isEmpty()) {
      clauses.add(
          NodeNames.are(cutOff)
              + " cut off"
              + (view.voters().isEmpty() ? "" : " and cannot commit"));
    }
  }
}
