// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import org.pcollections.TreePSet;
import sandstore.node.metadata.Inode.FileVersion;

/**
 * The current files that a second site lacks, by their ids. So an entry follows a rename.
 *
 * @param waiting the files that wait for each chunk; derived
 * @param ages how many files lag since each time; derived
 * @param hash the sum over all entries
 */
record LaggingFiles(
    TreePMap<Long, Entry> byId,
    TreePMap<ChunkName, TreePSet<Long>> waiting,
    TreePMap<Long, Integer> ages,
    long hash) {
  static final LaggingFiles NONE =
      new LaggingFiles(TreePMap.empty(), TreePMap.empty(), TreePMap.empty(), 0);

  /**
   * One file. It waits for one chunk at a time, so a new replica costs little.
   *
   * @param current the tree owns its chunks
   * @param safe the newest version that was in two sites; this entry owns its chunks. Null for a
   *     new file
   * @param position of the chunk that it waits for
   * @param sinceMillis the time of the first write after the safe version
   */
  record Entry(FileVersion current, @Nullable OlderVersion safe, int position, long sinceMillis) {
    ChunkName awaited() {
      return current.chunks().get(position).name();
    }
  }

  /** The safe version of the file with this id; null if it has none. */
  @Nullable FileVersion safe(long id) {
    Entry entry = byId.get(id);
    return entry == null || entry.safe() == null ? null : entry.safe().file();
  }

  /** Adds a file that has no entry. */
  LaggingFiles plus(Entry entry) {
    long id = entry.current().id();
    return new LaggingFiles(
        byId.plus(id, entry),
        waiting.plus(entry.awaited(), waitingFor(entry.awaited()).plus(id)),
        counted(entry, 1),
        hash + StateHash.lagging(entry));
  }

  LaggingFiles minus(Entry entry) {
    long id = entry.current().id();
    TreePSet<Long> others = waitingFor(entry.awaited()).minus(id);
    return new LaggingFiles(
        byId.minus(id),
        others.isEmpty() ? waiting.minus(entry.awaited()) : waiting.plus(entry.awaited(), others),
        counted(entry, -1),
        hash - StateHash.lagging(entry));
  }

  TreePSet<Long> waitingFor(ChunkName chunk) {
    return waiting.getOrDefault(chunk, TreePSet.empty());
  }

  private TreePMap<Long, Integer> counted(Entry entry, int change) {
    int count = ages.getOrDefault(entry.sinceMillis(), 0) + change;
    return count == 0 ? ages.minus(entry.sinceMillis()) : ages.plus(entry.sinceMillis(), count);
  }

  /** Computes {@link #hash} from scratch. */
  long recomputedHash() {
    return byId.values().stream().mapToLong(StateHash::lagging).sum();
  }
}
