package sandstore.node.raft;

import com.alipay.sofa.jraft.core.NodeInternals;
import com.alipay.sofa.jraft.entity.LogEntry;
import java.io.IOException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.LogItemFormat;
import sandstore.node.journal.QuarantinedException;
import sandstore.node.journal.RecordLog;
import sandstore.proto.LogItem;

/**
 * Reads the log for queries. JRaft's own reader halts the node if an entry is damaged or was just
 * compacted. This reader returns that to the caller, and the node runs until Raft itself needs the
 * entry.
 *
 * @param internals has the entries that are not on disk yet
 */
record LogReader(NodeInternals internals, RecordLog log) {
  /** See {@link sandstore.node.journal.Journal#entries}. */
  List<LogItem> items(long first, int limit) {
    return LogItemFormat.list(log, internals.lastLogIndex(), first, limit, this::item);
  }

  private @Nullable LogItem item(long index) throws IOException {
    LogEntry entry = entry(index);
    return entry == null ? null : RaftLogStorage.item(entry);
  }

  /**
   * Null when the log has no such entry (any more).
   *
   * @throws IOException when it cannot be read
   */
  @Nullable LogEntry entry(long index) throws IOException {
    LogEntry inMemory =
        internals.entryInMemory(index); // first: an entry leaves memory for the disk
    if (inMemory != null) {
      return inMemory;
    }
    try {
      RecordLog.Entry entry = log.get(index);
      return entry == null ? null : RaftLogStorage.DECODER.decode(entry.payload());
    } catch (QuarantinedException e) {
      throw new IOException("entry " + index + " is damaged", e);
    }
  }
}
