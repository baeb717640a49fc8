// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import java.util.Comparator;
import java.util.Optional;
import sandstore.proto.NodeRule;
import sandstore.wire.NodeId;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.member.NodeCondition;
import sandstore.wire.member.Voters;
import sandstore.wire.settings.TopologyFeature;

/** Finds the conditions of one node in a view. Pure. */
record ObservedConditions(ClusterView view, NodeView node) {
  NodeAbilities abilities() {
    NodeId id = node.id();
    NodeRule fault = view.nodeFault(id).orElse(NodeRule.getDefaultInstance());
    boolean hasProcess = node.process() != NodeView.Process.EXITED;
    boolean full = (hasProcess && node.diskFull()) || NodeFault.fillsDisk(fault);
    Optional<NodeView> withoutVote = configuration().filter(known -> !known.voters().contains(id));
    boolean learner = withoutVote.filter(known -> known.learners().contains(id)).isPresent();
    boolean awaitsVote =
        view.admin().getAwaitingVoteList().contains(id.name())
            && view.voters().size() < Voters.MAX_VOTERS;
    return ofProcess()
        .withIf(hasProcess && !node.quarantined().isEmpty(), NodeCondition.QUARANTINED)
        .withIf(isCutOff(), NodeCondition.CUT_OFF)
        .withIf(!view.connected(NodeId.CLIENT, id), NodeCondition.CLIENT_CUT_OFF)
        .withIf(fault.getDiskFails(), NodeCondition.DISK_FAILING)
        .withIf(hasProcess && node.fsyncFailed(), NodeCondition.FSYNC_FAILED)
        .withIf(full, NodeCondition.DISK_FULL)
        .withIf(
            node.alive() && withoutVote.isPresent() && (!learner || awaitsVote),
            NodeCondition.JOINING)
        .withIf(view.repairState().draining().contains(id), NodeCondition.DRAINING)
        .withIf(view.slow(id), NodeCondition.SLOW)
        .withIf(!view.sites().storesChunks(id), NodeCondition.WITNESS)
        .withIf(learner, NodeCondition.LEARNER);
  }

  private NodeAbilities ofProcess() {
    return switch (node.process()) {
      case RUNNING -> NodeAbilities.HEALTHY;
      case STARTING -> NodeAbilities.of(NodeCondition.STARTING);
      case PAUSED -> NodeAbilities.of(NodeCondition.PAUSED);
      case EXITED -> NodeAbilities.of(node.wiped() ? NodeCondition.WIPED : NodeCondition.DEAD);
      case QUARANTINED -> NodeAbilities.of(NodeCondition.QUARANTINED);
      case UNREACHABLE -> NodeAbilities.of(NodeCondition.UNREACHABLE);
    };
  }

  /** The node that knows Raft's group best; empty in other topologies. */
  private Optional<NodeView> configuration() {
    if (!view.has(TopologyFeature.CONSENSUS)) {
      return Optional.empty();
    }
    return view.nodes().values().stream()
        .filter(other -> !other.voters().isEmpty())
        .max(
            Comparator.comparingLong(NodeView::term)
                .thenComparing(NodeView::leads)
                .thenComparingLong(NodeView::lastIndex));
  }

  /** A leader in a minority is itself cut off, and the nodes on the other side are not. */
  private boolean isCutOff() {
    return !view.faults().isEmpty()
        && !view.leader()
            .map(NodeView::id)
            .filter(this::hasLinksToMajority)
            .map(leader -> view.connected(leader, node.id()))
            .orElseGet(() -> hasLinksToMajority(node.id()));
  }

  private boolean hasLinksToMajority(NodeId from) {
    return view.voters().isEmpty()
        || view.voters().stream().filter(voter -> view.connected(from, voter)).count()
            >= view.majority();
  }
}
