// SPDX-License-Identifier: Apache-2.0
package sandstore.node.rule;

/** Decides when the primary of the topology {@code replicated} may acknowledge a write. */
public final class AckRule {
  private AckRule() {}

  /**
   * Returns the log index up to which clients get their OK. If the primary dies, any in-sync backup
   * can take over with the log that it has.
   *
   * @param onPrimary the last index on the primary's disk
   * @param onBackups the last index on the disk of each in-sync backup; empty if there is none
   */
  public static long acknowledgedUpTo(long onPrimary, long[] onBackups) {
    long safe = onPrimary;
    for (long onBackup : onBackups) {
      safe = Math.min(safe, onBackup);
    }
    return safe;
  }
}
