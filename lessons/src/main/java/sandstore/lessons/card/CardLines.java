// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.card.Card;
import sandstore.lab.reply.Style;
import sandstore.lessons.page.MarkdownText;

/** Lays out a card for a terminal, without its title and its notice. Pure. */
public final class CardLines {
  private CardLines() {}

  /**
   * One line of a card.
   *
   * @param styled text with the styles of {@link Style}
   * @param choice the letter of the choice that the line belongs to, or empty
   */
  public record Row(String styled, String choice) {}

  /** The lines of a card. Only a line of a code block can be wider than {@code columns}. */
  public static List<Row> of(Card card, int columns) {
    List<Row> rows = new ArrayList<>();
    card.verdict()
        .ifPresent(verdict -> {
          add(rows, sign(verdict.ruling()) + " ", verdict.headline(), "", columns);
          add(rows, Style.DIM.of("Seen:") + " ", verdict.evidence(), "", columns);
          rows.removeIf(row -> row.styled().isBlank());
        });
    add(rows, "", card.text(), "", columns);
    for (Card.Option choice : card.choices()) {
      String letter = Style.STRONG.of(Style.sanitize(choice.letter()));
      add(
          rows,
          letter + (choice.chosen() ? Style.NODE.of(">") + " " : "  "),
          choice.text(),
          choice.letter(),
          columns);
    }
    card.field()
        .ifPresent(
            field -> add(rows, Style.STRONG.of(">") + " ", field.instruction(), "", columns));
    card.checklist()
        .forEach(tick -> add(rows, sign(tick.state()) + " ", tick.label(), "", columns));
    return rows;
  }

  /** The number of lines that the card needs in a terminal of 80x24. */
  public static int height(Card card) {
    return of(card, Card.COLUMNS).size();
  }

  /** The number of lines that a Markdown text needs on such a card. */
  public static int height(String markdown) {
    return lines(markdown, Card.COLUMNS).size();
  }

  /** Whether a terminal of 80x24 has enough lines for the card. */
  public static boolean fits(Card card) {
    return height(card) <= Card.ROWS;
  }

  private static void add(
      List<Row> rows, String prefix, String markdown, String choice, int columns) {
    int indent = Style.strip(prefix).length();
    List<String> lines = lines(markdown, columns - indent);
    for (int i = 0; i < lines.size(); i++) {
      rows.add(new Row((i == 0 ? prefix : " ".repeat(indent)) + lines.get(i), choice));
    }
  }

  private static List<String> lines(String markdown, int columns) {
    return MarkdownText.lines(markdown, columns + 1); // it keeps the last column free
  }

  private static String sign(Card.Ruling ruling) {
    return switch (ruling) {
      case RIGHT -> Style.GOOD.of("✔");
      case WRONG -> Style.WARN.of("✘");
      case UNGRADED -> Style.DIM.of("·");
    };
  }

  private static String sign(Card.TickState state) {
    return switch (state) {
      case TICKED -> Style.GOOD.of("✔");
      case BROKEN -> Style.BAD.of("✘");
      case OPEN -> Style.DIM.of("·");
    };
  }
}
