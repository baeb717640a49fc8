// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import sandstore.lab.InterfaceText;
import sandstore.lab.attach.ConfinedSession;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPiece;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;

/**
 * The tool {@code lesson}: what the learner sees now. It reads the card, and never the lesson's
 * file.
 */
final class LessonScreen implements McpTool {
  /** No hints and no verdicts. A new kind stays hidden until it is listed here. */
  private static final Set<String> SHOWN =
      Set.of("PROSE", "QUESTION", "TASK", "TICKED", "OPEN", "BROKEN");

  @Override
  public String name() {
    return "lesson";
  }

  @Override
  public String description() {
    return "Shows the learner's screen of the lesson, without hints, answers and solutions.";
  }

  @Override
  public boolean readOnly() {
    return true;
  }

  @Override
  public List<ToolParameter> parameters() {
    return List.of();
  }

  @Override
  public Function<ConfinedSession, ToolAnswer> prepare(Map<String, Object> arguments) {
    return session ->
        ToolAnswer.of(CommandResult.OK, false, fields(session.card()), session.lastEvent());
  }

  private static Map<String, Object> fields(Card card) {
    if (card.isEmpty()) {
      return Map.of("active", false);
    }
    Set<String> shown = card.earlier() ? Set.of("ONWARD") : SHOWN;
    List<CardPiece> pieces =
        CardPiece.of(card).stream().filter(piece -> shown.contains(piece.kind())).toList();
    var parts =
        pieces.stream()
            .map(p ->
                Map.of(
                    "kind",
                    p.kind().toLowerCase(Locale.ROOT),
                    "text",
                    Style.strip(InterfaceText.forTerminal(p.text()))))
            .toList();
    return Map.of(
        "active", true, "position", card.position(), "title", card.title(), "parts", parts);
  }
}
