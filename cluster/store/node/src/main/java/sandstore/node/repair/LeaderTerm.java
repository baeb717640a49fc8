package sandstore.node.repair;

import org.jspecify.annotations.Nullable;
import sandstore.node.journal.Journal;
import sandstore.proto.NodeState;
import sandstore.proto.Role;

/** The term in which this node leads. */
final class LeaderTerm {
  private LeaderTerm() {}

  /** The fence for commands that this node sends now; null if it does not lead. */
  static FencingIndex.@Nullable Point fence(Journal journal) {
    NodeState.Builder state = NodeState.newBuilder();
    journal.describe(state);
    Role role = state.getRole();
    boolean leads = role == Role.LEADER || role == Role.PRIMARY || role == Role.SINGLE;
    return leads && journal.leads()
        ? new FencingIndex.Point(state.getTerm(), state.getAppliedIndex())
        : null;
  }
}
