package sandstore.lab.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.doctor.CheckFinding.Level;

class HealthCheckTest {
  private static final long MIB = 1 << 20;

  @Test
  void memoryIsCountedInNodes() {
    assertThat(ResourceChecks.memory(300 * MIB, Optional.empty()).level()).isEqualTo(Level.PROBLEM);
    assertThat(ResourceChecks.memory(500 * MIB, Optional.empty()).level()).isEqualTo(Level.WARN);
    assertThat(ResourceChecks.memory(1500 * MIB, Optional.empty()))
        .isEqualTo(CheckFinding.ok("memory", "1,500 MiB available, enough for 10 nodes"));
  }

  @Test
  void diskIsForThreeCopies() {
    assertThat(ResourceChecks.disk(100 * MIB, "/home").level()).isEqualTo(Level.PROBLEM);
    assertThat(ResourceChecks.disk(1000 * MIB, "/home").level()).isEqualTo(Level.WARN);
    assertThat(ResourceChecks.disk(9000 * MIB, "/home").level()).isEqualTo(Level.OK);
  }

  @Test
  void terminalsDiffer() {
    assertThat(ResourceChecks.terminal("xterm-256color", "24 80\n", "colours"))
        .isEqualTo(CheckFinding.ok("terminal", "xterm-256color, 80x24, colours"));
    assertThat(ResourceChecks.terminal("dumb", "24 80", "colours").level()).isEqualTo(Level.WARN);
    assertThat(ResourceChecks.terminal("xterm", "5 80", "colours").level()).isEqualTo(Level.WARN);
    assertThat(ResourceChecks.terminal("xterm", "", "colours").level()).isEqualTo(Level.OK);
  }

  @Test
  void clocksCanStandInThePast() {
    assertThat(ResourceChecks.clock(Instant.EPOCH).level()).isEqualTo(Level.WARN);
    assertThat(ResourceChecks.clock(Instant.parse("2030-01-01T00:00:00Z")).level())
        .isEqualTo(Level.OK);
  }

  @Test
  void aHomeThatIsNotThereIsTriedAboveAndNotMade(@TempDir Path folder) {
    Path home = folder.resolve("a/b");
    assertThat(SystemProbes.write(home))
        .isEqualTo(CheckFinding.ok("home", home + " (will be made)"));
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void aFileIsNoHome(@TempDir Path folder) throws IOException {
    Path file = Files.createFile(folder.resolve("file"));
    assertThat(SystemProbes.write(file).level()).isEqualTo(Level.PROBLEM);
  }

  @Test
  void whatAFileSystemLacksIsSaidWithWhatItMeans(@TempDir Path folder) throws InterruptedException {
    FileSystemProbes.Call refused =
        in -> {
          Files.writeString(in.resolve("left"), "behind");
          throw new FileSystemException("a", "b", "Operation not permitted");
        };
    List<FileSystemProbes.Probe> trials =
        List.of(
            new FileSystemProbes.Probe("a hard link", Level.WARN, "the lab works", refused),
            new FileSystemProbes.Probe("a file", Level.PROBLEM, "it does not", in -> {}));
    List<CheckFinding> findings = FileSystemProbes.run(folder, trials);
    assertThat(findings).hasSize(1);
    assertThat(findings.get(0).found())
        .endsWith(": a hard link does not work: Operation not permitted");
    assertThat(findings.get(0).remedy()).isEqualTo("the lab works");
    assertThat(folder).isEmptyDirectory();
  }

  @Test
  void thisMachineCanRunTheTests(@TempDir Path folder) throws InterruptedException {
    assertThat(new HealthCheck(folder, Map.of("TERM", "dumb")).run())
        .hasSizeGreaterThanOrEqualTo(9)
        .filteredOn(f -> f.about().matches("Java|home|file system|loopback|signals"))
        .extracting(CheckFinding::level)
        .containsOnly(Level.OK);
  }
}
