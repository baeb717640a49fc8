// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import com.google.common.base.Ascii;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.eventtext.PartSentences;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.wire.part.PartKind;
import sandstore.wire.text.English;

/** The reply of {@code part list}. */
final class PartList {
  /** Each part of the store, and what decides it. */
  @ResultKind("parts")
  record Listed(List<Row> parts) {}

  /**
   * One part.
   *
   * @param program the file or the example; absent for the built-in rule
   * @param decisions since the program was last loaded
   * @param failure why the built-in rule decides in its place; empty while it works
   * @param question the last one, as the program got it; likewise its {@code answer}
   * @param printed its standard error during that question
   */
  record Row(
      String part,
      List<String> examples,
      @Nullable String program,
      long decisions,
      List<String> failure,
      String question,
      String answer,
      List<String> printed) {}

  private static final int NAME_WIDTH = 16;
  private static final int MAX_SHOWN_LENGTH = 400;

  private PartList() {}

  static void reply(CommandContext context) {
    List<Row> rows =
        Stream.of(PartKind.values())
            .map(kind ->
                row(
                    kind,
                    context.lab().cluster().flatMap(cluster -> PartHost.of(cluster).get(kind))))
            .toList();
    List<String> text = new ArrayList<>();
    for (Row row : rows) {
      PartKind kind = PartKind.named(row.part()).orElseThrow();
      text.add(
          Style.STRONG.of(TextTable.pad(kind.word(), NAME_WIDTH))
              + PartExercise.of(kind).decides());
      lines(row).forEach(line -> text.add(" ".repeat(NAME_WIDTH) + line));
    }
    text.add(Style.DIM.of("part new placement writes your own; part use ring tries an example"));
    context.result(new Listed(rows), text);
  }

  private static Row row(PartKind kind, Optional<RunningPart> part) {
    RunningPart.Exchange last =
        part.map(RunningPart::last).orElse(new RunningPart.Exchange("", "", List.of()));
    return new Row(
        kind.word(),
        PartExample.of(kind).stream().map(PartExample::word).toList(),
        part.map(running -> running.source().name()).orElse(null),
        part.map(RunningPart::decisions).orElse(0L),
        part.flatMap(RunningPart::failure).map(PartSentences::causes).orElse(List.of()),
        shown(last.question()),
        shown(last.answer()),
        last.printed());
  }

  private static String shown(String line) {
    return Style.sanitize(Ascii.truncate(line, MAX_SHOWN_LENGTH, "…"));
  }

  private static List<String> lines(Row row) {
    if (row.program() == null) {
      return List.of(
          Style.DIM.of("the built-in rule; examples: " + String.join(", ", row.examples())));
    }
    List<String> lines = new ArrayList<>();
    lines.add(
        row.failure().isEmpty()
            ? Style.GOOD.of(row.program())
                + " has made "
                + English.count(row.decisions(), "decision")
            : Style.BAD.of(row.program() + " has failed")
                + ", so the built-in rule decides: "
                + row.failure().get(0));
    lines.add(
        Style.DIM.of(
            (row.decisions() == 0 && row.failure().isEmpty()
                    ? "test question: "
                    : "last question: ")
                + row.question()));
    if (!row.answer().isEmpty()) {
      lines.add(Style.DIM.of("its answer:    " + row.answer()));
    }
    lines.addAll(row.printed());
    return List.copyOf(lines);
  }
}
