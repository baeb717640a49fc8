// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.history;

import com.google.common.hash.Hashing;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Replaces the private contents in a history that is handed on. Their SHA-256 is replaced too,
 * because a program can find a short content from it. Equal contents stay equal, and different ones
 * stay different, so the verdict does not change.
 */
public final class PrivateContents {
  private final Map<HistoryValue, HistoryValue> replacements = new HashMap<>();
  private int aliases;

  private PrivateContents() {}

  /** Whether {@link #removeFrom} changes the history. */
  public static boolean areIn(History history) {
    return values(history).anyMatch(HistoryValue::isPrivate);
  }

  /** The same history, with an alias for each private content. */
  public static History removeFrom(History history) {
    if (!areIn(history)) {
      return history;
    }
    var contents = new PrivateContents();
    // The lab's client may have read what a workload has written.
    values(history)
        .filter(value -> !value.isPrivate())
        .forEach(value -> contents.replacements.put(value, value));
    return new History(
        history.operations().stream().map(contents::replace).toList(),
        history.faults(),
        history.remarks(),
        history.gaps(),
        history.unjudgedPaths());
  }

  private static Stream<HistoryValue> values(History history) {
    return history.operations().stream()
        .flatMap(o -> Stream.concat(o.arguments().stream(), o.answer().stream()));
  }

  private Operation replace(Operation o) {
    return new Operation(
        o.number(),
        o.client(),
        o.type(),
        o.key(),
        replace(o.arguments()),
        o.outcome(),
        replace(o.answer()),
        o.invoked(),
        o.returned(),
        o.startNanos(),
        o.endNanos());
  }

  private List<HistoryValue> replace(List<HistoryValue> values) {
    return values.stream()
        .map(value -> value.isPrivate() ? replacements.computeIfAbsent(value, _ -> alias()) : value)
        .toList();
  }

  private HistoryValue alias() {
    aliases++;
    return HistoryValue.text(Hashing.sha256().hashLong(aliases).toString())
        .shownAs("content " + aliases);
  }
}
