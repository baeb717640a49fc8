// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster;

/** What the start of a cluster waits for. */
public enum StartMode {
  /** All nodes run, and one leads. */
  SERVING,
  /** The nodes that have data run. No leader is needed. */
  SURVIVORS,
  /** All nodes run, and none has taken a step of Raft. */
  SCRIPTED
}
