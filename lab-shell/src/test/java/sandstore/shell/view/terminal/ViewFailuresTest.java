package sandstore.shell.view.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jline.reader.LineReader;
import org.jline.reader.Reference;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.utils.ScreenTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.shell.LoggedErrors;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.draw.Theme;

/** A view, or its command line, that fails can be used after that. */
class ViewFailuresTest {
  private static final Duration BOUND = Duration.ofSeconds(60);

  @TempDir Path home;
  @RegisterExtension final LoggedErrors errors = new LoggedErrors();

  private Lab lab;

  @BeforeEach
  void open() {
    lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
  }

  @AfterEach
  void close() {
    lab.close();
  }

  /** A line editor in which the key x fails. */
  private static LineReader broken(Terminal terminal) {
    try {
      LineReaderImpl reader = new LineReaderImpl(terminal);
      reader
          .getWidgets()
          .put(
              "broken",
              () -> {
                throw new IllegalStateException("a widget");
              });
      reader.getKeyMaps().get(LineReader.MAIN).bind(new Reference("broken"), "x");
      return reader;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void theCommandLineCanBeUsedAfterItFailed() {
    try (CommandBar bar =
        new CommandBar(lab, "xterm-256color", ViewFailuresTest::broken, line -> {})) {
      bar.open();
      bar.editor().type("x");
      says(bar, "the command line failed; the line was not run");
      errors.expect("the command line of a view");
      bar.editor().type("help doctor\r");
      says(bar, "Says what is wrong with this machine");
    }
  }

  private static void says(CommandBar bar, String text) {
    await()
        .atMost(BOUND)
        .untilAsserted(() -> {
          bar.receive();
          assertThat(String.join("\n", bar.draw(80, 24).lines())).contains(text);
        });
  }

  @Test
  void aViewThatCannotBeDrawnSaysSoAndTheOthersCanBeChosen() throws Exception {
    ScreenTerminal.VirtualTerminal virtual =
        ScreenTerminal.withTerminal("test", "xterm-256color", 80, 24);
    try (Terminal terminal = virtual.terminal()) {
      terminal.setSize(Size.of(80, 24));
      ViewOptions options = ViewOptions.of("none", Theme.DARK);
      CommandBar bar = new CommandBar(lab, "xterm-256color", ViewFailuresTest::broken, line -> {});
      Thread watching =
          new Thread(
              new Watch(terminal, MomentSource.of(lab), Optional.of(bar), options, false)::run);
      watching.setDaemon(true);
      watching.start();
      shows(virtual.screen(), "none cannot be drawn");
      errors.expect("the view none");
      virtual.terminal().processInputBytes("1".getBytes(UTF_8));
      shows(virtual.screen(), "No cluster is up.");
      virtual.terminal().processInputBytes("q".getBytes(UTF_8));
      await().atMost(BOUND).untilAsserted(() -> assertThat(watching.isAlive()).isFalse());
    }
  }

  private static void shows(ScreenTerminal screen, String text) {
    await()
        .atMost(BOUND)
        .untilAsserted(() -> {
          long[] cells = new long[80 * 24];
          screen.dump(cells, new int[2]);
          StringBuilder all = new StringBuilder();
          for (long cell : cells) {
            all.appendCodePoint(Math.max(' ', ScreenTerminal.cellCodePoint(cell)));
          }
          assertThat(all.toString()).contains(text);
        });
  }

  @Test
  void aLongReplyIsWrappedSoThatItsOutcomeIsSeen() {
    try (CommandBar bar = new CommandBar(lab, "xterm", ViewFailuresTest::broken, line -> {})) {
      bar.output().add("word ".repeat(15) + "(it may have happened)");
      says(bar, "may have happened)");
    }
  }
}
