// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The jar that users run, started by the real launcher, with real nodes. */
class SmokeTest {
  @TempDir private static Path scratch;
  private static Path folder;

  @BeforeAll
  static void makeTheJar() throws IOException, InterruptedException {
    folder = scratch.resolve("my lab");
    LoopbackNodes.packageLab(folder);
  }

  @Test
  void aFileOutlivesItsLeader() throws IOException, InterruptedException {
    Files.writeString(folder.resolve("page"), "a line\n".repeat(1000));

    String output =
        lab(Map.of(), "up raft; put page; kill leader; get /page copy; watch --once overview");

    assertThat(folder.resolve("copy")).hasSameBinaryContentAs(folder.resolve("page"));
    assertThat(output).contains("is killed", "1 dead", "Network");
  }

  @Test
  @Tag("prove")
  void aLessonGoesAsItSays() throws IOException, InterruptedException {
    assertThat(lab(Map.of(), "lesson test first-hour --solutions")).contains("first-hour");
  }

  @Test
  @Tag("slow")
  void javaOptionsAndAnUnusableTemporaryFolderStopNothing()
      throws IOException, InterruptedException {
    Map<String, String> environment =
        Map.of("_JAVA_OPTIONS", "-Xms1g -XX:+UseParallelGC -Djava.io.tmpdir=lab.jar");

    String output =
        lab(environment, "up basic; sample 1MiB text --kind text; put text --compress; doctor");

    assertThat(output)
        .contains("nodes ignore -Xms1g", "no library loads from the temporary folder");
  }

  @Test
  void theJarKeepsTheLicenceAndTheNoticeOfEachLibrary() throws IOException {
    try (JarFile jar = new JarFile(folder.resolve("lab.jar").toFile())) {
      assertThat(jar.stream().map(ZipEntry::getName).filter(name -> name.startsWith("META-INF/")))
          .anyMatch(name -> name.matches("META-INF/licenses/jackson-core-.*/NOTICE"))
          .anyMatch(name -> name.matches("META-INF/licenses/jackson-databind-.*/NOTICE"))
          .anyMatch(name -> name.matches("META-INF/licenses/slf4j-api-.*/LICENSE.txt"))
          .doesNotContain("META-INF/LICENSE", "META-INF/NOTICE");
    }
  }

  private static String lab(Map<String, String> environment, String commands)
      throws IOException, InterruptedException {
    Path home = Files.createTempDirectory(scratch, "home");
    return run(environment, "lab-shell/lab", "--home", home.toString(), "-c", commands);
  }

  /** Runs a program that must succeed, and returns its output. */
  private static String run(Map<String, String> environment, String... command)
      throws IOException, InterruptedException {
    Path output = Files.createTempFile(scratch, "output", ".txt");
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("LAB_ARCHIVES", "never");
    builder.environment().putAll(environment);
    Process process = builder.redirectErrorStream(true).redirectOutput(output.toFile()).start();
    try {
      int status = process.waitFor();
      assertThat(status).as("%s", Files.readString(output)).isZero();
    } finally {
      process.destroy();
    }
    return Files.readString(output);
  }
}
