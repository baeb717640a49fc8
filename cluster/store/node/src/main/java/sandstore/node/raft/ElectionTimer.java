package sandstore.node.raft;

import java.util.function.DoubleSupplier;
import sandstore.wire.settings.Timing;

/**
 * A follower's election timer. It expires at a random time of the {@link Timing}'s range after the
 * last contact with the leader (Raft, section 5.2). By default that is 1 to 1.4 election timeouts;
 * the paper allows up to two. With the narrower range writes resume sooner, and {@link PreVoteTie}
 * keeps split votes rare. Retries use the wide range.
 *
 * <p>JRaft has its own timer, but heartbeats do not reset it. It checks for a silent leader only
 * when it fires, which is unpredictable and takes a third of a second longer on average. This timer
 * replaces it, and adds three rules:
 *
 * <ul>
 *   <li>After the start, the timeout is three times as long. The other nodes may still be starting
 *       on the same few processors, and an early campaign disturbs the candidate that the lab
 *       chose. The normal timeout applies once a leader is known, or after two long timeouts.
 *   <li>The first retry comes after a quarter of the timeout. The first pre-vote can be too early
 *       for a peer that got one more heartbeat. A pre-vote disrupts no node (Ongaro's thesis,
 *       section 9.6).
 *   <li>A node that has granted a pre-vote waits a quarter of the timeout. Otherwise both nodes
 *       become candidates and vote for themselves, and with one of three nodes down neither wins.
 * </ul>
 *
 * <p>Pure: all times are arguments, in milliseconds of one clock. Not thread-safe.
 */
final class ElectionTimer {
  private static final int STARTUP_FACTOR = 3;
  private static final int SHORT_WAIT_DIVISOR = 4;

  private final long timeoutMillis;
  private final long spreadMillis;
  private final DoubleSupplier random;
  private final long startupEnd;
  private boolean starting = true;
  private long lastContact;
  private long due;
  private long granted;
  private boolean retried;
  private long term;

  /** Drawn once for each term, so that a view can show it. Heartbeats do not change it. */
  private long ownTimeout;

  private long previousTimeout;
  private long drawnMillis;

  /**
   * @param random uniform in [0, 1)
   */
  ElectionTimer(Timing timing, DoubleSupplier random, long nowMillis) {
    this.timeoutMillis = timing.electionTimeout().toMillis();
    this.spreadMillis = timing.longestElectionTimeout().toMillis() - timeoutMillis;
    this.random = random;
    this.startupEnd = nowMillis + 2 * STARTUP_FACTOR * timeoutMillis;
    drawTimeout(Long.MIN_VALUE);
    reset(nowMillis);
  }

  /**
   * Checks the timer. A follower calls this at {@link #dueMillis} or earlier.
   *
   * @param lastContactMillis when the node last got a message from the leader, or granted a vote
   * @return true once for each election that the node must start
   */
  boolean hasExpired(long nowMillis, long lastContactMillis, boolean leaderKnown) {
    update(nowMillis, lastContactMillis, leaderKnown);
    if (nowMillis < due) {
      return false;
    }
    due = nowMillis + randomized(retried ? timeout() : timeout() / SHORT_WAIT_DIVISOR);
    retried = true;
    return true;
  }

  /** Brings {@link #dueMillis} up to date. The arguments are those of {@link #hasExpired}. */
  void update(long nowMillis, long lastContactMillis, boolean leaderKnown) {
    if (starting && (leaderKnown || nowMillis > startupEnd)) {
      starting = false;
      reset(lastContactMillis);
    } else if (lastContactMillis > lastContact) {
      reset(lastContactMillis);
    }
  }

  /** Delays the timer, because this node granted a pre-vote at that time. */
  void onPreVoteGranted(long grantedMillis) {
    if (grantedMillis > granted) {
      granted = grantedMillis;
      due = Math.max(due, granted + randomized(timeoutMillis / SHORT_WAIT_DIVISOR));
    }
  }

  /** When the timer expires if the leader stays silent. */
  long dueMillis() {
    return due;
  }

  /** Draws another timeout if the term has changed. It applies from the next contact. */
  void onTerm(long current, long nowMillis) {
    if (current != term) {
      term = current;
      drawTimeout(nowMillis);
    }
  }

  /** How long this node waits for a silent leader, in milliseconds. */
  long ownTimeoutMillis() {
    return ownTimeout;
  }

  private void drawTimeout(long nowMillis) {
    previousTimeout = ownTimeout;
    drawnMillis = nowMillis;
    ownTimeout = timeoutMillis + (long) (spreadMillis * random.getAsDouble());
  }

  private void reset(long millis) {
    lastContact = millis;
    due =
        millis
            + (starting
                ? randomized(timeout())
                : millis > drawnMillis ? ownTimeout : previousTimeout);
    retried = false;
  }

  private long timeout() {
    return starting ? STARTUP_FACTOR * timeoutMillis : timeoutMillis;
  }

  private long randomized(long least) {
    return (long) (least * (1 + random.getAsDouble()));
  }
}
