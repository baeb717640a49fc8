// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.card;

import java.util.ArrayList;
import java.util.List;

/**
 * A card as a flat list of texts, for the programs that read one over HTTP, gRPC and MCP.
 *
 * @param kind {@code PROSE}, {@code QUESTION}, {@code TASK}, {@code TICKED}, {@code OPEN}, {@code
 *     BROKEN}, {@code GRADED} or {@code ONWARD}
 * @param text Markdown
 */
public record CardPiece(String kind, String text) {
  /** The pieces of a card, from top to bottom. */
  public static List<CardPiece> of(Card card) {
    List<CardPiece> pieces = new ArrayList<>();
    card.picture()
        .sketch()
        .ifPresent(sketch -> pieces.add(new CardPiece("PROSE", sketch.description())));
    StringBuilder text = new StringBuilder();
    card.verdict()
        .ifPresent(verdict ->
            text.append(verdict.headline())
                .append("\n\n")
                .append(verdict.evidence())
                .append("\n\n"));
    text.append(card.text());
    card.choices()
        .forEach(choice -> text.append("\n\n**" + choice.letter() + "**  " + choice.text()));
    String kind =
        switch (card.kind()) {
          case TEXT, END -> "PROSE";
          case QUESTION -> "QUESTION";
          case TASK -> "TASK";
          case VERDICT -> "GRADED";
        };
    pieces.add(new CardPiece(kind, text.toString()));
    card.checklist().forEach(tick -> pieces.add(new CardPiece(tick.state().name(), tick.label())));
    pieces.add(new CardPiece("QUESTION", card.notice()));
    pieces.add(new CardPiece("ONWARD", onward(card)));
    return pieces.stream().filter(piece -> !piece.text().isBlank()).toList();
  }

  private static String onward(Card card) {
    if (card.earlier()) {
      return "an earlier screen; `next` goes forward, `task` returns to your place";
    }
    if (card.asks()) {
      return card.field()
              .map(Card.AnswerField::instruction)
              .orElse("type the letter of your answer")
          + ", and press Enter";
    }
    if (card.onward().isEmpty()) {
      return card.kind() == Card.Kind.TASK ? "`hint` helps, step by step" : "";
    }
    return (card.kind() == Card.Kind.TASK ? "done; `" : "`") + card.onward() + "` goes on";
  }
}
