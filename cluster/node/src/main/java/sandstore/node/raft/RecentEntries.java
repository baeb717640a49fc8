package sandstore.node.raft;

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

  /** Adds the next entry of the log. A large one stays only while it is the last. */
  void add(RecordLog.Entry entry) {
    entries.put(entry.index(), entry);
    entries.remove(entry.index() - MAX_ENTRIES);
    RecordLog.Entry previous = get(entry.index() - 1);
    if (previous != null && previous.payload().length > MAX_ENTRY_BYTES) {
      entries.remove(previous.index());
    }
  }

  RecordLog.@Nullable Entry get(long index) {
    return entries.get(index);
  }

  /** Call it before the log loses its last entries. */
  void clear() {
    entries.clear();
  }
}
