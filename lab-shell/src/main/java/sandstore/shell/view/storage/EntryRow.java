// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.storage;

import com.google.common.collect.Maps;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;
import sandstore.lab.view.EntryState;
import sandstore.shell.view.NodeNames;
import sandstore.shell.view.Selection;
import sandstore.wire.NodeId;

/**
 * One log entry on all nodes, or a run of entries that no user asked for. Two entries at one index
 * have a row each.
 *
 * @param operation as the nodes report it, such as {@code CommitFile /a}; empty if it is not known
 * @param diverges whether the index has another entry too, or this one was removed
 * @param effect a few words on what a write has changed, such as {@code v2}; may be empty
 */
public record EntryRow(
    long first,
    long last,
    long term,
    String operation,
    Map<NodeId, EntryState> cells,
    boolean diverges,
    String effect) {

  public boolean byUser() {
    return EntryText.isByUser(operation);
  }

  /** Whether no log has the entry any more. */
  public boolean isRemoved() {
    return cells.values().stream().allMatch(state -> state == EntryState.REMOVED);
  }

  /** {@code 7}, or {@code 3..6}. */
  public String indexes() {
    return first == last ? Long.toString(first) : first + ".." + last;
  }

  /** The command that made the entry, such as {@code put /a}. */
  public String label() {
    return operation.isEmpty()
        ? (term == 0 && cells.containsValue(EntryState.COMPACTED)
            ? "in a snapshot"
            : "(no details)")
        : first < last ? "bookkeeping" : EntryText.label(operation);
  }

  /** The same, but an entry that only accompanies a write is called bookkeeping. */
  public String briefLabel() {
    return label().matches("RegisterNode|OpenSession|CloseSession") ? "bookkeeping" : label();
  }

  /** The path that the entry writes or removes; empty for other entries. */
  public String file() {
    return operation.startsWith("CommitFile ") || operation.startsWith("Remove ")
        ? operation.substring(operation.indexOf(' ') + 1)
        : "";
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

  /** The operation, and what each node knows about it. */
  public String describe() {
    StringJoiner text = new StringJoiner("; ", "", ".");
    text.add(
        "%s %s%s: %s"
            .formatted(
                first == last ? "Entry" : "Entries",
                indexes(),
                term == 0 ? "" : " of term " + term,
                first == last && !operation.isEmpty() ? EntryText.explained(operation) : label()));
    for (EntryState state : EntryState.values()) {
      if (cells.containsValue(state)) {
        text.add(
            state.meaning() + " " + NodeNames.of(Maps.filterValues(cells, state::equals).keySet()));
      }
    }
    return text.toString();
  }
}
