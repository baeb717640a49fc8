// SPDX-License-Identifier: Apache-2.0
package sandstore.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.reply.CommandResult;

final class ClusterLifecycleTest {
  @TempDir Path home;

  @Test
  void statusSucceedsAndNamesADamagedClusterFile() throws IOException {
    try (Lab lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home))) {
      Files.writeString(lab.lifecycle().home().clusterFile(), "junk");

      assertThat(lab.run("status", reply -> {})).isEqualTo(CommandResult.OK);
      assertThat(lab.lifecycle().howToStart()).contains("cluster.properties is damaged");
    }
  }
}
