package sandstore.shell.view.draw;

import static org.assertj.core.api.Assertions.assertThat;

import com.googlecode.lanterna.TerminalSize;
import com.googlecode.lanterna.screen.TerminalScreen;
import com.googlecode.lanterna.terminal.virtual.DefaultVirtualTerminal;
import org.junit.jupiter.api.Test;

class CanvasTest {
  private static final String E_WITH_MARK = "e\u0301";

  private static String row(String text, int room) {
    Canvas canvas = new Canvas(12, 1);
    canvas.fitted(0, 0, text, room, Ink.PLAIN);
    canvas.put(10, 0, '|', Ink.FRAME);
    return canvas.lines().get(0);
  }

  @Test
  void columnsStayAlignedAfterWideCharactersAndMarks() {
    assertThat(row("abc", 10)).isEqualTo("abc       |");
    assertThat(row("\u65e5\u672c.txt", 10)).isEqualTo("\u65e5\u672c.txt  |");
    assertThat(row("\ud83d\ude00a", 10)).isEqualTo("\ud83d\ude00a       |");
    assertThat(row("caf" + E_WITH_MARK, 10)).isEqualTo("caf" + E_WITH_MARK + "      |");
    assertThat(row("\u65e5\u672c\u8a9e", 4)).isEqualTo("\u65e5…       |");
    assertThat(row("a\u0007\u0301b", 10)).isEqualTo("a·b       |");
  }

  @Test
  void halfOfAWideCharacterDoesNotStay() {
    Canvas canvas = new Canvas(4, 1);
    canvas.text(0, 0, "\u65e5\u672c", Ink.PLAIN);
    canvas.put(1, 0, 'x', Ink.PLAIN);
    canvas.put(2, 0, 'y', Ink.PLAIN);
    assertThat(canvas.lines()).containsExactly(" xy");
    canvas.text(3, 0, "\u65e5", Ink.PLAIN);
    assertThat(canvas.lines()).containsExactly(" xy");
  }

  @Test
  void aTerminalHasTheSameColumns() throws Exception {
    DefaultVirtualTerminal terminal = new DefaultVirtualTerminal(new TerminalSize(12, 1));
    try (TerminalScreen screen = new TerminalScreen(terminal)) {
      screen.startScreen();
      ScreenPainter painter = new ScreenPainter(screen);
      for (String text : new String[] {"abcdef", "\u65e5\u672c", "x\u65e5y", "caf" + E_WITH_MARK}) {
        Canvas canvas = new Canvas(12, 1);
        canvas.text(0, 0, text, Ink.PLAIN);
        canvas.put(10, 0, '|', Ink.FRAME);
        painter.paint(canvas, Theme.MONO, null, false);
        assertThat(terminal.getCharacter(10, 0).getCharacterString()).isEqualTo("|");
        assertThat(screen.getFrontCharacter(10, 0).getCharacterString()).isEqualTo("|");
      }
    }
  }

  @Test
  void textOverOtherTextIsReportedUnlessItWasCleared() {
    Canvas canvas = new Canvas(10, 2);
    canvas.text(0, 0, "one", Ink.PLAIN);
    canvas.text(0, 1, "two", Ink.PLAIN);
    canvas.rows(1, 1).fill(' ', Ink.PLAIN);
    canvas.text(0, 1, "cleared", Ink.PLAIN);
    canvas.part(2, 0, 8, 1).text(0, 0, "over", Ink.PLAIN);
    assertThat(canvas.overprints()).containsExactly("over");
  }
}
