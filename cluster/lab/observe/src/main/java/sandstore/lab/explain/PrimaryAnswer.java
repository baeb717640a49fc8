package sandstore.lab.explain;

import sandstore.lab.event.LabEvent;
import sandstore.proto.Event.KindCase;
import sandstore.proto.Role;
import sandstore.proto.RoleChanged;
import sandstore.wire.NodeId;

/** Explains leadership without elections: a primary, or a single node. */
final class PrimaryAnswer {
  private PrimaryAnswer() {}

  static Explanation explainStart(EventStory story, NodeId node, LabEvent began) {
    RoleChanged change = began.event().getRoleChanged();
    if (change.getRole() == Role.SINGLE) {
      return LeadershipPeriod.answer(story, node, began, "because it is the only node");
    }
    var unused = LeadershipPeriod.predecessor(story, node, began); // only its citations are needed
    String how = "in term " + change.getTerm() + ", without an election: " + change.getReason();
    return LeadershipPeriod.answer(story, node, began, how);
  }

  static Explanation never(EventStory story, NodeId node) {
    if (story.hasDropped(KindCase.ROLE_CHANGED)) {
      return LeadershipPeriod.dropped(story, node);
    }
    String now = LeadershipPeriod.now(story);
    return story.answer("the lab did not see " + node + " become primary; " + now);
  }
}
