package sandstore.lab.view;

import java.util.List;
import sandstore.proto.EntriesAppended;
import sandstore.proto.Event;
import sandstore.proto.SnapshotInstalled;

/** Folds the events of a node's log. */
final class LogEventCases {
  private LogEventCases() {}

  static void entriesAppended(NodeDraft node, Event event) {
    EntriesAppended added = event.getEntriesAppended();
    boolean empty = node.lastIndex < node.firstIndex;
    node.firstIndex = empty ? added.getFirst() : Math.min(node.firstIndex, added.getFirst());
    node.terms =
        LogTerms.append(empty ? List.of() : node.terms, added.getFirst(), added.getTermsList());
    node.lastIndex = added.getLast();
  }

  static void entriesTruncated(ViewDraft view, NodeDraft node, Event event) {
    long first = event.getEntriesTruncated().getFirst();
    if (first <= node.appliedIndex) {
      view.repair = view.repair.rewoundTo(first - 1);
    }
    node.lastIndex = Math.min(node.lastIndex, first - 1);
    node.firstIndex = Math.min(node.firstIndex, first);
    node.terms = LogTerms.before(node.terms, first);
    node.commitIndex = Math.min(node.commitIndex, node.lastIndex); // `replicated` may lose these
    node.appliedIndex = Math.min(node.appliedIndex, node.lastIndex);
  }

  static void applied(NodeDraft node, Event event) {
    node.appliedIndex = event.getApplied().getTo();
    node.hashIndex = event.getApplied().getTo();
    node.stateHash = event.getApplied().getStateHash();
    node.files = event.getApplied().getFiles();
  }

  static void logCompacted(NodeDraft node, Event event) {
    node.firstIndex = event.getLogCompacted().getFirst();
    node.terms =
        node.firstIndex > node.lastIndex ? List.of() : LogTerms.from(node.terms, node.firstIndex);
    node.lastIndex = Math.max(node.lastIndex, node.firstIndex - 1);
  }

  /** The snapshot replaces a shorter log. A longer log is compacted later. */
  static void snapshotInstalled(NodeDraft node, Event event) {
    SnapshotInstalled snapshot = event.getSnapshotInstalled();
    long index = snapshot.getIndex();
    node.snapshotIndex = index;
    node.commitIndex = Math.max(node.commitIndex, index);
    node.appliedIndex = Math.max(node.appliedIndex, index);
    node.files = snapshot.getFiles();
    if (node.lastIndex <= index) {
      node.firstIndex = index + 1;
      node.lastIndex = index;
      node.terms = List.of();
    }
  }
}
