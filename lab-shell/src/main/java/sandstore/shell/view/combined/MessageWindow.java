// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.combined;

import com.google.common.collect.Iterables;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.card.CardMark;
import sandstore.shell.view.Selection;
import sandstore.shell.view.sequence.Hop;
import sandstore.shell.view.sequence.SequenceRow;
import sandstore.shell.view.sequence.SequenceRow.Kind;
import sandstore.shell.view.sequence.SequenceRow.Weight;

/**
 * Chooses the rows of the sequence diagram that a pane shows. It follows the newest row, or the
 * selected one. Pure.
 *
 * @param rows the links, the past and the held messages, in this order
 * @param timers the positions after the rows stand for so many rows of timers
 * @param timerIsNext whether the cluster waits for the first timer
 */
record MessageWindow(
    List<SequenceRow> rows,
    int timers,
    boolean timerIsNext,
    MarkedMessages marks,
    @Nullable Selection selection) {
  /** A lower pane leaves out the rows for quiet times. */
  private static final int ROOMY = 10;

  /** A lower pane leaves out the other rows of the background. */
  private static final int TALL = 20;

  /** So many rows of the past matter more than timers. */
  private static final int LATEST = 2;

  /** The positions of the rows, in their order. */
  List<Integer> choose(int room) {
    int selected = Iterables.indexOf(rows, row -> row.has(selection));
    boolean scrolls = selected >= 0 && isPast(rows.get(selected));
    List<Integer> following = first(room, wanted(room, scrolls ? -1 : selected));
    if (!scrolls || following.contains(selected)) {
      return following;
    }
    int last = selected + (room - 1) / 2;
    return first(
        room,
        Stream.concat(
            newestFirst(MessageWindow::isPast).filter(i -> i <= last),
            positions(row -> row.kind() != Kind.LINK)));
  }

  private static List<Integer> first(int room, Stream<Integer> positions) {
    Set<Integer> chosen = new LinkedHashSet<>();
    for (var next = positions.iterator(); chosen.size() < room && next.hasNext(); ) {
      chosen.add(next.next());
    }
    return chosen.stream().sorted().toList();
  }

  /** All positions, the most needed one first. */
  private Stream<Integer> wanted(int room, int selected) {
    Predicate<SequenceRow> fills =
        row ->
            isPast(row)
                && (row.weight() != Weight.BACKGROUND
                    || room >= (row.kind() == Kind.FOLD ? ROOMY : TALL));
    return Stream.of(
            Stream.of(selected).filter(i -> i >= 0),
            oneForEachMark(),
            Stream.of(rows.size()).filter(timer -> timerIsNext),
            positions(row -> isHeld(row) && marks.has(row)),
            positions(row -> isHeld(row) && row.weight() == Weight.MAIN),
            newestFirst(row -> marks.has(row) && row.weight() == Weight.MAIN),
            newestFirst(marks::has),
            newestFirst(fills).limit(LATEST),
            IntStream.range(rows.size(), rows.size() + timers).boxed().limit(Math.max(2, room / 4)),
            positions(row -> row.kind() == Kind.LINK).limit(Math.max(1, room / 4)),
            positions(MessageWindow::isHeld).limit(room / 3),
            newestFirst(fills),
            newestFirst(MessageWindow::isPast),
            IntStream.range(0, rows.size() + timers).boxed())
        .reduce(Stream.empty(), Stream::concat);
  }

  /** The fewest rows that show each mark. A link with a fault has that row too. */
  Stream<Integer> oneForEachMark() {
    Set<CardMark> shown = new HashSet<>();
    return Stream.concat(
        Stream.of(
            positions(row -> isHeld(row) && marks.has(row)),
            newestFirst(row -> isPast(row) && marks.has(row) && row.weight() == Weight.MAIN),
            newestFirst(marks::has))
            .reduce(Stream.empty(), Stream::concat)
            .filter(i -> shown.addAll(marks.on(rows.get(i))))
            .toList()
            .stream(),
        positions(row -> row.kind() == Kind.LINK && marks.has(row)));
  }

  private Stream<Integer> positions(Predicate<SequenceRow> wanted) {
    return IntStream.range(0, rows.size()).filter(i -> wanted.test(rows.get(i))).boxed();
  }

  private Stream<Integer> newestFirst(Predicate<SequenceRow> wanted) {
    return IntStream.iterate(rows.size() - 1, i -> i >= 0, i -> i - 1)
        .filter(i -> wanted.test(rows.get(i)))
        .boxed();
  }

  static boolean isHeld(SequenceRow row) {
    return row.first().fate() == Hop.Fate.HELD;
  }

  static boolean isPast(SequenceRow row) {
    return !isHeld(row) && row.kind() != Kind.LINK;
  }
}
