// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.settings;

/** When the timers of a Raft node may change the leader. */
public enum ElectionMode {
  /** Always, except while a lab starts the cluster. */
  AUTOMATIC,

  /**
   * Never: a follower starts no election by itself, and a leader does not step down. Tests use it,
   * so that a busy machine cannot change the leader.
   */
  ON_COMMAND
}
