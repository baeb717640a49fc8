package sandstore.node.raft;

import com.alipay.sofa.jraft.Status;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.rules.RaftDecision;
import sandstore.rules.TermRules;

/** Why a node stopped leading, or following, in plain words instead of JRaft's log lines. */
final class StepDownReason {
  private static final Pattern LOST_MAJORITY =
      Pattern.compile("Majority of the group dies: (\\d+)/(\\d+)");

  private StepDownReason() {}

  /** Empty if JRaft gives no reason that says more than the event. */
  static String of(Status why) {
    return switch (why.getRaftError()) {
      case ERAFTTIMEDOUT, ETIMEDOUT -> silence(String.valueOf(why.getErrorMsg()));
      case EHIGHERTERMREQUEST, EHIGHERTERMRESPONSE -> "it saw a higher term";
      case ENEWLEADER -> "it heard from a new leader";
      case EVOTEFORCANDIDATE -> "it voted for a candidate";
      case ETRANSFERLEADERSHIP -> "it hands leadership over";
      case ELEADERREMOVED -> "it is no longer a voter";
      case ESHUTDOWN -> "it is stopping";
      case EBADNODE -> "it has failed";
      default -> "";
    };
  }

  /**
   * Whether a follower leaves its leader to start an election on request. JRaft gives that the
   * error code of a timeout, although no timeout has passed.
   */
  static boolean isRequestedElection(Status why) {
    return String.valueOf(why.getErrorMsg()).contains("begins to request_vote");
  }

  private static String silence(String text) {
    Matcher lost = LOST_MAJORITY.matcher(text);
    return lost.matches()
        ? "it hears no majority, "
            + lost.group(1)
            + " of "
            + lost.group(2)
            + " did not answer in time"
        : "it heard no leader in time";
  }

  /** The rule and its values, if a leader has stepped down for lack of a majority. */
  static Optional<RaftDecision> lostMajority(Status why) {
    Matcher lost = LOST_MAJORITY.matcher(String.valueOf(why.getErrorMsg()));
    return lost.matches()
        ? Optional.of(
            TermRules.lostMajority(
                Integer.parseInt(lost.group(1)), Integer.parseInt(lost.group(2))))
        : Optional.empty();
  }
}
