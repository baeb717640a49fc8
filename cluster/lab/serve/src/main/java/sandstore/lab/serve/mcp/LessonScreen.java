// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve.mcp;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import sandstore.lab.InterfaceText;
import sandstore.lab.SidePanel;
import sandstore.lab.SidePanel.Kind;
import sandstore.lab.SidePanel.Piece;
import sandstore.lab.attach.ConfinedSession;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;

/**
 * The tool {@code lesson}: the screen up to the learner's place. It reads the side panel, and never
 * the lesson's file.
 */
final class LessonScreen implements McpTool {
  /** No hints and no verdicts. A new kind stays hidden until it is listed here. */
  private static final Set<Kind> SHOWN =
      Set.of(
          Kind.PROSE,
          Kind.TYPED,
          Kind.LOOK,
          Kind.QUESTION,
          Kind.TASK,
          Kind.TICKED,
          Kind.OPEN,
          Kind.BROKEN);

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
        ToolAnswer.of(CommandResult.OK, false, fields(session.sidePanel()), session.lastEvent());
  }

  private static Map<String, Object> fields(SidePanel panel) {
    if (panel.isEmpty()) {
      return Map.of("active", false);
    }
    Set<Kind> shown = panel.earlier() ? Set.of(Kind.ONWARD) : SHOWN;
    List<Piece> pieces =
        panel.pieces().stream().filter(piece -> shown.contains(piece.kind())).toList();
    var parts =
        pieces.stream()
            .map(
                p ->
                    Map.of(
                        "kind",
                        p.kind().name().toLowerCase(Locale.ROOT),
                        "text",
                        Style.strip(InterfaceText.forTerminal(p.text()))))
            .toList();
    return Map.of(
        "active", true, "position", panel.position(), "title", panel.title(), "parts", parts);
  }
}
