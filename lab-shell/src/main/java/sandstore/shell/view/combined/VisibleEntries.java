// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.Lists;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.shell.view.Selection;
import sandstore.shell.view.storage.EntryRow;

/** Chooses the log entries for a few rows. */
final class VisibleEntries {
  /** A healed divergence has priority until the user has made so many further entries. */
  private static final int LATER_ENTRIES = 5;

  private VisibleEntries() {}

  /**
   * By priority: the selection, a divergence, the newest entry, the user's entries, the others. The
   * result is in the order of the log.
   */
  static List<EntryRow> choose(List<EntryRow> all, int rows, @Nullable Selection selection) {
    return byPriority(all, rows, selection)
        .sorted(Comparator.comparingLong(EntryRow::first).thenComparingLong(EntryRow::term))
        .toList();
  }

  /** The same rows, the most important one first. */
  static Stream<EntryRow> byPriority(List<EntryRow> all, int rows, @Nullable Selection selection) {
    List<EntryRow> newest = Lists.reverse(all);
    Stream<EntryRow> selected = all.stream().filter(row -> row.has(selection));
    Stream<EntryRow> users = newest.stream().filter(EntryRow::byUser);
    return Stream.of(
            selected,
            divergence(all),
            newest.stream().limit(1).filter(row -> rows > 2 || row.byUser()),
            users,
            newest.stream())
        .flatMap(Function.identity())
        .distinct()
        .limit(rows);
  }

  /** Both entries at one index, preferably where a user's entry loses. */
  private static Stream<EntryRow> divergence(List<EntryRow> all) {
    long recent =
        Lists.reverse(all).stream()
            .filter(EntryRow::byUser)
            .skip(LATER_ENTRIES)
            .mapToLong(EntryRow::first)
            .findFirst()
            .orElse(0);
    return IntStream.range(0, all.size())
        .filter(i ->
            all.get(i).isRemoved()
                ? all.get(i).first() >= recent
                : i + 1 < all.size() && all.get(i + 1).first() == all.get(i).first())
        .mapToObj(all::get)
        .max(
            Comparator.comparing((EntryRow row) -> !row.isRemoved())
                .thenComparingLong(EntryRow::term)
                .thenComparing(EntryRow::byUser))
        .stream()
        .flatMap(loser -> all.stream().filter(row -> row.first() == loser.first()));
  }
}
