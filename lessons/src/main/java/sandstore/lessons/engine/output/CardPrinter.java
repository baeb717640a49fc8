// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.output;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import java.util.stream.Stream;
import sandstore.lab.card.Card;
import sandstore.lab.reply.Style;
import sandstore.lessons.card.CardLines;
import sandstore.lessons.page.MarkdownText;
import sandstore.wire.text.English;

/**
 * Writes cards as lines for the plain prompt, scripts and MCP. A card that asks something of the
 * reader has a bar at its left.
 */
public record CardPrinter(IntSupplier columns) {
  private static final String BROWSERS =
      "with serve web, type answer to count the answers from browsers";

  /** The whole card, but not what to type next. */
  public List<String> lines(Card card) {
    return switch (card.kind()) {
      case QUESTION -> barred(Style.WARN, "what do you think?", rows(card, 2));
      case TASK -> barred(Style.GOOD, "your turn", rows(card, 2));
      case VERDICT -> {
        boolean right = card.verdict().filter(v -> v.ruling() == Card.Ruling.RIGHT).isPresent();
        yield barred(right ? Style.GOOD : Style.WARN, card.title(), rows(card, 2));
      }
      default -> rows(card, 0);
    };
  }

  /** What the reader of this card can type. */
  List<String> instructions(Card card) {
    List<String> actions = card.actions();
    List<String> lines = new ArrayList<>();
    if (card.onward().equals("next")) {
      lines.add("type next to go on");
    } else if (card.field().isPresent()) {
      if (card.presented()) {
        lines.add(card.field().get().takesNumber() ? BROWSERS : "skip goes on without a sentence");
      }
    } else if (card.kind() == Card.Kind.QUESTION) {
      String letters = English.or(card.choices().stream().map(Card.Option::letter).toList());
      lines.add((card.presented() ? "votes, as a 12 b 7, or " : "type ") + letters);
      if (card.presented()) {
        lines.add(BROWSERS);
      }
    } else if (card.kind() == Card.Kind.TASK) {
      String last = actions.contains("skip") ? "skip ends the lesson" : "task shows goal and state";
      lines.add(
          (actions.contains("solution")
                  ? "hint helps; solution shows one way; " + last
                  : "hint helps, step by step")
              + (actions.contains("show") ? "; show types the next line of the solution" : ""));
    }
    return lines.stream().map(line -> Style.DIM.of("  " + line)).toList();
  }

  /** Lines of a checklist that belong to no card. */
  List<String> ticks(List<Card.Tick> checklist) {
    Card card = Card.builder(Card.Kind.TEXT).checklist(checklist).build();
    return rows(card, 2).stream().map(row -> "  " + row).toList();
  }

  /** A Markdown text with a bar and a word above it; nothing if the text is empty. */
  public List<String> aside(Style style, String word, String markdown) {
    return markdown.isEmpty()
        ? List.of()
        : barred(style, word, MarkdownText.lines(markdown, columns.getAsInt() - 2));
  }

  private List<String> rows(Card card, int indent) {
    int width = columns.getAsInt() - indent;
    return Stream.concat(
            CardLines.of(card, width - 1).stream().map(CardLines.Row::styled),
            MarkdownText.lines(card.notice(), width).stream())
        .toList();
  }

  private static List<String> barred(Style style, String word, List<String> text) {
    return Stream.concat(
            Stream.of(style.of("┃ " + word)), text.stream().map(line -> style.of("┃") + " " + line))
        .toList();
  }
}
