// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.advice;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class OwedFilesTest {
  @ParameterizedTest
  @CsvSource({"overwritten, false", "unknown, false", "acknowledged, true", "failed, false"})
  void anOlderUnknownWriteMustNotReplaceAnAcknowledgedOne(
      String content, boolean accepted, @TempDir Path copy) throws IOException {
    OwedFiles owed = new OwedFiles();
    owed.wrote("/file", "overwritten", 0);
    owed.wrote("/file", "unknown", 3);
    owed.wrote("/file", "acknowledged", 0);
    owed.wrote("/file", "failed", 1);
    Files.writeString(copy.resolve("file"), content);

    assertThat(catchThrowable(() -> owed.verify(copy)) == null).isEqualTo(accepted);
  }
}
