package sandstore.shell.line;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.utils.ScreenTerminal;
import sandstore.lab.LabSession;

/** Types at a prompt of 80x24, and reads its screen. */
public final class PromptDriver implements AutoCloseable {

  private final ScreenTerminal.VirtualTerminal virtual;
  private final Terminal terminal;
  private final Thread thread;

  /** Opens the prompt of this lab. */
  PromptDriver(LabSession lab, Path home) throws IOException {
    this(lab, home, FullScreen.NONE);
  }

  /** The same, with something that takes the whole terminal. */
  public PromptDriver(LabSession lab, Path home, FullScreen views) throws IOException {
    this(lab, home, Optional.empty(), views);
    sees("lab >");
  }

  /** The same, with a question for a new user. */
  PromptDriver(LabSession lab, Path home, Invitation invitation) throws IOException {
    this(lab, home, Optional.of(invitation), FullScreen.NONE);
  }

  private PromptDriver(LabSession lab, Path home, Optional<Invitation> invitation, FullScreen views)
      throws IOException {
    virtual = ScreenTerminal.withTerminal("test", "xterm-256color", 80, 24);
    terminal = virtual.terminal();
    terminal.setSize(Size.of(80, 24));
    Prompt prompt =
        new Prompt(lab, terminal, new TerminalAbilities(true, true, false), home, home, views);
    invitation.ifPresent(prompt::invite);
    thread =
        new Thread(() -> {
          try {
            prompt.run(Optional.empty(), true);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          }
        });
    thread.setDaemon(true);
    thread.start();
  }

  public void types(String keys) throws IOException {
    virtual.terminal().processInputBytes(keys.getBytes(UTF_8));
  }

  /** As a terminal marks what is pasted. */
  void pastes(String text) throws IOException {
    types("\033[200~" + text + "\033[201~");
  }

  /** The terminal cuts or pads its rows and does not wrap them again, as xterm does. */
  void resizes(int columns, int rows) {
    virtual.screen().setSize(Size.of(columns, rows));
    terminal.setSize(Size.of(columns, rows));
    terminal.raise(Terminal.Signal.WINCH);
  }

  public void pressesControlC() {
    terminal.raise(Terminal.Signal.INT);
  }

  public String screen() {
    ScreenTerminal screen = virtual.screen();
    long[] cells = new long[screen.getColumns() * screen.getRows()];
    screen.dump(cells, new int[2]);
    StringBuilder text = new StringBuilder();
    for (int i = 0; i < cells.length; i++) {
      int c = ScreenTerminal.cellCodePoint(cells[i]);
      text.appendCodePoint(c == 0 ? ' ' : c);
      if ((i + 1) % screen.getColumns() == 0) {
        text.append('\n');
      }
    }
    return text.toString();
  }

  public void sees(String text) {
    await().untilAsserted(() -> assertThat(screen()).contains(text));
  }

  /** The prompt has ended. */
  void leaves() {
    await().untilAsserted(() -> assertThat(thread.isAlive()).isFalse());
  }

  /**
   * Leaves the prompt first. On a closed terminal its thread would throw, and Awaitility would pass
   * that exception to another test that waits.
   */
  @Override
  public void close() throws IOException {
    await()
        .pollInterval(Duration.ofMillis(20))
        .until(() -> {
          types("\025\177\004"); // removes one typed line, then Ctrl-D
          return !thread.isAlive();
        });
    terminal.close();
  }
}
