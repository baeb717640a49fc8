package sandstore.node.metadata;

import org.pcollections.TreePMap;
import sandstore.proto.OperationResult;

/**
 * Records which operations of a client were applied, and keeps the answers that the client may not
 * have received.
 *
 * @param id the log index of the entry that opened it
 * @param client the client's name, for display
 * @param timeoutMillis the session may expire after this much idle time
 * @param activeMillis the time of its last operation
 * @param acknowledgedBelow the client has the answers to all lower sequences
 * @param answers by sequence, all {@code >= acknowledgedBelow}
 */
record ClientSession(
    long id,
    String client,
    long timeoutMillis,
    long activeMillis,
    long acknowledgedBelow,
    TreePMap<Long, OperationResult> answers) {
  /** Answers that one session may leave unacknowledged. */
  static final int MAX_WINDOW = 1024;

  boolean isExpiredAt(long nowMillis) {
    return nowMillis - activeMillis > timeoutMillis;
  }

  /** Records activity, and drops the answers that the client has acknowledged. */
  ClientSession touch(long acknowledged, long nowMillis) {
    TreePMap<Long, OperationResult> left = answers;
    while (!left.isEmpty() && left.firstKey() < acknowledged) {
      left = left.minusFirstEntry();
    }
    long below = Math.max(acknowledgedBelow, acknowledged);
    return new ClientSession(id, client, timeoutMillis, nowMillis, below, left);
  }

  ClientSession withAnswer(long sequence, OperationResult result) {
    var more = answers.plus(sequence, result);
    return new ClientSession(id, client, timeoutMillis, activeMillis, acknowledgedBelow, more);
  }

  /** The hash of the session and all its answers. */
  long hash() {
    long sum = StateHash.session(this);
    for (var answer : answers.entrySet()) {
      sum += StateHash.answer(id, answer.getKey(), answer.getValue());
    }
    return sum;
  }
}
