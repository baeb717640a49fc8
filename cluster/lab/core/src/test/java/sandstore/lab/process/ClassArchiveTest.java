// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ClassArchiveTest {
  @Test
  void aNodeUsesTheArchiveAsSoonAsItExists(@TempDir Path folder) throws IOException {
    Path archive = folder.resolve("nodes.aot");
    List<String> flags = NodeFlags.of("lab.jar", archive.toString());
    assertThat(ClassArchive.omitIfMissing(flags))
        .hasSize(flags.size() - 1)
        .noneMatch(flag -> flag.contains("nodes.aot"));

    Files.createFile(archive);
    assertThat(ClassArchive.omitIfMissing(flags)).isEqualTo(flags);
  }
}
