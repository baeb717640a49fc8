package sandstore.client.internal.call;

import com.google.common.collect.Comparators;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Failure;
import sandstore.proto.Shortage;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.part.RetryPause;

/**
 * Decides from the failed attempts of one operation what to do next. Pure: it uses no clock and no
 * network.
 *
 * <p><b>Outcome.</b> If one attempt has an unknown outcome, so has the operation. A later refusal
 * ({@code NOT_LEADER}, {@code NO_LEADER}) says only that the later attempt proposed nothing. Only a
 * result of the state machine settles the outcome. Such a result is a successful call, so this
 * class never sees it.
 *
 * <p><b>Retries.</b> The number of attempts is not fixed. The caller's timeout ends them, and
 * {@link RetryBudget} limits them over all operations. By default, the backoff doubles from 50 ms
 * to 1 s. During an election it stops at 100 ms, because an election takes about a second and a
 * refusal is cheap. Jitter shortens each backoff by up to half. Three redirects in a row need no
 * backoff. An unexpected failure ({@code INTERNAL}, {@code UNSUPPORTED}) gets three attempts.
 */
public final class AttemptHistory {
  private static final int FREE_REDIRECTS = 3;
  private static final int MAX_UNEXPECTED = 3;
  private static final long FIRST_PAUSE_MILLIS = 50;
  private static final long LONGEST_PAUSE_MILLIS = 1000;
  private static final long LONGEST_PAUSE_WITHOUT_LEADER_MILLIS = 100;

  /** What to do next. */
  enum Next {
    /** Follow the redirect to the leader at once. */
    FOLLOW,
    /** Try another node after a backoff. */
    ANOTHER,
    /** Stop, and throw {@link #finalFailure}. */
    STOP
  }

  private final boolean mutates;
  private final boolean oneNode;
  private boolean mayHaveHappened;

  /**
   * Whether an election seems to run. An unreachable node does not reset this: it may be the old
   * leader, to which followers still redirect.
   */
  private boolean electing;

  private int redirects;
  private int pauses;
  private int unexpected;
  private @Nullable StoreException last;

  /**
   * @param mutates whether the operation changes anything; reads are always definite
   * @param oneNode whether the caller named the only node to ask
   */
  public AttemptHistory(boolean mutates, boolean oneNode) {
    this.mutates = mutates;
    this.oneNode = oneNode;
  }

  Next failed(StoreException failure) {
    last = failure;
    mayHaveHappened |= mutates && failure instanceof UnknownOutcome;
    if (oneNode) {
      return Next.STOP;
    }
    electing =
        failure.code() == Failure.Code.NO_LEADER
            || failure.code() == Failure.Code.NOT_LEADER
            || (electing && failure.code() == Failure.Code.UNREACHABLE);
    return switch (failure.code()) {
      case NOT_LEADER -> {
        boolean namesLeader = !failure.failure().getLeader().isEmpty();
        yield namesLeader && ++redirects <= FREE_REDIRECTS ? Next.FOLLOW : retry();
      }
      case NO_LEADER, LEADER_STEPPED_DOWN, UNREACHABLE, TIMEOUT, CANCELLED, QUARANTINED -> retry();
      case INTERNAL, UNSUPPORTED, INSUFFICIENT_REPLICAS ->
          ++unexpected < MAX_UNEXPECTED && shortage().isEmpty() ? retry() : Next.STOP;
      // The node refused before it proposed anything. If an earlier attempt may have succeeded,
      // only a result of the state machine settles the outcome.
      default -> mayHaveHappened ? retry() : Next.STOP;
    };
  }

  private Next retry() {
    redirects = 0;
    pauses++;
    return Next.ANOTHER;
  }

  /** After {@link Next#STOP}: the chunks to store again, if the commit may have another attempt. */
  public Optional<Shortage> shortage() {
    return Optional.ofNullable(last)
        .map(StoreException::failure)
        .filter(failure -> failure.hasShortage() && !oneNode && unexpected < MAX_UNEXPECTED)
        .map(Failure::getShortage);
  }

  public boolean mayHaveHappened() {
    return mayHaveHappened;
  }

  /** Records an attempt whose reply the caller did not wait for. */
  public void abandoned(boolean maybeSent) {
    mayHaveHappened |= mutates && maybeSent;
  }

  /**
   * How long to wait before {@link Next#ANOTHER}.
   *
   * @param chance uniform in [0, 1)
   */
  Duration pause(RetryPause rule, double chance) {
    long longest = electing ? LONGEST_PAUSE_WITHOUT_LEADER_MILLIS : LONGEST_PAUSE_MILLIS;
    return rule.pause(
        Duration.ofMillis(FIRST_PAUSE_MILLIS), Duration.ofMillis(longest), pauses, chance / 2);
  }

  /**
   * Like {@link #pause}, while the user delivers each message. A refusal then costs three steps, so
   * the client waits for an election with its longest backoff.
   *
   * @param remaining the time that the operation has left
   */
  Duration pauseWhileStepping(RetryPause rule, double chance, Duration remaining) {
    long millis = electing ? Math.min(LONGEST_PAUSE_MILLIS, remaining.toMillis() / 4) : 0;
    return Comparators.max(pause(rule, chance), Duration.ofMillis(millis));
  }

  /** Returns the failure of the operation after {@link Next#STOP}. */
  StoreException finalFailure() {
    StoreException end = Objects.requireNonNull(last, "no attempt has failed");
    if (!mayHaveHappened) {
      return end instanceof DefiniteFailure ? end : new DefiniteFailure(end.failure());
    }
    return end instanceof UnknownOutcome
        ? end
        : new UnknownOutcome(
            end.code(),
            "an earlier attempt may have succeeded; the retry failed: " + end.getMessage(),
            end);
  }

  /** Returns the failure of the operation after its deadline. */
  StoreException timedOut(String timeout) {
    String after = last == null ? "" : "; the last answer: " + last.getMessage();
    String late = "no answer within " + timeout;
    String outcome =
        mayHaveHappened ? UnknownOutcome.CLAUSE : mutates ? "; nothing was changed" : "";
    Failure failure =
        Failure.newBuilder()
            .setCode(Failure.Code.TIMEOUT)
            .setMessage(late + outcome + after)
            .setStatesOutcome(mayHaveHappened)
            .setAnswers(after)
            .setSilent(last != null && last.failure().getSilent())
            .build();
    return mayHaveHappened ? new UnknownOutcome(failure, last) : new DefiniteFailure(failure, last);
  }
}
