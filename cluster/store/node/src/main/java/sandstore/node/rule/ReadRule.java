// SPDX-License-Identifier: Apache-2.0
package sandstore.node.rule;

/** Decides when a node may answer a read from its own state. */
public final class ReadRule {
  private ReadRule() {}

  /** What a node knows about the age of its state. */
  public enum Evidence {
    /** It follows a leader, or knows of none. */
    FOLLOWS,
    /** It has won an election, and has heard of no later term. */
    LEADS,
    /** A majority has confirmed the leader since the read arrived, and the state has caught up. */
    CONFIRMED
  }

  /**
   * Returns whether the node may answer now. After false, the node gets a confirmation and asks
   * again. After a second false, the read fails. A topology without votes confirms itself.
   *
   * @param acceptsStale the client accepts an old answer, and wants it without a majority
   */
  public static boolean mayAnswer(boolean acceptsStale, Evidence evidence) {
    return acceptsStale || evidence == Evidence.CONFIRMED;
  }
}
