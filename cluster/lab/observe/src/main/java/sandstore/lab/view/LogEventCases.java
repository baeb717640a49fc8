package sandstore.lab.view;

import java.util.List;
import sandstore.proto.Applied;
import sandstore.proto.EntriesAppended;
import sandstore.proto.Event;
import sandstore.proto.NodeState;
import sandstore.proto.SnapshotInstalled;

/** Folds the events of a node's log. */
final class LogEventCases {
  private LogEventCases() {}

  static void entriesAppended(NodeDraft node, Event event) {
    EntriesAppended added = event.getEntriesAppended();
    NodeState.Builder log = node.edit();
    boolean empty = log.getLastIndex() < log.getFirstIndex();
    log.setFirstIndex(empty ? added.getFirst() : Math.min(log.getFirstIndex(), added.getFirst()));
    node.setTerms(
        LogTerms.append(
            empty ? List.of() : log.getTermsList(), added.getFirst(), added.getTermsList()));
    log.setLastIndex(added.getLast());
  }

  static void entriesTruncated(ViewDraft view, NodeDraft node, Event event) {
    long first = event.getEntriesTruncated().getFirst();
    NodeState.Builder log = node.edit();
    if (first <= log.getAppliedIndex()) {
      view.repair = view.repair.rewoundTo(first - 1);
    }
    long last = Math.min(log.getLastIndex(), first - 1);
    log.setLastIndex(last).setFirstIndex(Math.min(log.getFirstIndex(), first));
    node.setTerms(LogTerms.before(log.getTermsList(), first));
    log.setCommitIndex(Math.min(log.getCommitIndex(), last)); // `replicated` may lose these
    log.setAppliedIndex(Math.min(log.getAppliedIndex(), last));
  }

  static void applied(NodeDraft node, Event event) {
    Applied applied = event.getApplied();
    node.hashIndex = applied.getTo();
    node.edit()
        .setAppliedIndex(applied.getTo())
        .setStateHash(applied.getStateHash())
        .setFiles(applied.getFiles());
  }

  static void logCompacted(NodeDraft node, Event event) {
    long first = event.getLogCompacted().getFirst();
    NodeState.Builder log = node.edit().setFirstIndex(first);
    node.setTerms(
        first > log.getLastIndex() ? List.of() : LogTerms.from(log.getTermsList(), first));
    log.setLastIndex(Math.max(log.getLastIndex(), first - 1));
  }

  /** The snapshot replaces a shorter log. A longer log is compacted later. */
  static void snapshotInstalled(NodeDraft node, Event event) {
    SnapshotInstalled snapshot = event.getSnapshotInstalled();
    long index = snapshot.getIndex();
    NodeState.Builder log = node.edit().setSnapshotIndex(index).setFiles(snapshot.getFiles());
    log.setCommitIndex(Math.max(log.getCommitIndex(), index));
    log.setAppliedIndex(Math.max(log.getAppliedIndex(), index));
    if (log.getLastIndex() <= index) {
      log.setFirstIndex(index + 1).setLastIndex(index).clearTerms();
    }
  }
}
