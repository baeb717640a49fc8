package sandstore.node.raft;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.RecordLog;

/**
 * The newest entries of the log, in memory. For each heartbeat, JRaft reads the last entry to get
 * its term. One thread changes the cache, and any thread may read it.
 */
final class RecentEntries {
  private static final int MAX_ENTRIES = 256;
  private static final int MAX_ENTRY_BYTES = 4 << 10;

  private final Map<Long, RecordLog.Entry> entries = new ConcurrentHashMap<>();

  // The last indexes of the two newest batches.
  private long lastEnd;
  private long previousEnd;

  /**
   * Adds the next entries of the log. A large entry stays only while it ends one of the two newest
   * batches. The network thread needs the entry before a batch to send that batch, and must not
   * wait for the disk.
   *
   * @param batch not empty
   */
  void add(List<RecordLog.Entry> batch) {
    long end = batch.get(batch.size() - 1).index();
    for (RecordLog.Entry entry : batch) {
      if (entry.index() == end || !isLarge(entry)) {
        entries.put(entry.index(), entry);
      }
      entries.remove(entry.index() - MAX_ENTRIES);
    }
    RecordLog.Entry old = get(previousEnd);
    if (old != null && isLarge(old)) {
      entries.remove(previousEnd);
    }
    previousEnd = lastEnd;
    lastEnd = end;
  }

  private static boolean isLarge(RecordLog.Entry entry) {
    return entry.payload().length > MAX_ENTRY_BYTES;
  }

  RecordLog.@Nullable Entry get(long index) {
    return entries.get(index);
  }

  /** Call it before the log loses its last entries. */
  void clear() {
    entries.clear();
    lastEnd = 0;
    previousEnd = 0;
  }
}
