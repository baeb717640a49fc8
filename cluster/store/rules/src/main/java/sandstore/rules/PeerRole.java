// SPDX-License-Identifier: Apache-2.0
package sandstore.rules;

/** The three roles of Raft 5.1. A learner counts as a follower. */
public enum PeerRole {
  FOLLOWER,
  CANDIDATE,
  LEADER
}
