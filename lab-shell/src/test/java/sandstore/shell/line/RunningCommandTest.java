package sandstore.shell.line;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jline.terminal.Terminal;
import org.jline.utils.ScreenTerminal;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.consent.ConsentDialog;
import sandstore.lab.reply.CommandResult;

class RunningCommandTest {
  @TempDir private Path home;
  private Lab lab;
  private Terminal terminal;
  private RunningCommand running;

  @BeforeEach
  void pressControlCWhileNoLineIsReadAndNoneRuns() throws IOException {
    lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
    terminal = ScreenTerminal.withTerminal("test", "xterm-256color", 80, 24).terminal();
    running = new RunningCommand(lab, terminal);
    running.handleInterrupts();
    terminal.raise(Terminal.Signal.INT);
  }

  @AfterEach
  void close() throws IOException {
    lab.close();
    terminal.close();
  }

  private CommandResult run(String line) throws InterruptedException {
    return running.run(line, reply -> {}, ConsentDialog.Fixed.UNAVAILABLE, () -> {});
  }

  @Test
  void itIsForTheCommandWhoseLineWasRead() throws Exception {
    assertThat(run("sample 20MiB").message()).isEqualTo("stopped by Ctrl-C");
    assertThat(home.resolve("sample.bin")).doesNotExist();
    assertThat(run("sample 1KiB")).isEqualTo(CommandResult.OK);
  }

  @Test
  void itIsForgottenOnceALineIsTyped() throws Exception {
    running.clearInterrupts();

    assertThat(run("sample 1KiB")).isEqualTo(CommandResult.OK);
  }
}
