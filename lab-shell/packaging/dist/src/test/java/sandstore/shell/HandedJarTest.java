// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;

/** The working folder and the home may come from another person, so no JVM loads code there. */
@Tag("slow")
@OnProcesses
class HandedJarTest {
  @TempDir private Path folder;

  @Test
  void theClassPathsOfTheLabAndItsNodesAreOutsideTheUsersFolders()
      throws IOException, InterruptedException {
    Path output = folder.resolve("output");
    ProcessBuilder builder =
        new ProcessBuilder(
                LoopbackNodes.sharedLab().toString(),
                "--home",
                "home",
                "-c",
                "up basic; wait false within 5m")
            .directory(folder.toFile())
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    Process lab = builder.start();
    try {
      await().untilAsserted(() -> assertThat(output).content().contains("is up"));
      List<String> classPaths =
          Stream.concat(Stream.of(lab.toHandle()), lab.descendants())
              .flatMap(process -> process.info().arguments().stream())
              .map(List::of)
              .filter(arguments -> arguments.contains("-cp"))
              .map(arguments -> arguments.get(arguments.indexOf("-cp") + 1))
              .toList();
      assertThat(classPaths).hasSize(2).allMatch(path -> path.startsWith("/dev/"));
    } finally {
      lab.destroy();
      lab.waitFor();
    }
  }
}
