// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import com.google.common.collect.Lists;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sandstore.lab.card.CardMark;
import sandstore.shell.view.sequence.SequenceRow.Weight;

/** Finds the rows that a card speaks of. The page has the same rules. Pure. */
public final class SequenceMarks {
  private SequenceMarks() {}

  /**
   * The messages that are held on a link. Without any, its newest message that is no background, or
   * else its heartbeats, or else its newest message.
   *
   * @param onlyHeld before the first step of a task with held messages, an old one would look like
   *     its result
   */
  public static List<SequenceRow> of(Sequence sequence, CardMark.OfMessage link, boolean onlyHeld) {
    Predicate<SequenceRow> passes = row -> row.isArrow() && row.passes(link.from(), link.to());
    List<SequenceRow> held = sequence.held().stream().filter(passes).toList();
    if (!held.isEmpty() || onlyHeld) {
      return held;
    }
    List<SequenceRow> newestFirst = Lists.reverse(sequence.past());
    return Stream.of(
            newestFirst.stream().filter(row -> row.weight() != Weight.BACKGROUND),
            sequence.heartbeats().stream(),
            newestFirst.stream())
        .flatMap(rows -> rows.filter(passes).limit(1))
        .limit(1)
        .toList();
  }

  /**
   * The ways of a file's chunks since its last write, read or move began. A file without such rows
   * has those of its log entry.
   */
  public static List<SequenceRow> of(Sequence sequence, CardMark.OfFile file) {
    List<SequenceRow> rows =
        sequence.rows().stream()
            .filter(row -> row.subject().file().equals(file.path()) && sequence.isCurrent(row))
            .toList();
    List<SequenceRow> chunks = rows.stream().filter(row -> row.subject().entry() == 0).toList();
    return chunks.isEmpty() ? rows : chunks;
  }
}
