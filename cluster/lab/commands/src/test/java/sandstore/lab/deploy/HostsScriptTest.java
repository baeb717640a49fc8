// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs {@code hosts.sh} with stand-ins for ssh, Java and the lab. A host is a folder. */
final class HostsScriptTest {
  private static final String SSH =
      """
      #!/bin/sh
      while [ "$1" = -o ]; do shift 2; done
      cd "$HOSTS/$1" 2>/dev/null || { echo 'ssh: No route to host' >&2; exit 255; }
      exec sh -c "$2"
      """;
  private static final String LAB =
      """
      #!/bin/sh
      case $3 in
        status) [ ! -e running ] || echo state=running ;;
        start) [ ! -e broken ] && mkdir -p "$2" && touch running ;;
        quit) rm -f running ;;
      esac
      """;

  @TempDir private Path scratch;

  private record Result(int status, String output) {}

  @BeforeEach
  void deploy() throws IOException {
    write("bin/ssh", SSH);
    write("bin/java", "#!/bin/sh\necho 'openjdk version \"25\"'\n");
    write("d/lab/lab-shell/lab", LAB);
    write(
        "d/hosts.sh",
        DeployFiles.fill(
            SshPlatform.SCRIPT,
            Map.of(
                "NODES",
                "node1=u1@localhost node2=u2@localhost node3=u3@localhost",
                "REMOTE",
                "sandstore/c1",
                "PLATFORM",
                "ssh")));
    for (String file :
        List.of(
            "sandstore.cluster",
            "keys/authority.pem",
            "keys/token",
            "lab/lab.jar",
            "lab/lab-shell/node.sh")) {
      write("d/" + file, "");
    }
    for (int node = 1; node <= 3; node++) {
      write("d/keys/node" + node + ".pem", "");
      write("d/keys/node" + node + ".key", "");
      Files.createDirectory(host(node));
    }
  }

  private void write(String file, String text) throws IOException {
    DeployFiles.write(scratch, file, text.getBytes(StandardCharsets.UTF_8), "rwx------");
  }

  private Path host(int node) {
    return scratch.resolve("u" + node + "@localhost");
  }

  private void switchOff(int node) throws IOException {
    Files.move(host(node), scratch.resolve("off" + node));
  }

  private List<Integer> running() {
    return IntStream.rangeClosed(1, 3)
        .filter(node -> Files.exists(host(node).resolve("running")))
        .boxed()
        .toList();
  }

  private Result run(String verb) throws IOException, InterruptedException {
    var command = new ProcessBuilder("sh", scratch.resolve("d/hosts.sh").toString(), verb);
    command.environment().put("HOSTS", scratch.toString());
    command.environment().put("JAVA_HOME", scratch.toString());
    command
        .environment()
        .put("PATH", scratch.resolve("bin") + File.pathSeparator + System.getenv("PATH"));
    Process process = command.redirectErrorStream(true).start();
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Result(process.waitFor(), output);
  }

  @Test
  void aFirstStartNeedsEveryHost() throws Exception {
    switchOff(2);

    assertThat(run("start").status()).isEqualTo(2);
    assertThat(running()).isEmpty();
  }

  @Test
  void aFirstStartThatFailsIsUndoneEachTime() throws Exception {
    Files.createFile(host(2).resolve("broken"));

    for (int attempt = 0; attempt < 2; attempt++) {
      assertThat(run("start").status()).isEqualTo(2);
      assertThat(running()).isEmpty();
    }
  }

  @Test
  void aLaterStartLeavesOutAMinority() throws Exception {
    write("d/" + SshPlatform.STARTED, "");
    switchOff(2);

    Result result = run("start");

    assertThat(result.output())
        .contains("lab: node2 was not started: ssh cannot reach u2@localhost");
    assertThat(result.status()).isEqualTo(1);
    assertThat(running()).containsExactly(1, 3);
  }

  @Test
  void aLaterStartKeepsTheOthersIfOneNodeFails() throws Exception {
    write("d/founded-c1", "");
    Files.createFile(host(1).resolve("broken"));

    assertThat(run("start").status()).isEqualTo(1);
    assertThat(running()).containsExactly(2, 3);
  }

  @Test
  void aMinorityIsNotStarted() throws Exception {
    write("d/" + SshPlatform.STARTED, "");
    switchOff(1);
    switchOff(2);

    assertThat(run("start").status()).isEqualTo(2);
    assertThat(running()).isEmpty();
  }

  @Test
  void stopEndsTheNodesThatItReachesAndNamesTheOtherHosts() throws Exception {
    assertThat(run("start").status()).isZero();
    switchOff(1);

    Result result = run("stop");

    assertThat(result.output()).contains("nodes may still run on u1@localhost");
    assertThat(result.status()).isEqualTo(3);
    assertThat(running()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"5, 0", "0, 0", "1, 3"})
  void aUnitWithoutAFileIsStoppedUnlessSystemdFails(int ofSystemctl, int expected)
      throws Exception {
    write(
        "d/hosts.sh",
        Files.readString(scratch.resolve("d/hosts.sh"))
            .replace("platform='ssh'", "platform='systemd'"));
    write(
        "bin/systemctl",
        "#!/bin/sh\n[ $2 = stop ] || exit 1\necho refused; exit " + ofSystemctl + "\n");
    assertThat(run("stop").status()).isEqualTo(expected);
  }
}
