package sandstore.lab.cluster.control;

import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.EventFeed;
import sandstore.lab.view.NodeView;
import sandstore.proto.Failure;
import sandstore.proto.MemberServiceGrpc.MemberServiceBlockingStub;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.error.Failures;
import sandstore.wire.member.JoinProtocol;

/**
 * Sends one step of a membership change to the current leader. Steps are idempotent, so a retry
 * resolves an unknown outcome. The outcome stays unknown only if no leader answers in time.
 */
public record LeaderCall(EventFeed feed, NodeCalls calls) implements JoinProtocol.Leader {
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final Duration CALL_TIMEOUT = Duration.ofSeconds(8);
  private static final Duration RETRY_DELAY = Duration.ofMillis(200);

  /**
   * @param what the request in a few words, for errors
   * @throws DefiniteFailure if the leader refused, or there was none
   * @throws UnknownOutcome if the step may have happened
   */
  @Override
  public <T> T send(String what, Function<MemberServiceBlockingStub, T> call)
      throws InterruptedException {
    long deadline = calls.clock().nanos() + TIMEOUT.toNanos();
    StoreException last = null;
    boolean begun = false;
    while (true) {
      Duration left = Duration.ofNanos(deadline - calls.clock().nanos());
      NodeView leader = awaitLeader(left);
      if (leader == null) {
        throw timedOut(what, last, begun);
      }
      try {
        return call.apply(calls.leader(leader.id(), CALL_TIMEOUT));
      } catch (StatusRuntimeException e) {
        last = Failures.fromStatus(e, true);
        if (last instanceof DefiniteFailure && !isNotLeader(last)) {
          throw last;
        }
        begun |= last instanceof UnknownOutcome;
      }
      long term = leader.term();
      // After a timeout, the same leader is asked again.
      var unused = waits().await(view -> view.term() > term, RETRY_DELAY);
    }
  }

  /** Like {@link #send}, for a request that changes nothing. So each failure is definite. */
  public <T> T read(String what, Function<MemberServiceBlockingStub, T> call)
      throws InterruptedException {
    try {
      return send(what, call);
    } catch (UnknownOutcome e) {
      throw new DefiniteFailure(
          Failure.Code.NO_LEADER,
          what + " failed: no leader answered in time; nothing was changed",
          e);
    }
  }

  /** Waits for the effects of a step. */
  public ClusterTimeWait waits() {
    return new ClusterTimeWait(feed, calls.clock());
  }

  private @Nullable NodeView awaitLeader(Duration within) throws InterruptedException {
    if (within.isNegative() || !waits().await(view -> view.leader().isPresent(), within)) {
      return null;
    }
    return feed.view().leader().orElse(null);
  }

  private static boolean isNotLeader(StoreException e) {
    return e.failure().getCode() == Failure.Code.NOT_LEADER
        || e.failure().getCode() == Failure.Code.NO_LEADER;
  }

  private static StoreException timedOut(
      String what, @Nullable StoreException last, boolean begun) {
    String why = last == null ? "no node leads" : String.valueOf(last.failure().getMessage());
    return begun
        ? UnknownOutcome.stated(Failure.Code.TIMEOUT, what + " may have happened: " + why, null)
        : new DefiniteFailure(
            Failure.Code.NO_LEADER, what + " needs a leader, so nothing was changed: " + why);
  }
}
