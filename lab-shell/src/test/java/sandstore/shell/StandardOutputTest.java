package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import org.junit.jupiter.api.Test;

/** A result that cannot be written is a failure; a closed pipe prints no error. */
class StandardOutputTest {
  private final ByteArrayOutputStream said = new ByteArrayOutputStream();
  private final PrintStream err = new PrintStream(said, true, UTF_8);

  private static StandardOutput failing(String why, boolean pipe) {
    return new StandardOutput(
        new OutputStream() {
          @Override
          public void write(int b) throws IOException {
            throw new IOException(why);
          }
        },
        () -> pipe);
  }

  @Test
  void whatIsWrittenChangesNothing() {
    ByteArrayOutputStream to = new ByteArrayOutputStream();
    StandardOutput out = new StandardOutput(to, () -> true);
    out.beginCommand(false);
    out.stream().print("result");
    out.endCommand();

    assertThat(out.status(3, err)).isEqualTo(3);
    assertThat(to.toString(UTF_8)).isEqualTo("result");
    assertThat(said.toString(UTF_8)).isEmpty();
  }

  @Test
  void aFullDiskStopsTheScriptAndIsAFailure() {
    StandardOutput out = failing("No space left on device", false);
    out.beginCommand(false);
    out.stream().println("result");
    out.stream().flush();

    assertThat(Thread.currentThread().isInterrupted()).isTrue();
    assertThatThrownBy(out::endCommand).isInstanceOf(StandardOutput.OutputLostException.class);
    assertThat(Thread.currentThread().isInterrupted()).isFalse();
    assertThat(out.status(0, err)).isEqualTo(1);
    assertThat(out.status(3, err)).isEqualTo(3);
    assertThat(said.toString(UTF_8)).contains("no space left on the disk");
  }

  @Test
  void withKeepGoingTheScriptGoesOnWithAFullDisk() {
    StandardOutput out = failing("No space left on device", false);
    out.beginCommand(true);
    out.stream().println("result");
    out.stream().flush();
    out.endCommand();

    assertThat(Thread.currentThread().isInterrupted()).isFalse();
    assertThat(out.status(0, err)).isEqualTo(1);
  }

  @Test
  void aClosedPipeEndsQuietly() {
    StandardOutput out = failing("in whatever language", true);
    out.beginCommand(true);
    out.stream().println("result");
    out.stream().flush();

    assertThatThrownBy(out::endCommand).isInstanceOf(StandardOutput.OutputLostException.class);
    assertThat(out.status(0, err)).isEqualTo(141);
    assertThat(said.toString(UTF_8)).isEmpty();
  }
}
