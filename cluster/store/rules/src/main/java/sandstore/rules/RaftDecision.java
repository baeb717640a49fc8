// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

/**
 * What a node does with a message, and why.
 *
 * @param accepted for a request, whether the reply is yes; for a reply, whether the node counts it
 *     as a yes
 * @param action follows the name of the node, such as {@code votes for node3}
 * @param reason the values that the rule has compared, as a clause
 */
public record RaftDecision(RaftRule rule, boolean accepted, String action, String reason) {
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
    return node + " " + action + ": " + reason + " (" + rule.source() + ")";
  }
}
