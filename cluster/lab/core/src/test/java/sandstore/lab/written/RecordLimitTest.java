// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.written;

import static com.google.common.hash.HashCode.fromInt;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RecordLimitTest {
  @Test
  void aFullRecordForgetsItsOldestOutputsAndNoFileOfTheHome(@TempDir Path home) throws IOException {
    Path entries = Files.createDirectories(home.resolve(".sandstore/written"));
    WrittenFiles.inside(home).add("lessons.txt", fromInt(1));
    for (int i = 0; i < WrittenFiles.MAX_OUTPUTS; i++) {
      Files.setLastModifiedTime(
          Files.createFile(entries.resolve("old" + i)), FileTime.fromMillis(1000L * i));
    }

    WrittenFiles.outputsOf(home).add("report", fromInt(2));

    assertThat(entries.toFile().list())
        .hasSizeLessThan(WrittenFiles.MAX_OUTPUTS)
        .contains("old" + (WrittenFiles.MAX_OUTPUTS - 1))
        .doesNotContain("old0");
    assertThat(WrittenFiles.outputsOf(home).contains("report", fromInt(2))).isTrue();
    assertThat(WrittenFiles.inside(home).contains("lessons.txt", fromInt(1))).isTrue();
  }
}
