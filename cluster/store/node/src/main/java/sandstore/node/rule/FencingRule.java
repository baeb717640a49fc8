// SPDX-License-Identifier: Apache-2.0
package sandstore.node.rule;

/** Decides whether a backup of the topology {@code replicated} obeys a primary. */
public final class FencingRule {
  private FencingRule() {}

  /**
   * Returns whether the backup makes its log equal to the sender's. That can remove entries. Each
   * new primary begins a higher term, and its messages can be delayed for any time.
   *
   * @param sendersTerm the term in which the sender was the primary
   * @param ownTerm the term of the primary that this backup follows
   */
  public static boolean obeys(long sendersTerm, long ownTerm) {
    return sendersTerm >= ownTerm;
  }
}
