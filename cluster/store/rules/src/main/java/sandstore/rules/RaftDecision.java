// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

/**
 * What a node does with a message, and why.
 *
 * @param accepted for a request, whether the reply is yes; for a reply, whether the node counts it
 *     as a yes
 * @param action follows the name of the node, such as {@code votes for node3}
 * @param reason the values that the rule has compared, as a clause
 * @param source where to read about this case of the rule
 */
public record RaftDecision(
    RaftRule rule, boolean accepted, String action, String reason, String source) {
  /** A decision with the usual source of its rule. */
  public RaftDecision(RaftRule rule, boolean accepted, String action, String reason) {
    this(rule, accepted, action, reason, rule.source());
  }

  /** A decision that accepts the message. */
  public static RaftDecision yes(RaftRule rule, String action, String reason) {
    return new RaftDecision(rule, true, action, reason);
  }

  /** A decision that refuses or ignores the message. */
  public static RaftDecision no(RaftRule rule, String action, String reason) {
    return new RaftDecision(rule, false, action, reason);
  }

  /** The decision of this node as a sentence without a full stop. */
  public String sentence(String node) {
    return node + " " + action + ": " + reason + " (" + source + ")";
  }

  /** The same decision, for a case that the usual source of its rule does not cover. */
  RaftDecision citing(String otherSource) {
    return new RaftDecision(rule, accepted, action, reason, otherSource);
  }

  /** The same decision with one more clause in its reason. */
  RaftDecision adding(String clause) {
    return new RaftDecision(rule, accepted, action, reason + "; " + clause, source);
  }
}
