// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.settings;

/** When the timers of a Raft node may change the leader. */
public enum ElectionMode {
  /** In every term. Nodes without a lab run so. */
  AUTOMATIC,

  /** From term 1 on, because the lab starts the first election. */
  LAB_ELECTS_FIRST,

  /**
   * Never: a follower starts no election by itself, and a leader does not step down. Tests use it,
   * so that a busy machine cannot change the leader.
   */
  ON_COMMAND;

  /** Whether a follower in this term starts an election when its timer expires. */
  public boolean timesOutIn(long term) {
    return this == AUTOMATIC || (this == LAB_ELECTS_FIRST && term > 0);
  }
}
