package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.utils.ScreenTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.process.LabHome;
import sandstore.lab.process.OwnFiles;
import sandstore.shell.line.Prompt;
import sandstore.shell.line.TerminalAbilities;

/** From the prompt into a view, a command in there, and back, on a screen of 80x24. */
@Tag("slow")
class WatchTest {

  private static final String ESCAPE = "\033";

  @TempDir Path home;

  private Lab lab;
  private ScreenTerminal.VirtualTerminal virtual;
  private Terminal terminal;
  private Thread prompt;

  @BeforeEach
  void start() throws IOException {
    new OwnFiles(home).write(LabViews.PLAIN_LESSONS, new byte[0], Files::write);
    lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
    virtual = ScreenTerminal.withTerminal("test", "xterm-256color", 80, 24);
    terminal = virtual.terminal();
    terminal.setSize(Size.of(80, 24));
    Prompt shown =
        new Prompt(
            lab,
            terminal,
            new TerminalAbilities(true, true, false),
            home,
            home,
            new LabViews(lab, home));
    prompt =
        new Thread(() -> {
          try {
            shown.run(Optional.empty(), true);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    prompt.setDaemon(true);
    prompt.start();
    sees("lab >");
  }

  /**
   * Each test must end at the prompt. On a closed terminal the prompt's thread would throw, and
   * Awaitility would pass that exception to the next test that waits.
   */
  @AfterEach
  void stop() throws IOException {
    try {
      exits();
    } finally {
      lab.close();
      terminal.close();
    }
  }

  private void types(String keys) throws IOException {
    virtual.terminal().processInputBytes(keys.getBytes(UTF_8));
  }

  private String screen() {
    long[] cells = new long[virtual.screen().getColumns() * virtual.screen().getRows()];
    virtual.screen().dump(cells, new int[2]);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < cells.length; i++) {
      int c = ScreenTerminal.cellCodePoint(cells[i]);
      text.appendCodePoint(c == 0 ? ' ' : c);
      if ((i + 1) % virtual.screen().getColumns() == 0) {
        text.append('\n');
      }
    }
    return text.toString();
  }

  private void sees(String text) {
    await().untilAsserted(() -> assertThat(screen()).contains(text));
  }

  /** A failure shows the screen and where the prompt waits. */
  private void exits() throws IOException {
    types("exit\r");
    await()
        .untilAsserted(() ->
            assertThat(prompt.isAlive())
                .as(() -> screen() + Arrays.toString(prompt.getStackTrace()))
                .isFalse());
  }

  @Test
  void aViewIsEnteredAndLeftAndThePromptIsAsItWas() throws IOException {
    Attributes before = new Attributes(terminal.getAttributes());
    types("help doctor\r");
    sees("Says what is wrong with this machine");
    types("watch log\r");
    sees("No cluster is up.");
    sees("2 log");
    types("?");
    sees("any other key closes this");
    types("x");
    await().untilAsserted(() -> assertThat(screen()).doesNotContain("any other key closes this"));
    types(ESCAPE);
    sees("Says what is wrong with this machine");
    await()
        .untilAsserted(
            () -> assertThat(terminal.getAttributes().toString()).isEqualTo(before.toString()));
  }

  @Test
  void aCommandRunsInsideAndIsInTheHistoryAfterwards() throws IOException {
    types("watch overview\r");
    sees("No cluster is up.");
    types(":");
    sees("Esc closes");
    types("help doc\t\r");
    sees("Says what is wrong with this machine");
    types(ESCAPE);
    await().untilAsserted(() -> assertThat(screen()).doesNotContain("Esc closes"));
    types("q");
    sees("lab >");
    assertThat(LabHome.historyFile(home)).content().contains("help doctor");
  }

  @Test
  void aLessonIsPlayedFromTheCommandLineOfAnyView() throws IOException {
    Sums.in(home);
    types("lesson start sums.md\r");
    sees("What is one and one?");
    types("watch overview\r");
    sees("type the letter and Enter");
    sees("First of all.");
    types("a\r");
    sees("So it is.");
    sees(": next");
    types(":\t\r");
    sees("Do something.");
    types("hint\r");
    sees("Think.");
    types(ESCAPE);
    sees("q leave");
    types("q");
    sees("sums 3/4 > up raft");
    sees("Do something.");
  }

  @Test
  void enterOnACardAddsNothingToTheHistory() throws IOException {
    Sums.in(home);
    types("lesson start sums.md\r");
    sees("What is one and one?");
    types("a\r");
    sees("> next");
    types("\r");
    sees("Do something.");
    assertThat(LabHome.historyFile(home)).content().contains("sums.md").doesNotContain("next");
  }

  @Test
  void aCommandAfterEscapeReachesThePromptWithoutTheTerminalsReplies() throws IOException {
    types("watch\r");
    sees("No cluster is up.");
    types("\033he\033]11;rgb:fafa/fafa/fafa\033\\lp \033[?62;22c\033[?2026;2$ydoc");
    sees("lab > help doc");
    types("\025\033doctor \033zz");
    sees("lab > doctor zz");
    types("\025");
  }

  @Test
  void aViewFollowsTheSizeOfTheTerminal() throws IOException {
    types("watch overview\r");
    sees("No cluster is up.");
    virtual.screen().setSize(50, 12);
    terminal.setSize(Size.of(50, 12));
    terminal.raise(Terminal.Signal.WINCH);
    sees("a view needs 60x16");
    virtual.screen().setSize(100, 30);
    terminal.setSize(Size.of(100, 30));
    terminal.raise(Terminal.Signal.WINCH);
    sees("No cluster is up.");
    types("q");
    await().untilAsserted(() -> assertThat(screen()).contains("lab >"));
  }

  @Test
  void aCopiedFullStopIsDroppedFromASuggestionAndElseNamed() throws IOException {
    types("help kill.\r");
    sees("leave out the full stop");
    Sums.in(home);
    types("lesson start sums.md\r");
    sees("What is one and one?");
    types("a\r");
    sees("> next");
    types("next.\r");
    sees("Do something.");
  }

  @Test
  void aStepAfterALookIsDoneInTheView() throws IOException {
    Sums.in(home);
    Path file = home.resolve("sums.md");
    Files.writeString(
        file,
        Files.readString(file).replace("```try", "```observe view=log\nLook.\n```\n\n```try"));
    types("lesson start sums.md; a; next\r");
    sees("> watch log");
    types("kill leader\r");
    sees("do this step in the view");
    types("\t\r");
    sees("q leave");
    types(":");
    sees(": up raft");
    types("kill leader\r");
    sees("refused: no cluster is up");
    types(ESCAPE);
    sees("q leave");
    types("q");
    sees("sums 3/4 >");
  }

  @Test
  void aViewFollowsAnAnswerFromElsewhere() throws IOException {
    Sums.in(home);
    types("lesson start sums.md; watch overview\r");
    sees("q leave");
    lab.run("a", reply -> {});
    sees("So it is.");
    types("q");
    sees("> next");
  }
}
