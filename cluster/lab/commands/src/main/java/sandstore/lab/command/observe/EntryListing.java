// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.observe;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.command.shared.OperationText;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.proto.LogItem;
import sandstore.proto.LogResponse;
import sandstore.proto.TermRun;
import sandstore.wire.events.BookkeepingEntries;

/**
 * Lists the entries of one node's log. It folds bookkeeping, and explains the entry that opens a
 * term. Pure.
 */
record EntryListing(LogResponse log, List<TermRun> terms) {

  /** {@code applied}, {@code committed} or {@code uncommitted}. */
  String state(LogItem item) {
    return item.getIndex() <= log.getAppliedIndex()
        ? "applied"
        : item.getIndex() <= log.getCommitIndex() ? "committed" : "uncommitted";
  }

  List<String> lines(boolean foldsBookkeeping) {
    List<String> lines = new ArrayList<>();
    List<LogItem> items = log.getItemsList();
    int next = 0;
    while (next < items.size()) {
      LogItem first = items.get(next);
      long folded =
          items.subList(next, items.size()).stream()
              .takeWhile(item ->
                  foldsBookkeeping
                      && BookkeepingEntries.accompaniesWrite(item.getKind())
                      && item.getTerm() == first.getTerm()
                      && state(item).equals(state(first)))
              .count();
      String range = first.getIndex() + (folded > 1 ? ".." + (first.getIndex() + folded - 1) : "");
      String line =
          TextTable.row(
              "%8s  term %-3s %-11s %s",
              range,
              first.getTerm(),
              state(first),
              folded > 0 ? "bookkeeping (--all shows it)" : describe(first));
      lines.add(
          state(first).equals("uncommitted")
              ? Style.WARN.of(line)
              : folded > 0 ? Style.DIM.of(line) : line);
      next += (int) Math.max(1, folded);
    }
    return lines;
  }

  private String describe(LogItem item) {
    if (!item.getKind().equals("configuration")) {
      return item.getKind() + " " + OperationText.subject(item.getOperation());
    }
    // After a compaction, the first entry that is left need not be the first of its term.
    boolean opensTerm =
        (item.getIndex() == 1 || item.getIndex() > log.getFirstIndex())
            && terms.stream().anyMatch(run -> run.getFirst() == item.getIndex());
    return "configuration: "
        + (opensTerm
            ? "opens the term (help no-op)"
            : "voters " + String.join(" ", item.getPeersList()));
  }
}
