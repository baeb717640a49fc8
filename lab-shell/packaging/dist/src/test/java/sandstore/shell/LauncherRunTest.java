// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.OnProcesses;
import sandstore.RequiredTool;

/**
 * {@code lab run} through the real launcher: its status, its signals, and what the command
 * inherits.
 */
@Tag("slow")
@OnProcesses
final class LauncherRunTest {
  @TempDir Path folder;
  private Process lab;

  @AfterEach
  void end() {
    Optional.ofNullable(lab).ifPresent(Process::destroyForcibly);
  }

  private void start(String script, Map<String, String> variables, String... command)
      throws Exception {
    Files.writeString(folder.resolve("f.lab"), "up basic\n" + script);
    List<String> words =
        new ArrayList<>(
            List.of(
                "env",
                "--default-signal=INT",
                LoopbackNodes.sharedLab().toString(),
                "run",
                "--script",
                "f.lab",
                "--"));
    words.addAll(List.of(command));
    ProcessBuilder builder =
        new ProcessBuilder(words)
            .directory(folder.toFile())
            .redirectOutput(folder.resolve("out").toFile())
            .redirectError(folder.resolve("err").toFile());
    builder.environment().remove("MALLOC_ARENA_MAX");
    builder.environment().putAll(variables);
    lab = builder.start();
  }

  private String read(String name) throws IOException {
    return Files.readString(folder.resolve(name));
  }

  private Path evidence() throws IOException {
    return folder.resolve(read("err").replaceFirst("(?s).*(sandstore-run-[0-9]+).*", "$1"));
  }

  @Test
  void theCommandGetsTheCallersVariablesAndAFailedExpectCounts() throws Exception {
    start(
        "inject 503; cut s3 -> client\nwait nodes.size() == 1\nexpect files == 99",
        Map.of("version", "2.0", "LC_ALL", "C", "CDPATH", "/srv", "app.mode", "a\nb"),
        "env");
    assertThat(lab.waitFor()).as(read("err")).isEqualTo(1);
    assertThat(read("out"))
        .contains("version=2.0\n", "LC_ALL=C\n", "CDPATH=/srv\n", "app.mode=a\nb\n")
        .doesNotContain("MALLOC_ARENA_MAX");
    assertThat(read("err"))
        .contains(
            "f.lab:4: not true", "never hit: error 503", "never hit: the fault on s3 -> client");
  }

  @Test
  void anUnansweredWriteIsReportedAndNoChildRemains() throws Exception {
    RequiredTool.check(
        new ProcessBuilder("sh", "-c", "curl --help all | grep -q aws-sigv4").start().waitFor()
            == 0,
        "curl is not installed");
    start(
        "mkdir /shop; hold reply S3Request\nwait files > 9 within 5m",
        Map.of("LAB", LoopbackNodes.sharedLab().toString()),
        "sh",
        "-c",
        """
        ($(command -v setsid) sleep 600 & echo $! >child)
        curl -s --noproxy '*' --aws-sigv4 aws:amz:us-east-1:s3 -u $AWS_ACCESS_KEY_ID:$AWS_SECRET_ACCESS_KEY -T f.lab $AWS_ENDPOINT_URL/shop/order &
        "$LAB" attach -c 'wait held.size() == 1 within 60s' && kill -0 $(cat child)
        """);
    assertThat(lab.waitFor()).as(read("err")).isZero();
    assertThat(read("err"))
        .contains("1 write took effect", "r1 PutObject shop/order", "still open: wait files > 9");
    assertThat(
            ProcessHandle.of(Long.parseLong(read("child").strip()))
                .flatMap(child -> child.info().command()))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"INT, 130", "TERM, 143"})
  void afterASignalTheCommandCleansUpInTheStore(String signal, int status) throws Exception {
    start(
        "",
        Map.of("LAB", LoopbackNodes.sharedLab().toString(), "SIGNAL", signal),
        "sh",
        "-c",
        """
        trap '"$LAB" attach -c "mkdir /last" >/dev/null && touch cleaned; exit' $SIGNAL
        sleep 600 &
        echo $SANDSTORE_LAB_HOME
        kill -$SIGNAL $PPID
        [ $SIGNAL = TERM ] || kill -INT $$ # a terminal sends Ctrl-C to both
        while :; do wait; done
        """);
    assertThat(lab.waitFor()).as(read("err")).isEqualTo(status);
    assertThat(folder.resolve("cleaned")).exists();
    assertThat(evidence().resolve("replay.html")).isNotEmptyFile();
    assertThat(Path.of(read("out").strip())).doesNotExist();
  }
}
