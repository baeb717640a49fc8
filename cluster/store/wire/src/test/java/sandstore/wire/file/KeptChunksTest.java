// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KeptChunksTest {
  @Test
  void repeatedMovesLoseNoChunk(@TempDir Path home) throws IOException {
    Path chunks = home.resolve("node1/chunks");
    KeptChunks kept = new KeptChunks(home.resolve("node1"));
    Files.createDirectories(chunks.resolve("trash"));
    Files.writeString(chunks.resolve("old"), "a");
    kept.setAside();
    kept.setAside();
    assertThat(chunks).doesNotExist();

    Files.createDirectories(chunks.resolve("trash"));
    Files.writeString(chunks.resolve("new"), "b");
    kept.restore();
    kept.restore();
    assertThat(chunks.resolve("old")).hasContent("a");
    assertThat(chunks.resolve("new")).hasContent("b");
    assertThat(kept.exist()).isFalse();
  }
}
