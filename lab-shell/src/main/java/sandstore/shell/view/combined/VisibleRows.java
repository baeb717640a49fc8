// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lab.card.CardMark;

/** Chooses the rows of a list that is longer than its section. */
final class VisibleRows {
  private VisibleRows() {}

  /**
   * By priority: the selection, one row for each mark, the other marked rows, and the rest. The
   * result is in the order of the list.
   *
   * @param selected a position; -1 for none
   * @param rest positions, the most useful one first
   */
  static <T> List<T> choose(
      List<T> all,
      int room,
      int selected,
      Function<T, List<? extends CardMark>> marks,
      IntStream rest) {
    Set<Integer> chosen = new LinkedHashSet<>(selected < 0 ? List.of() : List.of(selected));
    Set<CardMark> seen = new HashSet<>();
    List<Integer> repeats = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      List<? extends CardMark> own = marks.apply(all.get(i));
      if (seen.addAll(own)) {
        chosen.add(i);
      } else if (!own.isEmpty()) {
        repeats.add(i);
      }
    }
    chosen.addAll(repeats);
    return Stream.concat(chosen.stream(), rest.boxed())
        .distinct()
        .limit(Math.max(0, room))
        .sorted()
        .map(all::get)
        .toList();
  }
}
