package sandstore.lab;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;
import sandstore.TestNodes;

/** The compiler flags of a node. If two flags conflict, the later one counts. */
@Tag("slow")
@OnProcesses
class CompilerFlagsTest {
  @TempDir Path folder;

  @Test
  void lastingEnablesBothCompilers() throws IOException {
    assertThat(started("up basic --lasting")).isEqualTo("-XX:TieredStopAtLevel=4");
  }

  @Test
  void usuallyTheSettingsDecide() throws IOException {
    assertThat(started("up basic")).isEqualTo("-XX:TieredStopAtLevel=1");
  }

  @Test
  void onlyManyNodesCompileLaterAndTheLabsFlagsStillWin() {
    List<String> own = List.of("-XX:CompileThresholdScaling=0.1");

    assertThat(CompilerFlags.DEFAULT.addTo(own, 9)).isEqualTo(own);
    assertThat(CompilerFlags.DEFAULT.addTo(own, 10))
        .containsExactly("-XX:CompileThresholdScaling=4", own.get(0));
    assertThat(CompilerFlags.BOTH.addTo(List.of(), 15)).noneMatch(f -> f.contains("Scaling"));
  }

  /** The flag that decides, of a node that this line starts. */
  private String started(String line) throws IOException {
    LabSettings usual = TestNodes.settings(folder);
    Path arguments = folder.resolve("arguments");
    Path java = folder.resolve("java");
    Files.writeString(
        java,
        "#!/bin/sh\nprintf '%s\\n' \"$@\" >'"
            + arguments
            + "'\nexec '"
            + usual.java()
            + "' \"$@\"\n");
    Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
    LabSettings settings =
        new LabSettings(
            usual.home(), java, usual.classPath(), usual.nodeFlags(), usual.workingFolder());
    try (Lab lab = new LocalLab(settings)) {
      assertThat(lab.run(line, reply -> {}).status()).isZero();
    }
    List<String> tiers =
        Files.readAllLines(arguments).stream().filter(a -> a.contains("TieredStop")).toList();
    return tiers.get(tiers.size() - 1);
  }
}
