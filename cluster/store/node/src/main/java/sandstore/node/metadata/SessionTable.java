package sandstore.node.metadata;

import static sandstore.node.metadata.Results.badRequest;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import sandstore.node.rule.RetryRule;
import sandstore.proto.Failure;
import sandstore.proto.OpenSession;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.wire.DefiniteFailure;

/**
 * Applies each operation exactly once, as in RIFL (Lee et al., "Implementing linearizability at
 * large scale and low latency", SOSP 2015). A client numbers its operations within a session. The
 * session keeps each answer until the client acknowledges it. A retry gets the stored answer and is
 * not applied again.
 *
 * <p>Sessions are part of the replicated state and of snapshots, so every future leader knows them.
 * An operation with an unknown session is refused, because the table cannot know whether it was
 * applied before.
 *
 * @param byId the open sessions
 * @param noneExpiresBefore a lower bound for the next expiry, which saves a scan of all sessions;
 *     derived, and not hashed
 * @param hash the sum of the hashes of all sessions
 */
record SessionTable(TreePMap<Long, ClientSession> byId, long noneExpiresBefore, long hash) {
  static final int MAX_SESSIONS = 10_000;
  static final int MAX_CLIENT_LENGTH = 100;
  static final long DEFAULT_TIMEOUT_MILLIS = 60_000;
  static final long MAX_TIMEOUT_MILLIS = 24 * 3_600_000L;
  static final SessionTable NONE = new SessionTable(TreePMap.empty(), Long.MAX_VALUE, 0);

  /**
   * The result of the duplicate check. {@code earlier} is null if the operation must be applied.
   */
  record Admission(SessionTable next, @Nullable OperationResult earlier) {}

  /** The result of closing the sessions that were idle for too long. */
  record Expiry(SessionTable next, List<Long> expired) {}

  Expiry expire(long nowMillis) {
    if (nowMillis < noneExpiresBefore) {
      return new Expiry(this, List.of());
    }
    List<Long> expired = new ArrayList<>();
    SessionTable next = this;
    long earliest = Long.MAX_VALUE;
    for (ClientSession session : byId.values()) {
      if (session.isExpiredAt(nowMillis)) {
        expired.add(session.id());
        next = next.close(session.id());
      } else {
        earliest = Math.min(earliest, expiry(session));
      }
    }
    return new Expiry(new SessionTable(next.byId, earliest, next.hash), expired);
  }

  /** The first millisecond at which it would be expired. */
  private static long expiry(ClientSession session) {
    return session.activeMillis() + session.timeoutMillis() + 1;
  }

  /**
   * @throws DefiniteFailure NO_SPACE when there are too many, BAD_REQUEST
   */
  SessionTable open(OpenSession request, long id, long nowMillis) {
    if (byId.size() >= MAX_SESSIONS) {
      throw new DefiniteFailure(
          Failure.Code.NO_SPACE, MAX_SESSIONS + " sessions are open; try again later");
    }
    if (request.getClient().length() > MAX_CLIENT_LENGTH) {
      throw badRequest("a client's name has at most " + MAX_CLIENT_LENGTH + " characters");
    }
    long asked = request.getTimeoutMillis();
    long limited = asked < 0 ? MAX_TIMEOUT_MILLIS : Math.min(asked, MAX_TIMEOUT_MILLIS);
    long timeout = asked == 0 ? DEFAULT_TIMEOUT_MILLIS : limited;
    return with(
        new ClientSession(id, request.getClient(), timeout, nowMillis, 1, TreePMap.empty()));
  }

  /** Adds a new session, or one from a snapshot. */
  SessionTable with(ClientSession session) {
    return new SessionTable(
        byId.plus(session.id(), session),
        Math.min(noneExpiresBefore, expiry(session)),
        hash + session.hash());
  }

  SessionTable close(long id) {
    ClientSession session = byId.get(id);
    return session == null
        ? this
        : new SessionTable(byId.minus(id), noneExpiresBefore, hash - session.hash());
  }

  /**
   * Records the client's activity and acknowledgements, and finds an earlier answer.
   *
   * @throws DefiniteFailure SESSION_EXPIRED or BAD_REQUEST; each of these will be the answer to
   *     every retry, too
   */
  Admission admit(Operation operation, long nowMillis) {
    long sequence = operation.getSequence();
    ClientSession session = byId.get(operation.getSession());
    if (session == null) {
      throw new DefiniteFailure(
          Failure.Code.SESSION_EXPIRED,
          "session " + Long.toUnsignedString(operation.getSession()) + " is not open any more");
    }
    if (sequence < 1 || operation.getAcknowledgedBelow() > sequence) {
      throw badRequest("a sequence is 1 or more, and not yet acknowledged when it is sent");
    }
    OperationResult stored = session.answers().get(sequence);
    RetryRule.Decision decision =
        operation.getForgetful()
            ? RetryRule.Decision.APPLY
            : RetryRule.decide(sequence, session.acknowledgedBelow(), stored != null);
    if (decision == RetryRule.Decision.REFUSE
        || (decision == RetryRule.Decision.REPEAT_ANSWER && stored == null)) {
      throw badRequest(
          "operation " + sequence + " is already acknowledged: this is a late duplicate");
    }
    SessionTable next =
        replace(session, session.touch(operation.getAcknowledgedBelow(), nowMillis));
    return new Admission(next, decision == RetryRule.Decision.APPLY ? null : stored);
  }

  /** Whether this operation was applied, and its answer is kept for a retry. */
  boolean hasAnswered(Operation operation) {
    ClientSession session = byId.get(operation.getSession());
    return session != null && session.answers().containsKey(operation.getSequence());
  }

  private SessionTable replace(ClientSession before, ClientSession after) {
    long sum = hash - StateHash.session(before) + StateHash.session(after);
    for (var answer : before.answers().headMap(after.acknowledgedBelow()).entrySet()) {
      sum -= StateHash.answer(before.id(), answer.getKey(), answer.getValue());
    }
    return new SessionTable(byId.plus(after.id(), after), noneExpiresBefore, sum);
  }

  /** Whether one more answer would be more than a session may keep. */
  boolean isWindowFull(long id) {
    ClientSession session = byId.get(id);
    return session != null && session.answers().size() >= ClientSession.MAX_WINDOW;
  }

  /**
   * Stores the answer for a retry, unless the client has acknowledged it. If the operation was
   * applied more than once, the latest answer is kept.
   */
  SessionTable remember(Operation operation, OperationResult result) {
    ClientSession session = byId.get(operation.getSession());
    long sequence = operation.getSequence();
    if (session == null || sequence < session.acknowledgedBelow()) {
      return this;
    }
    OperationResult before = session.answers().get(sequence);
    long forgotten = before == null ? 0 : StateHash.answer(session.id(), sequence, before);
    ClientSession after = session.withAnswer(sequence, result);
    return new SessionTable(
        byId.plus(session.id(), after),
        noneExpiresBefore,
        hash - forgotten + StateHash.answer(session.id(), sequence, result));
  }
}
