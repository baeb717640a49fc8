// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Moodle's grading worksheet of one assignment. Its titles are translated, so the order of its
 * columns identifies it; see {@code mod/assign/gradingtable.php} in Moodle. Pure.
 *
 * <p>The first column has texts such as {@code Participant 17}, and the second the name. Later come
 * the grade, its maximum, "Last modified (submission)" and "Last modified (grade)".
 *
 * @param time the column of the submission's time; -1 if there is none
 */
record MoodleWorksheet(RosterTable table, int time) {
  static final int PARTICIPANT = 0;
  static final int NAME = 1;

  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder()
          .parseCaseInsensitive()
          .appendPattern("EEEE, d MMMM uuuu, [h:mm a][H:mm]")
          .toFormatter(Locale.ENGLISH);

  static Optional<MoodleWorksheet> in(RosterTable table) {
    List<String> stems =
        IntStream.range(0, table.width())
            .mapToObj(table::title)
            .map(title -> title.matches(".+\\(\\D+\\)") ? title.replaceFirst("\\(.*", "") : "")
            .toList();
    int time =
        IntStream.range(0, stems.size())
            .filter(i -> !stems.get(i).isEmpty() && stems.lastIndexOf(stems.get(i)) > i)
            .findFirst()
            .orElse(-1);
    MoodleWorksheet sheet = new MoodleWorksheet(table, time);
    Set<String> words =
        table.body().stream()
            .map(row -> row.cell(PARTICIPANT).replaceFirst("^(\\D{3,}?) ?[0-9]+$", "$1 N"))
            .collect(Collectors.toSet());
    boolean translated =
        words.size() == 1
            && words.iterator().next().endsWith(" N")
            && time >= 0
            && sheet.maximum().isPresent();
    return Optional.of(sheet)
        .filter(_ -> table.width() > 1 && (translated || words.equals(Set.of("Participant N"))));
  }

  String participant(RosterTable.Row row) {
    return row.cell(PARTICIPANT).replaceFirst("\\D+", "");
  }

  /** Only the English form is read. It has no time zone. */
  Optional<LocalDateTime> timeOf(RosterTable.Row row) {
    try {
      return Optional.of(LocalDateTime.parse(row.cell(time).replaceAll("\\h+", " "), TIME));
    } catch (DateTimeParseException _) {
      return Optional.empty();
    }
  }

  /** The column of the maximum, which follows that of the grade. A scale has none. */
  Optional<Integer> maximum() {
    return table.columns("Maximum grade"::equalsIgnoreCase).stream()
        .findFirst()
        .or(() ->
            IntStream.iterate(time - 1, i -> i > NAME + 1, i -> i - 1)
                .filter(
                    i -> table.body().stream().allMatch(row -> row.cell(i).matches("\\d+[.,]\\d+")))
                .boxed()
                .findFirst());
  }
}
