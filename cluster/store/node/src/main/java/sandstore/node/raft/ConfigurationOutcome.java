package sandstore.node.raft;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.error.RaftError;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;

/**
 * Classifies JRaft's errors for a configuration change. An error is definite only if JRaft returns
 * it before it appends an entry: the node is not the leader, another change or a transfer is
 * running, or the new peer did not catch up.
 */
final class ConfigurationOutcome {
  private ConfigurationOutcome() {}

  static StoreException classify(Status status) {
    RaftError code = status.getRaftError();
    String message = String.valueOf(status.getErrorMsg());
    if (code == RaftError.ECATCHUP) {
      return new DefiniteFailure(
          Failure.Code.UNREACHABLE, "the new voter did not catch up in time");
    }
    if (code == RaftError.EBUSY || (code == RaftError.EPERM && message.equals("Not leader"))) {
      return new DefiniteFailure(
          Failure.Code.NOT_LEADER, "the configuration cannot be changed now: " + message);
    }
    return UnknownOutcome.stated(
        Failure.Code.LEADER_STEPPED_DOWN,
        "the configuration change began, and may have happened: " + message,
        null);
  }

  /** The transfer did not begin. For example, a new leader must first commit an entry. */
  static DefiniteFailure notTransferred(Status status) {
    RaftError code = status.getRaftError();
    boolean later = code == RaftError.EBUSY || code == RaftError.EPERM;
    return new DefiniteFailure(
        later ? Failure.Code.NOT_LEADER : Failure.Code.BAD_REQUEST,
        "leadership was not transferred: " + status.getErrorMsg());
  }
}
