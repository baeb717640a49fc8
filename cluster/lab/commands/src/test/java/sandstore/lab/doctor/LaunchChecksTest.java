// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.doctor.CheckFinding.Level;
import sandstore.lab.process.MachineMemory;

class LaunchChecksTest {
  @Test
  void javaOptionsAreNamedWithoutTheirSecrets() {
    assertThat(LaunchChecks.javaOptions(Map.of("_JAVA_OPTIONS", " "))).isEmpty();
    assertThat(LaunchChecks.javaOptions(Map.of("_JAVA_OPTIONS", "-Xms1g -Dpassword=secret")))
        .get()
        .asString()
        .contains("_JAVA_OPTIONS", "nodes ignore -Xms1g;")
        .doesNotContain("secret");
  }

  @Test
  void aTemporaryFolderIsTriedAndLeftEmpty(@TempDir Path folder) {
    assertThat(LaunchChecks.temporaryFolder(new TemporaryFolder(folder.resolve("missing"))).found())
        .startsWith("no library loads from the temporary folder " + folder);
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aMissingArchiveNamesTheLog(@TempDir Path folder) throws Exception {
    Properties system = new Properties();
    system.putAll(Map.of("lab.root", "/lab", "lab.build.log", "/lab/build.log"));
    assertThat(LaunchChecks.archive(system).map(CheckFinding::remedy))
        .hasValue(
            "unless LAB_ARCHIVES is never or Java gets -Xshare, the cause is in /lab/build.log");
    Path archive = folder.resolve("nodes-25.aot");
    system.put("lab.nodes", archive.toString());
    assertThat(LaunchChecks.archive(system).orElseThrow().remedy()).contains("in the background");
    Files.createFile(archive);
    assertThat(LaunchChecks.archive(system).orElseThrow().found()).contains("does not fit");
  }

  @Test
  void anArchiveIsOkOnlyWhileItFitsTheJar(@TempDir Path folder) throws Exception {
    Path jar = folder.resolve("lab.jar");
    String entry = Empty.class.getName().replace('.', '/') + ".class";
    try (var out = new JarOutputStream(Files.newOutputStream(jar))) {
      out.putNextEntry(new JarEntry(entry));
      Resources.copy(Resources.getResource(entry), out);
    }
    Path archive = folder.resolve("nodes.aot");
    Process training =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:AOTCacheOutput=" + archive,
                "-XX:+UseSerialGC",
                "--enable-native-access=ALL-UNNAMED",
                "-Xbootclasspath/a:" + jar,
                "-cp",
                "/dev/no-such.jar",
                Empty.class.getName())
            .redirectErrorStream(true)
            .redirectOutput(Redirect.DISCARD)
            .start();
    assertThat(training.waitFor()).isZero();
    Properties system = new Properties();
    system.putAll(
        Map.of("lab.root", "/lab", "lab.jar", jar.toString(), "lab.nodes", archive.toString()));
    assertThat(LaunchChecks.archive(system).map(CheckFinding::found))
        .hasValue("nodes.aot, made for this Java");

    Files.setLastModifiedTime(jar, FileTime.fromMillis(0));
    assertThat(LaunchChecks.archive(system).orElseThrow().found()).contains("does not fit");
  }

  /** A program for a training run. */
  public static final class Empty {
    private Empty() {}

    public static void main(String[] arguments) {}
  }

  @Test
  void aSmallContainerIsAProblem() {
    var limit = new MachineMemory.Limit(256 << 20, 56 << 20, 0);
    CheckFinding finding = ResourceChecks.memory(200 << 20, Optional.of(limit));
    assertThat(finding.level()).isEqualTo(Level.PROBLEM);
    assertThat(finding.found()).contains("container's limit of 256 MiB");
    assertThat(finding.remedy()).startsWith("raise the limit");
  }
}
