// SPDX-License-Identifier: Apache-2.0
package sandstore.node.rule;

/**
 * Decides whether the state machine applies a request. A client numbers its requests 1, 2, 3, and a
 * retry keeps its number. The network can deliver a request late, or twice.
 */
public final class RetryRule {
  private RetryRule() {}

  /** What the state machine does with a request. */
  public enum Decision {
    /** It changes the state, and stores the answer. */
    APPLY,
    /** It changes nothing, and returns the stored answer. */
    REPEAT_ANSWER,
    /** It changes nothing, and returns an error. */
    REFUSE
  }

  /**
   * Decides for one request.
   *
   * @param sequence the number of the request
   * @param acknowledgedBelow the client has the answers to all lower numbers, so the node has
   *     deleted them
   * @param hasAnswer whether an answer to this number is stored
   */
  public static Decision decide(long sequence, long acknowledgedBelow, boolean hasAnswer) {
    if (sequence < acknowledgedBelow) {
      return Decision.REFUSE;
    }
    return hasAnswer ? Decision.REPEAT_ANSWER : Decision.APPLY;
  }
}
