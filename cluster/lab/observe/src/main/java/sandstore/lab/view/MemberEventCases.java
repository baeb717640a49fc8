package sandstore.lab.view;

import java.util.ArrayList;
import java.util.List;
import org.pcollections.TreePSet;
import sandstore.proto.Event;
import sandstore.proto.Health;
import sandstore.proto.NodeJudged;
import sandstore.proto.NodeState;
import sandstore.wire.NodeId;

/** Folds the events of peer health, fault versions and quarantine, and a node's full state. */
final class MemberEventCases {
  private MemberEventCases() {}

  static void setHealth(ViewDraft view, NodeDraft node, String peer, Health health) {
    Health before = node.health.put(new NodeId(peer), health);
    if (before != health && node.leads()) {
      view.forgetCounts();
    }
  }

  static void slowNode(NodeDraft node, NodeJudged verdict) {
    TreePSet<NodeId> slow = TreePSet.from(node.slow);
    NodeId peer = new NodeId(verdict.getPeer());
    node.slow = List.copyOf(verdict.getSlow() ? slow.plus(peer) : slow.minus(peer));
  }

  static void faultsApplied(ViewDraft view, NodeDraft node, Event event) {
    node.faultVersion = event.getOrdersObeyed().getVersion();
    if (view.before().admin().getJoined()) {
      view.raiseFaultVersion(node.faultVersion); // another lab may have set it
    }
  }

  static void quarantined(ViewDraft view, NodeDraft node, Event event) {
    List<String> reasons = new ArrayList<>(node.quarantined);
    reasons.add(event.getQuarantined().getWhat() + ": " + event.getQuarantined().getReason());
    node.quarantined = List.copyOf(reasons);
    if (node.process != NodeView.Process.EXITED) {
      node.process = NodeView.Process.QUARANTINED;
    }
    view.forgetCounts();
  }

  static void nodeState(ViewDraft view, NodeDraft node, Event event) {
    NodeState state = event.getNodeState();
    view.topology = state.getTopology().isEmpty() ? view.topology : state.getTopology();
    view.raiseFaultVersion(state.getOrdersVersion());
    node.setState(state);
    view.repair = RepairEventCases.state(view.repair, node.id, state);
    view.held = view.held.replaceAll(view.order(), node.id, state.getHeldList());
  }
}
