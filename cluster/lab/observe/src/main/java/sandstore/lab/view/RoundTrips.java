// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import java.util.List;
import sandstore.proto.OperationStep;
import sandstore.wire.NodeId;

/**
 * Counts the round trips between sites in the steps of an operation. It counts what each step
 * needs, from where its nodes are. Waits behind other operations are not counted. Pure.
 */
public record RoundTrips(ClusterView view, NodeId client) {
  /** The same steps, with their counts. */
  public List<OperationStep> counted(List<OperationStep> steps, boolean stale) {
    List<NodeId> replicas =
        steps.stream()
            .filter(step -> step.getKind() == OperationStep.Kind.CHUNKS)
            .flatMap(step -> step.getNodesList().stream())
            .map(NodeId::new)
            .toList();
    return steps.stream()
        .map(step ->
            stale && step.getKind() == OperationStep.Kind.READ
                ? step.toBuilder().setKind(OperationStep.Kind.LOCAL_READ)
                : step.toBuilder())
        .map(step ->
            step.setRoundTrips(count(step.getKind(), new NodeId(step.getNodes(0)), replicas))
                .build())
        .toList();
  }

  private int count(OperationStep.Kind kind, NodeId called, List<NodeId> replicas) {
    NodeId leader = view.leader().map(NodeView::id).orElse(called);
    int call = toAny(client, List.of(called));
    return switch (kind) {
      case CHUNKS -> toAny(client, replicas);
      case LOCAL_READ -> call;
      case READ -> call + toAny(called, List.of(leader)) + toMajority(leader);
      case CHANGE -> call + toMajority(called);
      // A commit that has sent no chunks shares those of another file, and they are in several
      // sites.
      case COMMIT -> call + (replicas.isEmpty() ? 1 : toAny(called, replicas)) + toMajority(called);
      case FAILED, UNRECOGNIZED -> 0;
    };
  }

  private int toAny(NodeId from, List<NodeId> nodes) {
    return nodes.stream().anyMatch(node -> view.sites().areApart(from, node)) ? 1 : 0;
  }

  private int toMajority(NodeId leader) {
    long near =
        view.voters().stream()
            .filter(voter ->
                !view.sites().areApart(leader, voter)
                    && view.hasNode(voter, NodeView::alive)
                    && view.connected(leader, voter))
            .count();
    return near >= view.majority() ? 0 : 1;
  }
}
