package sandstore.shell.view.storage;

import java.util.TreeMap;
import sandstore.lab.reply.Style;
import sandstore.lab.view.LogTerms;
import sandstore.proto.EntriesAppended;
import sandstore.proto.Event;

/**
 * What the newest writes of files have changed, so that two entries for one path look different.
 * Not thread-safe.
 */
final class EntryEffects {
  private static final int KEPT = 200;
  private static final int MAX_CONTENT = 12;

  /** A write, as the node that appended it first has reported it. */
  private static final class Write {
    final String node;
    final long term;
    long version;

    boolean applied;

    Write(String node, long term) {
      this.node = node;
      this.term = term;
    }
  }

  private final TreeMap<Long, Write> writes = new TreeMap<>();

  /** By index. The client's event may reach the lab before the events of the nodes. */
  private final TreeMap<Long, String> contents = new TreeMap<>();

  private long changes;

  void add(Event event) {
    switch (event.getKindCase()) {
      case ENTRIES_APPENDED -> append(event.getNode(), event.getEntriesAppended());
      case FILE_COMMITTED -> {
        Write write = writes.get(event.getFileCommitted().getIndex());
        if (write != null) {
          write.version = event.getFileCommitted().getVersion();
          changes++;
        }
      }
      case OPERATION_OK -> {
        if (event.getOperationOk().getKind().equals("put")) {
          contents.put(event.getOperationOk().getIndex(), event.getOperationOk().getShown());
          if (contents.size() > KEPT) {
            contents.pollFirstEntry();
          }
          changes++;
        }
      }
      case APPLIED ->
          writes
              .headMap(event.getApplied().getTo(), true)
              .forEach((index, write) -> {
                if (!write.applied && write.node.equals(event.getNode())) {
                  write.applied = true;
                  changes++;
                }
              });
      // The lab may have missed an effect, so it must not conclude that there was none.
      case EVENTS_LOST, SNAPSHOT_INSTALLED ->
          writes.values().removeIf(write -> write.version == 0 && !write.applied);
      default -> {}
    }
  }

  private void append(String node, EntriesAppended added) {
    for (int i = 0; i < added.getSummariesCount(); i++) {
      long index = added.getFirst() + i;
      long term = LogTerms.termAt(added.getTermsList(), index);
      if (added.getSummaries(i).getKind().equals("CommitFile")) {
        writes.merge(index, new Write(node, term), (old, next) -> old.term == term ? old : next);
      }
    }
    while (writes.size() > KEPT) {
      writes.pollFirstEntry();
    }
  }

  /** Grows when an effect may have changed. */
  long changes() {
    return changes;
  }

  /**
   * The short content of a write, its version after the first, or {@code no change}; empty if none
   * of these is known.
   */
  String of(long index, long term) {
    Write write = writes.get(index);
    if (write == null || write.term != term) {
      return "";
    }
    String content = contents.getOrDefault(index, "");
    if (!content.isEmpty() && content.length() <= MAX_CONTENT) {
      return '"' + Style.sanitize(content) + '"';
    }
    return write.version > 1
        ? "v" + write.version
        : write.version == 0 && write.applied ? "no change" : "";
  }
}
