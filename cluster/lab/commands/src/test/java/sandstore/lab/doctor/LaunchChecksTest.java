// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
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
  void aMissingArchiveNamesTheLog(@TempDir Path folder) throws IOException {
    Properties system = new Properties();
    system.putAll(Map.of("lab.root", "/lab", "lab.build.log", "/lab/build.log"));
    assertThat(LaunchChecks.archive(system).map(CheckFinding::remedy))
        .hasValue("unless LAB_ARCHIVES is never, the cause is in /lab/build.log");
    Path archive = folder.resolve("nodes-25-123.aot");
    system.put("lab.nodes", archive.toString());
    assertThat(LaunchChecks.archive(system).orElseThrow().remedy()).contains("in the background");
    Files.createFile(archive);
    assertThat(LaunchChecks.archive(system).map(CheckFinding::found))
        .hasValue("nodes-25-123.aot, made for this Java and this processor");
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
