package sandstore.shell.line;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jline.reader.LineReader;
import org.jline.reader.Reference;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.utils.ScreenTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Lab;
import sandstore.lab.LabSession;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.Reply;
import sandstore.shell.LoggedErrors;

/** Whatever fails around the prompt, a line can be typed and run after it. */
class FailuresTest {
  @TempDir Path home;
  @RegisterExtension final LoggedErrors errors = new LoggedErrors();

  private final Set<String> broken = ConcurrentHashMap.newKeySet();
  private Lab lab;

  @BeforeEach
  void open() {
    lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
  }

  @AfterEach
  void close() {
    lab.close();
  }

  /** The lab, but for methods that are broken. */
  private LabSession labSession() {
    return (LabSession)
        Proxy.newProxyInstance(
            LabSession.class.getClassLoader(),
            new Class<?>[] {LabSession.class},
            (proxy, method, arguments) -> {
              if (broken.contains(method.getName())) {
                throw new IllegalStateException(method.getName());
              }
              try {
                return method.invoke(lab, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  private static void runsALine(PromptDriver person) throws IOException {
    person.types("help doctor\r");
    person.sees("Says what is wrong with this machine");
  }

  @Test
  void whatTheLabCannotSayIsLeftOut() throws IOException {
    try (PromptDriver person = new PromptDriver(labSession(), home)) {
      broken.addAll(List.of("view", "commands", "sheet", "spec", "where"));
      person.types("he\t");
      person.sees("completion failed; the lab continues without it");
      person.types("\025");
      runsALine(person);
      person.sees("the status line failed");
      errors.expect("completion failed");
      errors.expect("the status line failed");
      broken.clear();
      person.types("exit\r");
      person.leaves();
    }
  }

  @Test
  void ofADamagedHistoryTheGoodLinesAreKept() throws IOException {
    Path history = LabHome.historyFile(home);
    Files.write(history, "help doctor\nput caf\u00e9\nls\n".getBytes(ISO_8859_1));
    Files.setPosixFilePermissions(history, PosixFilePermissions.fromString("rw-------"));
    try (PromptDriver person = new PromptDriver(lab, home)) {
      person.types("\033[A\033[A\r");
      person.sees("Says what is wrong with this machine");
    }
    assertThat(history).content().isEqualTo("help doctor\nls\nhelp doctor\n");
  }

  @Test
  void withoutAHistoryFileThereIsAPrompt() throws IOException {
    Files.createDirectory(LabHome.historyFile(home));
    try (PromptDriver person = new PromptDriver(lab, home)) {
      runsALine(person);
      errors.expect("the history of typed lines");
    }
  }

  @Test
  void aViewThatFailsGivesThePromptBack() throws IOException {
    FullScreen failing =
        new FullScreen() {
          @Override
          public boolean wants(Reply.Result result) {
            return result.kind().equals("help");
          }

          @Override
          public void show(Reply.Result result, Host host) {
            throw new IllegalStateException("cannot be drawn");
          }
        };
    try (PromptDriver person = new PromptDriver(lab, home, failing)) {
      person.types("help\r");
      person.sees("the view failed and was closed");
      errors.expect("the view");
      person.types("hlep\r");
      person.sees("there is no command hlep");
    }
  }

  @Test
  void anEditorThatKeepsFailingIsTurnedOff() throws IOException {
    ScreenTerminal.VirtualTerminal virtual =
        ScreenTerminal.withTerminal("test", "xterm-256color", 80, 24);
    try (Terminal terminal = virtual.terminal()) {
      terminal.setSize(Size.of(80, 24));
      LabReader reader = new LabReader(terminal, false);
      reader
          .getWidgets()
          .put(
              "broken",
              () -> {
                throw new IllegalStateException("a widget");
              });
      reader.getKeyMaps().get(LineReader.MAIN).bind(new Reference("broken"), "x");
      TerminalOutput output = new TerminalOutput(terminal, reader, true, true);
      TypedLines lines = new TypedLines(reader, output, () -> {});
      virtual.terminal().processInputBytes("xxxhelp\n".getBytes(ISO_8859_1));

      for (int i = 0; i < 3; i++) {
        assertThat(lines.next(() -> "> ")).isEqualTo(Optional.of(""));
      }
      assertThat(lines.next(() -> "> ")).isEqualTo(Optional.of("help"));
      errors.expect("the line editor");
    }
  }
}
