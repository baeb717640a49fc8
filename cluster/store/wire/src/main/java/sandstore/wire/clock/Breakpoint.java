// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.clock;

/** A decision at which the deciding node can stop the clock, before any other node learns of it. */
public enum Breakpoint {
  /** A node starts an election, or a backup takes over. */
  ELECTION,
  /** A leader commits an entry. */
  COMMIT,
  /** A leader commits an entry that is not bookkeeping. */
  WRITE,
  /** A node removes entries that conflict with the leader's log. */
  TRUNCATION,
  /** A node saves or installs a snapshot. */
  SNAPSHOT,
  /** The leader orders a copy of a chunk that has too few. */
  REPAIR
}
