package sandstore.wire.error;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.junit.jupiter.api.Test;

class FileErrorsTest {
  @Test
  void aFullDiskAndAUsedUpQuotaAreNoSpace() {
    assertThat(FileErrors.isNoSpace(new IOException("No space left on device"))).isTrue();
    assertThat(FileErrors.isNoSpace(new IOException("Disk quota exceeded"))).isTrue();
    assertThat(FileErrors.isNoSpace(new IOException("Disc quota exceeded"))).isTrue(); // macOS
    assertThat(FileErrors.isNoSpace(new IOException("Quota exceeded"))).isTrue(); // musl
    assertThat(FileErrors.isNoSpace(new IOException("Input/output error"))).isFalse();
    assertThat(FileErrors.isNoSpace(new IOException())).isFalse();
  }

  @Test
  void theNameOfAFileIsNoReason() {
    assertThat(FileErrors.isNoSpace(new NoSuchFileException("/home/No space left"))).isFalse();
  }

  /** Whatever the language of this machine is. */
  @Test
  void theSystemsOwnErrorIsRecognised() {
    Path full = Path.of("/dev/full");
    assumeTrue(Files.exists(full), "only Linux has a device that is always full");
    try (OutputStream out = Files.newOutputStream(full, StandardOpenOption.WRITE)) {
      out.write(1);
      throw new AssertionError("a full device took a byte");
    } catch (IOException e) {
      assertThat(FileErrors.isNoSpace(e)).isTrue();
      assertThat(FileErrors.describe(e)).isEqualTo("no space left on the disk");
    }
  }

  @Test
  void whatAnotherProcessDescribedIsRecognised() {
    IOException full = new IOException("No space left on device");
    IOException quota = new IOException("Disk quota exceeded");
    assertThat(FileErrors.mentionsNoSpace("exit status 2: " + FileErrors.describe(full))).isTrue();
    assertThat(FileErrors.mentionsNoSpace("exit status 2: " + FileErrors.describe(quota))).isTrue();
    assertThat(FileErrors.mentionsNoSpace("exit status 2: the folder is another node's")).isFalse();
    assertThat(FileErrors.describe(FileErrors.at(Path.of("/home/me"), full)))
        .isEqualTo("no space left on the disk: /home/me");
  }

  @Test
  void aPersonReadsTheReasonAndTheFile() {
    assertThat(FileErrors.describe(new NoSuchFileException("/a")))
        .isEqualTo("no such local file: /a");
    assertThat(FileErrors.describe(new FileSystemException("/a", null, "Disk quota exceeded")))
        .isEqualTo("the disk quota is used up: /a");
    assertThat(FileErrors.describe(new FileSystemException("/a", null, "Is a directory")))
        .isEqualTo("/a: is a directory");
    assertThat(FileErrors.describe(new IOException())).doesNotContain("Exception");
  }
}
