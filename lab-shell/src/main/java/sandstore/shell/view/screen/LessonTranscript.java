// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.screen;

import com.google.common.primitives.Ints;
import java.util.ArrayList;
import java.util.List;
import sandstore.lab.SidePanel;
import sandstore.lab.eventtext.EventSentence;
import sandstore.lab.reply.Style;
import sandstore.shell.reply.WrappedLines;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.StyledText;

/**
 * The text of a lesson and the replies of its commands, as the plain prompt prints them. A long
 * text waits at its first unread line.
 */
public final class LessonTranscript {
  private static final int MAX_LINES = 2_000;

  private final List<String> lines = new ArrayList<>();

  /** The first line that must stay in sight. */
  private int anchor;

  /** The last drawing showed the lines from {@code top} up to, but not including, {@code end}. */
  private int top;

  private int end;
  private int columns;
  private boolean waitsForReader;

  /** Begins without text, for a terminal of this width. */
  public LessonTranscript(int columns) {
    this.columns = columns;
  }

  /** Adds lines, which may have styles. */
  public void add(List<String> text) {
    List<String> shown =
        text.stream().filter(line -> !Style.strip(line).startsWith(SidePanel.PROMPT_ONLY)).toList();
    lines.addAll(WrappedLines.lines(shown, columns));
    int excess = Math.max(0, lines.size() - MAX_LINES);
    lines.subList(0, excess).clear();
    anchor = Math.max(0, anchor - excess);
  }

  /** Adds a command of the learner, who has read all that came before. */
  public void begin(String command) {
    anchor = lines.size();
    add(List.of(Style.STRONG.of("› " + Style.sanitize(command))));
  }

  /** Scrolls down by so many lines; a negative number scrolls up. */
  public void scroll(int down) {
    anchor = Ints.constrainToRange(top + down, 0, lines.size());
  }

  /** Whether the last drawing asked for Enter. */
  public boolean waitsForReader() {
    return waitsForReader;
  }

  /** Scrolls one page down (1) or up (-1). One line stays in sight. */
  public void turnPage(int direction) {
    scroll(direction * Math.max(1, end - top - 1));
  }

  /** Draws a heading with the checks, and the text below it. */
  public void draw(Canvas canvas, SidePanel panel, boolean typing) {
    if (canvas.width() < columns && canvas.width() >= Frame.LEAST_WIDTH) {
      narrow(canvas.width());
    }
    columns = Math.max(Frame.LEAST_WIDTH, canvas.width());
    heading(canvas.rows(0, 1), panel, typing);
    int room = canvas.height() - 1;
    top = Math.max(0, Math.min(anchor, lines.size() - room));
    end = top + room < lines.size() ? top + room - 1 : lines.size();
    for (int i = top; i < end; i++) {
      StyledText.draw(canvas, 0, 1 + i - top, lines.get(i), Ink.PLAIN);
    }
    waitsForReader = end < lines.size();
    if (waitsForReader) {
      canvas.text(
          0,
          room,
          " ▼ " + EventSentence.count(lines.size() - end, "more line") + ": press Enter ",
          Ink.CURSOR);
      canvas.rows(room, 1).onClick(KeyPress.of(']'));
    }
  }

  private void narrow(int width) {
    anchor = WrappedLines.lines(lines.subList(0, anchor), width).size();
    List<String> wrapped = WrappedLines.lines(lines, width);
    lines.clear();
    lines.addAll(wrapped);
  }

  private static void heading(Canvas bar, SidePanel panel, boolean typing) {
    bar.row(0, ' ', Ink.BAR);
    String plain = "F2 plain prompt ";
    String keys = (typing ? "PgUp text  Esc picture  " : "") + plain;
    bar.textTo(bar.width(), 0, keys, Ink.BAR);
    bar.part(bar.width() - plain.length(), 0, plain.length(), 1)
        .onClick(KeyPress.of(KeyPress.Key.PLAIN_PROMPT));
    int x = bar.text(1, 0, panel.position(), Ink.BAR_STRONG) + 2;
    String goal =
        panel.pieces().stream()
            .filter(piece -> piece.kind() == SidePanel.Kind.OPEN)
            .findFirst()
            .map(piece -> "□ " + piece.text())
            .orElse(
                panel.focus() == SidePanel.Focus.NONE ? "" : "watch the " + panel.focus().word());
    bar.fitted(x, 0, goal, bar.width() - keys.length() - x - 2, Ink.BAR_WARN);
  }
}
