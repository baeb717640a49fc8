// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Ascii;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sandstore.lab.card.CardMark;
import sandstore.lab.view.ClusterView;
import sandstore.shell.view.Selection;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.sequence.Causality;
import sandstore.shell.view.sequence.Hop;
import sandstore.shell.view.sequence.LineStates;
import sandstore.shell.view.sequence.Sequence;
import sandstore.shell.view.sequence.SequenceMarks;
import sandstore.shell.view.sequence.SequenceRow;

/**
 * The terminal and the page find the same causes, effects and marked rows: those that {@code
 * sequence.txt} lists.
 */
final class SequenceRulesTest {
  private static final long UNKNOWN = Long.MIN_VALUE;

  private record TableRow(
      String name, List<String> words, String file, long entry, List<Hop> hops) {
    static TableRow parse(List<String> cells) {
      List<String> subject = split(" ", cells.get(3).isEmpty() ? "- 0" : cells.get(3));
      return new TableRow(
          cells.get(1),
          split(" ", cells.get(2)),
          subject.get(0),
          Long.parseLong(subject.get(1)),
          split(",", cells.get(4)).stream().map(hop -> hop(cells.get(1), hop)).toList());
    }

    private static Hop hop(String row, String text) {
      List<String> parts = Splitter.onPattern("[> ]|\\.\\.").splitToList(text);
      long left = parts.get(2).isEmpty() ? UNKNOWN : Long.parseLong(parts.get(2));
      long came = parts.get(3).isEmpty() ? UNKNOWN : Long.parseLong(parts.get(3));
      Hop.Fate fate = came == UNKNOWN ? Hop.Fate.OPEN : Hop.Fate.ARRIVED;
      return new Hop(
          new Selection.OfHeld(row),
          parts.get(0),
          parts.get(1),
          "",
          Ink.PLAIN,
          fate,
          left,
          came,
          "");
    }

    /** The last use of each file began at the time 1. */
    SequenceRow forTerminal() {
      return new SequenceRow(
          SequenceRow.Kind.valueOf(Ascii.toUpperCase(words.get(0))),
          name,
          SequenceRow.Weight.valueOf(Ascii.toUpperCase(words.get(1))),
          new SequenceRow.Subject(file, entry),
          words.contains("current") ? 1 : 0,
          hops,
          1);
    }

    Map<String, Object> forPage() {
      return Map.of(
          "label", name,
          "kind", words.get(0),
          "weight", words.get(1),
          "current", words.contains("current"),
          "standby", words.contains("standby"),
          "file", file,
          "entry", entry,
          "hops", hops.stream().map(this::forPage).toList());
    }

    private Map<String, Object> forPage(Hop hop) {
      Map<String, Object> fields =
          new HashMap<>(
              Map.of("from", hop.from(), "to", hop.to(), "left", hop.left(), "came", hop.came()));
      fields.put("held", words.contains("held") ? name : "");
      fields.values().removeIf(value -> value.equals(UNKNOWN));
      return fields;
    }
  }

  private final List<TableRow> rows = new ArrayList<>();
  private final List<List<String>> cases = new ArrayList<>();

  SequenceRulesTest() throws IOException {
    for (String line : Files.readAllLines(NodeScript.FOLDER.resolve("sequence.txt"))) {
      List<String> cells = Splitter.on('|').trimResults().splitToList(line);
      if (line.startsWith("row")) {
        rows.add(TableRow.parse(cells));
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        cases.add(cells);
      }
    }
  }

  private static List<String> split(String separator, String text) {
    return Splitter.on(separator).trimResults().omitEmptyStrings().splitToList(text);
  }

  private static boolean selects(List<String> cells) {
    return cells.get(0).equals("select");
  }

  private List<String> expected() {
    assertThat(cases).isNotEmpty();
    return cases.stream()
        .map(cells -> (selects(cells) ? cells.get(2) + "|" : "") + cells.get(3))
        .toList();
  }

  private List<SequenceRow> rowsWith(Predicate<List<String>> words) {
    return rows.stream().filter(row -> words.test(row.words)).map(TableRow::forTerminal).toList();
  }

  @Test
  void theTerminal() {
    Sequence sequence =
        new Sequence(
            rowsWith(words -> !words.contains("held") && !words.contains("standby")),
            rowsWith(words -> words.contains("held")),
            rowsWith(words -> words.contains("standby")),
            new LineStates(Map.of()),
            Map.of("/a", 1L, "/b", 1L),
            UNKNOWN,
            Long.MIN_VALUE,
            ClusterView.EMPTY.clock());
    assertThat(
            cases.stream()
                .map(cells ->
                    selects(cells)
                        ? related(sequence.rows(), cells.get(1))
                        : marked(sequence, cells)))
        .containsExactlyElementsOf(expected());
  }

  private static String related(List<SequenceRow> all, String name) {
    Causality causality =
        new Causality(
            all, all.stream().filter(row -> row.label().equals(name)).findFirst().orElseThrow());
    return Stream.of(Causality.Relation.CAUSE, Causality.Relation.EFFECT)
        .map(relation -> labels(all.stream().filter(row -> causality.of(row) == relation).toList()))
        .collect(joining("|"));
  }

  private static String marked(Sequence sequence, List<String> cells) {
    CardMark mark = CardMark.parse(cells.get(1)).orElseThrow();
    return labels(
        mark instanceof CardMark.OfMessage link
            ? SequenceMarks.of(sequence, link, !cells.get(2).isEmpty())
            : SequenceMarks.of(sequence, (CardMark.OfFile) mark));
  }

  private static String labels(List<SequenceRow> some) {
    return some.stream().map(SequenceRow::label).collect(joining(", "));
  }

  @Test
  void thePage() throws IOException, InterruptedException {
    var input =
        Map.of(
            "rows", rows.stream().map(TableRow::forPage).toList(),
            "cases", cases.stream().map(SequenceRulesTest::forPage).toList());
    assertThat(NodeScript.run("sequence.mjs", input, "causality.js", "marks.js"))
        .containsExactlyElementsOf(expected());
  }

  private static Map<String, Object> forPage(List<String> cells) {
    return selects(cells)
        ? Map.of("selected", cells.get(1))
        : Map.of(
            "mark",
            CardFields.mark(CardMark.parse(cells.get(1)).orElseThrow()),
            "onlyHeld",
            !cells.get(2).isEmpty());
  }
}
