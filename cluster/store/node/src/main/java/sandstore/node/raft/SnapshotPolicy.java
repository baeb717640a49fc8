package sandstore.node.raft;

/**
 * Decides when a node saves a snapshot. Snapshots must not write more than the log does, so a large
 * state waits for a longer log. Then an operation costs the same with a million files as with a
 * thousand.
 *
 * @param entries the minimum number of entries between snapshots
 * @param bytes the minimum growth of the log between snapshots
 */
record SnapshotPolicy(long entries, long bytes) {
  static final SnapshotPolicy DEFAULT = new SnapshotPolicy(20_000, 32 << 20);

  /**
   * @param files in the state
   * @param lastBytes of the newest snapshot
   */
  boolean due(long newEntries, long newBytes, long files, long lastBytes) {
    return newEntries >= Math.max(entries, files / 2) || newBytes >= Math.max(bytes, lastBytes);
  }
}
