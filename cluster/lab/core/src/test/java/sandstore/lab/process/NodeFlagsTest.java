package sandstore.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class NodeFlagsTest {
  @Test
  void nodesAreSmall() {
    assertThat(NodeFlags.of("", ""))
        .contains("-Xms128m", "-Xmx640m", "-XX:+UseSerialGC")
        .noneMatch(flag -> flag.contains("AOTCache"));
  }

  /** The JVM accepts the second flag only after the first. */
  @Test
  void anIdleJvmDoesNotWakeEverySecond() {
    assertThat(NodeFlags.of("", ""))
        .containsSubsequence(
            "-XX:+UnlockDiagnosticVMOptions", "-XX:GuaranteedSafepointInterval=10000");
  }

  @Test
  void theJarAndTheArchiveArePassedOn() {
    assertThat(NodeFlags.of("/a.jar", "/a.aot"))
        .contains("-Xbootclasspath/a:/a.jar", "-XX:AOTCache=/a.aot");
  }

  @Test
  void javaIsAskedNotToWarn() {
    assertThat(NodeFlags.of("", "")).contains("--enable-native-access=ALL-UNNAMED");
  }
}
