package sandstore.lab.command.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.util.Arrays;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A file that others write while it is read. */
class StableFileSourceTest {
  private static final int HALF = 5_000;

  @TempDir private Path folder;
  private final byte[] bytes = new byte[2 * HALF];
  private Path file;
  private StableFileSource look;

  @BeforeEach
  void open() throws IOException {
    Arrays.fill(bytes, (byte) 'x');
    file = Files.write(folder.resolve("log"), bytes);
    look = new StableFileSource(file);
  }

  @AfterEach
  void close() throws IOException {
    look.close();
  }

  @Test
  void whatIsAppendedIsLeftOutAndSaid() throws IOException {
    try (InputStream in = look.stream()) {
      assertThat(in.readNBytes(HALF)).hasSize(HALF);
      Files.writeString(file, "more", StandardOpenOption.APPEND);
      assertThat(in.readAllBytes()).hasSize(HALF);
    }
    assertThat(look.remark()).isEqualTo("log grew while it was read; the first 9.8 KiB are stored");
    assertThat(look.stream().readAllBytes()).as("read again").isEqualTo(bytes);
  }

  @Test
  void aFileThatStaysNeedsNoRemark() throws IOException {
    assertThat(look.stream().readAllBytes()).isEqualTo(bytes);
    assertThat(look.remark()).isEmpty();
  }

  @Test
  void aFileThatShrinksIsAnError() throws IOException {
    InputStream in = look.stream();
    assertThat(in.readNBytes(HALF)).hasSize(HALF);
    Files.write(file, new byte[10]);
    assertThatThrownBy(in::readAllBytes)
        .isInstanceOf(StableFileSource.FileChangedException.class)
        .hasMessage(file + " shrank from 9.8 KiB to 10 B while it was read");
  }

  @Test
  void aFileThatChangesIsAnError() throws IOException {
    InputStream in = look.stream();
    assertThat(in.readNBytes(HALF)).hasSize(HALF);
    Files.setLastModifiedTime(file, FileTime.fromMillis(1));
    assertThatThrownBy(in::readAllBytes).hasMessage(file + " changed while it was read");
  }

  @Test
  void aFileThatIsReplacedIsReadAsItWas() throws IOException {
    InputStream in = look.stream();
    Files.delete(file);
    Files.writeString(file, "another");
    assertThat(in.readAllBytes()).isEqualTo(bytes);
    assertThat(look.remark()).isEmpty();
  }
}
