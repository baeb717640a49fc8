// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.member;

/** One thing that a healthy node does for the cluster. */
public enum NodeAbility {
  /** It can be part of a majority. */
  VOTE,
  /** Writes, repair and rebalancing can put new chunks on it. */
  ACCEPT_CHUNKS,
  /** Its chunks can be read. */
  SERVE_CHUNKS,
  /** Its intact replicas count as copies now. */
  COUNT_AS_COPY,
  /** Its chunks can stay on it, even if it is down now. Otherwise repair moves them away. */
  KEEP_CHUNKS
}
