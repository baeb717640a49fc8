// SPDX-License-Identifier: Apache-2.0
package sandstore.node.journal;

import sandstore.proto.ReplicateRequest;
import sandstore.proto.RuleApplied;
import sandstore.rules.RaftDecision;
import sandstore.rules.RaftRule;
import sandstore.wire.NodeId;
import sandstore.wire.server.CallerId;

/** Reports how a node of {@code replicated} has treated a primary of another term. */
record FencingReporter(NodeId self, JournalEvents events) {
  /**
   * Reports what this node did with a request. It can obey an old primary if the user has switched
   * fencing off.
   */
  void onRequest(ReplicateRequest request, long ownTerm, boolean obeyed) {
    if (obeyed && request.getView() >= ownTerm) {
      return;
    }
    String terms = "it is in term " + ownTerm + ", and the request is of term " + request.getView();
    RaftDecision decision =
        obeyed
            ? RaftDecision.yes(
                RaftRule.FENCING,
                "obeys the old primary " + request.getPrimary(),
                terms + ", but it does not refuse earlier terms")
            : RaftDecision.no(
                RaftRule.FENCING, "refuses the request of " + request.getPrimary(), terms);
    var event =
        RuleApplied.newBuilder()
            .setKind("Replicate")
            .setPeer(request.getPrimary())
            .setTerm(request.getView())
            .setId(CallerId.rpcId());
    events.ruleApplied(event, self.name(), decision);
  }

  /** Reports that this primary has learned of a later one. */
  void onStepDown(long ownTerm, NodeId primary, long higherTerm) {
    var event =
        RuleApplied.newBuilder().setPeer(primary.name()).setTerm(ownTerm).setStepsDown(true);
    events.ruleApplied(
        event,
        self.name(),
        RaftDecision.no(
            RaftRule.FENCING,
            "steps down",
            "it was the primary of term "
                + ownTerm
                + ", and "
                + primary
                + " is the primary of term "
                + higherTerm));
  }
}
