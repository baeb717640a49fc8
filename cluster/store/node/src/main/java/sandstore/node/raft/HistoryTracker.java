package sandstore.node.raft;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.RecordLog;

/**
 * Keeps a {@link LogHistory} in step with the log on disk. Thread-safe; no method waits for I/O.
 */
final class HistoryTracker {
  private volatile LogHistory history = LogHistory.EMPTY;
  private volatile LogHistory snapshotSender = LogHistory.EMPTY;

  LogHistory history() {
    return history;
  }

  /** Builds the summary before Raft starts. The log overrules the saved one, which may be older. */
  void load(LogHistory saved, RecordLog log, @Nullable SnapshotFile snapshot) throws IOException {
    LogHistory found = saved.upTo(Math.min(saved.committed(), log.firstIndex() - 1));
    if (snapshot != null && snapshot.index() < log.firstIndex()) {
      found = found.withSnapshot(snapshot.index(), snapshot.term(), LogHistory.EMPTY);
    }
    long index = log.firstIndex();
    for (var run : log.terms()) {
      boolean operationSeen = false;
      for (; !operationSeen && log.term(index) == run.getTerm(); index++) {
        RecordLog.Entry stored = Objects.requireNonNull(log.get(index));
        OptionalLong checksum = checksum(RaftLogStorage.DECODER.decode(stored.payload()));
        found = found.append(index, run.getTerm(), checksum);
        operationSeen = checksum.isPresent();
      }
      while (log.term(index) == run.getTerm()) {
        index++;
      }
      found = found.skipTo(index - 1, run.getTerm());
    }
    long committed = Math.min(saved.committed(), found.lastIndex());
    history = found.commit(committed, saved.termAt(committed));
    onSnapshot(snapshot);
  }

  private static OptionalLong checksum(LogEntry entry) {
    return entry.getType() == EntryType.ENTRY_TYPE_DATA
        ? OptionalLong.of(entry.hasChecksum() ? entry.getChecksum() : entry.checksum())
        : OptionalLong.empty();
  }

  synchronized void onAppend(List<LogEntry> entries) {
    LogHistory next = history;
    for (LogEntry entry : entries) {
      next = next.append(entry.getId().getIndex(), entry.getId().getTerm(), checksum(entry));
    }
    history = next;
  }

  synchronized void onTruncate(long lastKept) {
    history = history.upTo(lastKept);
  }

  synchronized void onCommit(long index, long term) {
    history = history.commit(index, term);
  }

  /** Keeps the history of a leader that sends a snapshot, because the snapshot has no terms. */
  void onSnapshotOffer(LogHistory sender) {
    snapshotSender = sender;
  }

  synchronized void onSnapshot(@Nullable SnapshotFile snapshot) {
    if (snapshot != null) {
      history = history.withSnapshot(snapshot.index(), snapshot.term(), snapshotSender);
    }
  }
}
