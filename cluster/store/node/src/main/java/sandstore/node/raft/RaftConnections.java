package sandstore.node.raft;

import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import sandstore.wire.Channels;

/**
 * What a node needs to call its peers.
 *
 * @param channels to each peer by name, with token, link rules and tap
 * @param executor runs work that must not run on a network thread; grows as needed
 * @param timeoutMillis limits every call except transfers of snapshots and of large entries, even
 *     if JRaft asks for more
 * @param timersSuspended true while the lab starts the cluster
 */
record RaftConnections(
    Channels channels,
    Executor executor,
    RaftMessageListener listener,
    ReplyExplainer replies,
    int timeoutMillis,
    BooleanSupplier timersSuspended) {
  private static final long STARTING_MILLIS = 20_000;

  /**
   * Extends the timeout of a call while the cluster starts. JRaft asks for a vote only once in a
   * term, and its retries of other calls would overload a leader whose code is not compiled yet.
   */
  long deadlineMillis(long usualMillis) {
    return timersSuspended.getAsBoolean() ? Math.max(usualMillis, STARTING_MILLIS) : usualMillis;
  }
}
