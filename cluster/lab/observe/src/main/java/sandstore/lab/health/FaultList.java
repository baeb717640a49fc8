// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import sandstore.lab.view.ClusterView;
import sandstore.wire.NodeId;
import sandstore.wire.member.NodeCondition;

/** The faults of single nodes and links, among which a problem of the store finds its causes. */
record FaultList(List<Problem> all) {
  /**
   * The faults that keep one of these nodes from working with the others, and those of more kinds.
   */
  List<Problem> disabling(Collection<NodeId> nodes, ProblemKind... more) {
    Set<ProblemKind> kinds =
        EnumSet.of(ProblemKind.CUT_LINKS, ProblemKind.NODE_DOWN, ProblemKind.QUARANTINED);
    kinds.addAll(List.of(more));
    return all.stream()
        .filter(
            fault -> kinds.contains(fault.kind()) && !Collections.disjoint(fault.nodes(), nodes))
        .toList();
  }

  /** The faults that keep one of these nodes from accepting chunks. */
  List<Problem> refusingChunks(Collection<NodeId> nodes) {
    return disabling(nodes, ProblemKind.DISK_FAULT, ProblemKind.FSYNC_FAILED, ProblemKind.DRAINING);
  }

  List<Problem> of(ProblemKind... kinds) {
    return all.stream().filter(fault -> List.of(kinds).contains(fault.kind())).toList();
  }

  /**
   * For chunks, a cut between two nodes matters only if it cuts one of them off from the leader.
   */
  FaultList forChunks(ClusterView view) {
    return new FaultList(
        all.stream()
            .map(fault ->
                fault.kind() != ProblemKind.CUT_LINKS
                    ? fault
                    : fault.on(
                        fault.nodes().stream()
                            .filter(end ->
                                !end.isNode() || view.abilities(end).has(NodeCondition.CUT_OFF))
                            .toList()))
            .toList());
  }
}
