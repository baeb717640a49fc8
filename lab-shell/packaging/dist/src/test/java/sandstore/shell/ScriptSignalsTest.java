// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.OnProcesses;

/** A signal stops a script as Ctrl-C stops a command at the prompt. */
@Tag("slow")
@OnProcesses
final class ScriptSignalsTest {
  private static final List<String> NAMES = IntStream.range(0, 200).mapToObj(n -> "f" + n).toList();

  private static final String SLOW_GET = "slow client <-> node1 500ms; get -r /src 'my copy'";

  @TempDir private static Path program;
  @TempDir private Path folder;
  private final List<Process> started = new ArrayList<>();

  @BeforeAll
  static void makeTheJar() throws IOException, InterruptedException {
    LoopbackNodes.packageLab(program);
  }

  @BeforeEach
  void makeTheFiles() throws IOException {
    Files.createDirectory(folder.resolve("src"));
    for (String name : NAMES) {
      Files.writeString(folder.resolve("src").resolve(name), name);
    }
  }

  @AfterEach
  void endTheLabs() throws InterruptedException {
    for (Process lab : started) {
      lab.destroy();
      lab.waitFor();
    }
  }

  private Process start(String output, String... arguments) throws IOException {
    List<String> command = new ArrayList<>(List.of(program.resolve("lab-shell/lab").toString()));
    command.addAll(List.of(arguments));
    command.addAll(List.of("--home", "home"));
    ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder.environment().put("LAB_ARCHIVES", "never");
    builder.redirectErrorStream(true).redirectOutput(folder.resolve(output).toFile());
    Process lab = builder.start();
    started.add(lab);
    return lab;
  }

  private static void type(Process lab, String line) throws IOException {
    lab.getOutputStream().write((line + "\n").getBytes(UTF_8));
    lab.getOutputStream().flush();
  }

  private List<String> copied() {
    String[] names = folder.resolve("my copy").toFile().list();
    return names == null ? List.of() : List.of(names);
  }

  /** Returns the command that the summary gives. */
  private String stopDuringTheCopy(Process lab) throws IOException, InterruptedException {
    await().until(() -> copied().stream().anyMatch(name -> name.endsWith(".part")));
    lab.toHandle().destroy(); // SIGTERM, because a build may have started with SIGINT ignored
    assertThat(lab.waitFor()).isEqualTo(143);
    String output = Files.readString(folder.resolve("output"));
    assertThat(copied()).isSubsetOf(NAMES);
    assertThat(output).contains(copied().size() + " of 200 files -> ", "complete the copy: ");
    assertThat(folder.resolve("later")).doesNotExist();
    return output.replaceFirst("(?s).*complete the copy: ([^\n]*).*", "$1");
  }

  @Test
  void theCommandIsStoppedAndItsSummaryCompletesTheCopy() throws Exception {
    String script = "up basic; put -r src; " + SLOW_GET + "; sample 1KiB later";
    String line = stopDuringTheCopy(start("output", "-k", "-c", script));

    assertThat(start("second", "-c", "up basic; " + line).waitFor()).isZero();
    assertThat(copied()).containsExactlyInAnyOrderElementsOf(NAMES);
  }

  @Test
  void aJobIsStoppedWhileTheScriptWaitsForInput() throws Exception {
    Process lab = start("output");
    type(lab, "up basic; put -r src; " + SLOW_GET + " &");

    assertThat(stopDuringTheCopy(lab)).startsWith("get -r -T ");
  }

  @Test
  void anAttachedScriptStopsItsJobAndLeavesTheLabRunning() throws Exception {
    Process host = start("host");
    type(host, "up basic; put -r src");
    await().until(() -> Files.readString(folder.resolve("host")).contains("200 of 200 files"));

    String script = SLOW_GET + " &; wait job 1 within 5m; sample 1KiB later";
    assertThat(stopDuringTheCopy(start("output", "attach", "-k", "-c", script))).contains("/src");
    assertThat(host.isAlive()).isTrue();
  }
}
