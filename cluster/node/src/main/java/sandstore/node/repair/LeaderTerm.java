package sandstore.node.repair;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.Journal;
import sandstore.proto.NodeState;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.proto.Role;
import sandstore.wire.DefiniteFailure;

/** The term in which this node leads, and proposals of the leader. */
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

  /**
   * Proposes an idempotent operation.
   *
   * @return fails if the state machine refuses the operation, or as {@link Journal#propose} does
   */
  static CompletableFuture<Journal.Outcome> propose(Journal journal, Operation.Builder operation) {
    return journal
        .propose(operation.setAtMillis(System.currentTimeMillis()).build())
        .thenApplyAsync(
            outcome -> {
              OperationResult result = outcome.result();
              if (result.hasFailure()) {
                throw new DefiniteFailure(result.getFailure());
              }
              return outcome;
            });
  }
}
