// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.paper;

/**
 * One way in which a step differs from the paper.
 *
 * @param action follows the name of the node, such as {@code forgot its vote for node2}
 * @param replyStep the step that sent the reply, if a wrong field of it can be the cause; otherwise
 *     0
 */
public record PaperDifference(PaperRule rule, String node, String action, int replyStep) {
  @Override
  public String toString() {
    return node + " " + action + " (Raft " + rule.section() + ")";
  }
}
