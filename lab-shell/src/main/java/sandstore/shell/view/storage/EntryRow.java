// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.storage;

import com.google.common.collect.Maps;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import sandstore.lab.eventtext.EntryNames;
import sandstore.lab.eventtext.OperationName;
import sandstore.lab.view.EntryState;
import sandstore.proto.EntrySummary;
import sandstore.shell.view.NodeNames;
import sandstore.shell.view.Selection;
import sandstore.wire.NodeId;
import sandstore.wire.events.BookkeepingEntries;

/**
 * One log entry on all nodes, or a run of entries that no user asked for. Two entries at one index
 * have a row each.
 *
 * @param operation as the nodes report it; without a kind if it is not known
 * @param diverges whether the index has another entry too, or this one was removed
 * @param effect a few words on what a write has changed, such as {@code v2}; may be empty
 */
public record EntryRow(
    long first,
    long last,
    long term,
    EntrySummary operation,
    Map<NodeId, EntryState> cells,
    boolean diverges,
    String effect) {

  /** Whether a node has reported what the entry holds. */
  public boolean isKnown() {
    return !operation.getKind().isEmpty();
  }

  public boolean byUser() {
    return isKnown() && !BookkeepingEntries.includes(operation);
  }

  /** Whether no log has the entry any more. */
  public boolean isRemoved() {
    return cells.values().stream().allMatch(state -> state == EntryState.REMOVED);
  }

  /** {@code 7}, or {@code 3..6}. */
  public String indexes() {
    return first == last ? Long.toString(first) : first + ".." + last;
  }

  /**
   * The command that made the entry, such as {@code put /a}.
   *
   * @param brief whether an entry that only accompanies a write is called bookkeeping
   */
  public OperationName label(boolean brief) {
    return byUser() ? EntryNames.of(operation) : new OperationName(purpose(brief), "");
  }

  private String purpose(boolean brief) {
    String kind = operation.getKind();
    if (!isKnown()) {
      return term == 0 && cells.containsValue(EntryState.COMPACTED)
          ? "in a snapshot"
          : "(no details)";
    }
    if (first < last || (brief && BookkeepingEntries.accompaniesWrite(kind))) {
      return "bookkeeping";
    }
    return kind.equals("nothing") ? "empty entry" : kind;
  }

  /** Whether the entry is about this path, also as the source of a rename or a copy. */
  public boolean names(String path) {
    return operation.getPathsList().contains(path);
  }

  /** The path that is selected with the entry: the target of a rename or a copy. May be empty. */
  public String file() {
    int count = operation.getPathsCount();
    return count == 0 ? "" : operation.getPaths(count - 1);
  }

  public Selection.OfEntry id() {
    return new Selection.OfEntry(first, term);
  }

  public boolean has(@Nullable Selection selection) {
    return selection instanceof Selection.OfEntry entry
        && entry.index() >= first
        && entry.index() <= last
        && (entry.term() == term || entry.term() == 0);
  }

  /** What the entry holds, with an explanation. */
  public String content() {
    return first == last && isKnown() ? EntryText.explained(operation) : label(false).toString();
  }

  /** The operation, and what each node knows about it. */
  public String describe() {
    StringJoiner text = new StringJoiner("; ", "", ".");
    text.add(
        "%s %s%s: %s"
            .formatted(
                first == last ? "Entry" : "Entries",
                indexes(),
                term == 0 ? "" : " of term " + term,
                content()));
    for (EntryState state : EntryState.values()) {
      if (cells.containsValue(state)) {
        text.add(
            state.meaning() + " " + NodeNames.of(Maps.filterValues(cells, state::equals).keySet()));
      }
    }
    return text.toString();
  }
}
