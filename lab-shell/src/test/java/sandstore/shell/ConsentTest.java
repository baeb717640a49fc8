// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.RequiredTool;
import sandstore.lab.consent.ConsentDialog;
import sandstore.lab.consent.ConsentStore;
import sandstore.lab.reply.CommandResult;
import sandstore.lessons.course.CourseMap;
import sandstore.wire.standalone.ClusterFile;

/** A file from another person starts a program only after the user has agreed. */
@Tag("slow")
class ConsentTest {
  private static final String RUN = "experiment run week1";
  private static final String QUESTION = "Run it? [y/N]";

  @TempDir private Path scratch;
  private HandedFolder folder;
  private final AtomicInteger questions = new AtomicInteger();

  @BeforeEach
  void receiveAnExperiment() throws IOException {
    folder = new HandedFolder(scratch);
    folder.writeProgram("rule.sh");
    folder.writeExperiment("week1", "part use backoff rule.sh");
  }

  private ConsentDialog answering(boolean yes) {
    return _ -> {
      questions.incrementAndGet();
      return yes;
    };
  }

  private void assertRefused(String line, String named) throws IOException {
    CommandResult result = folder.run(line);
    assertThat(result.status()).as(folder.shown()).isEqualTo(2);
    assertThat(result.message()).startsWith("nothing was started").contains(named);
    assertThat(result.hint()).contains("--run-programs");
    assertThat(folder.takeTrace()).isFalse();
  }

  private void assertRuns(String line) throws IOException {
    folder.run(line);
    assertThat(folder.takeTrace()).as(folder.shown()).isTrue();
  }

  private void edit(String name) throws IOException {
    folder.write(name, Files.readString(folder.path.resolve(name)) + "# edited\n");
  }

  @Test
  void theLabAsksOnceForEachVersionOfAProgram() throws IOException {
    assertRefused(RUN, "rule.sh");
    assertThat(folder.run(RUN, answering(false)).message()).startsWith("nothing was started");
    assertThat(folder.takeTrace()).isFalse();

    folder.run(RUN + "; " + RUN, answering(true));
    assertThat(folder.takeTrace()).isTrue();
    assertRuns(RUN);
    assertThat(questions).hasValue(2);

    edit("rule.sh");
    assertRefused(RUN, "rule.sh");
    assertRuns(RUN + " --run-programs");
    assertRuns(RUN);
  }

  @Test
  void aChangedModuleOfAProgramNeedsNewConsent() throws IOException {
    folder.write("rule.py", "import helper\n");
    folder.writeProgram("helper.py");
    folder.writeExperiment("week1", "part use backoff rule.py");
    assertRuns(RUN + " --run-programs");
    folder.writeProgram("unrelated.py");
    assertRuns(RUN);
    edit("helper.py");
    assertRefused(RUN, "rule.py");
  }

  @Test
  void theUsersOwnWorkNeedsNoQuestionAfterAnEdit() throws IOException {
    folder.run("part new backoff");
    folder.writeProgram("backoff.py");
    folder.writeExperiment("made", "part use backoff.py");
    assertRuns("experiment run made");

    folder.run("experiment new mine");
    folder.writeExperiment("mine", "part use backoff rule.sh");
    assertRuns("experiment run mine");
    assertRefused(RUN, "rule.sh");

    assertRuns("up basic; part use backoff rule.sh");
    edit("rule.sh");
    assertRuns(RUN);
  }

  @Test
  void aCopyOfAHomeHasNoConsentAndARenamedHomeKeepsIt() throws IOException {
    assertRuns(RUN + " --run-programs");
    Files.move(Files.move(folder.home(), scratch.resolve("away")), folder.home());
    assertRuns(RUN);
    folder.replaceHomeWithCopy();
    assertRefused(RUN, "rule.sh");
  }

  @ParameterizedTest
  @ValueSource(strings = {"rule$trial.sh", "rule$seed.sh", "rule{2,3}.sh", "r?le.sh"})
  void aNameThatCouldMeanAnotherProgramIsRefused(String name) throws IOException {
    for (String program : List.of("rule1.sh", "rule2.sh", name)) {
      folder.writeProgram(program);
    }
    folder.write("week1.experiment", "up basic\ntrials 2\nmeasure t: part use backoff " + name);
    assertThat(folder.run(RUN + " --run-programs").message()).contains("cannot have a wildcard");
    assertThat(folder.takeTrace()).isFalse();
  }

  @Test
  void aJobNeverAsks() throws IOException {
    assertThat(folder.run(RUN + " &\nwait job 1", answering(true)).status()).isNotZero();
    assertThat(folder.shown()).contains("nothing was started");
    assertThat(questions).hasValue(0);
  }

  @Test
  void anAssignmentAsksAboutAProgramThatCameWithIt() throws IOException {
    folder.writeProgram("raft.py");
    folder.write("a.md", "exercise raft, 1 point\n");
    folder.run("assignment start a.md --student anna");
    assertRefused("assignment open 1", "raft.py");
    assertRefused("assignment check", "raft.py");
    assertThat(lineOfCourseMap()).isEqualTo("exercise start raft");

    assertRuns("assignment open 1 --run-programs");
    edit("raft.py");
    assertRuns("assignment open 1");
    assertThat(folder.run("assignment check").status()).isZero();
    assertThat(lineOfCourseMap()).isEqualTo("exercise run raft");
  }

  private String lineOfCourseMap() {
    return new CourseMap(CourseMap.of(folder.home(), folder.path).sections(), "exercise/raft")
        .selectedItem()
        .line();
  }

  @Test
  void aJoinRunsAShellLineOnlyWithConsent() throws Exception {
    folder.run("certs class --nodes 1");
    folder.write("class/token", "0".repeat(64));
    try (var node = new ServerSocket(0, 50, InetAddress.getLoopbackAddress())) {
      String file =
          "cluster = c1\nkeys = .\nnode1.address = 127.0.0.1:%s\nnode1.forward = %s\n"
              .formatted(node.getLocalPort(), folder.shellLine());
      folder.write("class/sandstore.cluster", file);
      LabProcess.Answer refused = folder.launch("--join", "class", "-c", "status");
      assertThat(refused.status()).isEqualTo(2);
      assertThat(refused.err()).contains("nothing was started", folder.shellLine());
      assertThat(folder.takeTrace()).isFalse();

      String home = folder.home().toString();
      try (var _ =
          new LabProcess(folder.path).start("--home", home, "--join", "class", "--run-programs")) {
        await().until(() -> Files.exists(folder.ran));
      }

      folder.write("class/sandstore.cluster", file + "node1.command = true\n");
      ClusterFile.Entry entry = allowedPart("class").nodes().getFirst();
      assertThat(entry.forward()).isEqualTo(folder.shellLine());
      assertThat(entry.command()).isEmpty();
    }
  }

  private ClusterFile allowedPart(String deployment) throws IOException {
    return new ConsentStore(folder.home())
        .allowedPart(ClusterFile.read(folder.path.resolve(deployment)));
  }

  @Test
  void aDeploymentIsTheUsersOwnUntilAnotherClusterReplacesIt() throws Exception {
    Map<String, String> environment = Map.of(HomeFolder.VARIABLE, folder.home().toString());
    try (var deploy = new LabProcess(folder.path).start(environment, "deploy", "compose", "demo")) {
      assertThat(deploy.ends().status()).isZero();
    }
    String name = "demo/" + ClusterFile.NAME;
    String edited = Files.readString(folder.path.resolve(name)).replace("docker", "podman");
    folder.write(name, edited);
    assertThat(allowedPart("demo").nodes()).allMatch(node -> node.command().startsWith("podman"));

    folder.write(name, edited.replaceFirst("cluster = \\w+", "cluster = other"));
    assertRefused("join demo", "node1.command = podman");
  }

  @Test
  void theReleasedExperimentRunsWithTheOptionAndKeepsItsColumns() throws IOException {
    Path released = Path.of("src/test/resources/released/936bdf68");
    for (String name : List.of("own.experiment", "placement.py")) {
      Files.copy(released.resolve(name), folder.path.resolve(name));
    }
    assertRefused("experiment run own", "placement.py");

    CommandResult result = folder.run("experiment run own --run-programs --csv own.csv");

    assertThat(result.status()).as(folder.shown()).isZero();
    List<String> lines = Files.readAllLines(folder.path.resolve("own.csv"));
    assertThat(lines.getFirst().split(",", -1))
        .containsSubsequence(
            Files.readAllLines(released.resolve("own-header.csv")).getFirst().split(",", -1));
    assertThat(lines.subList(1, lines.size())).hasSize(2).allMatch(row -> row.contains(",ok,"));
  }

  private LabProcess.Running atTerminal(String... arguments) throws IOException {
    RequiredTool.check(Files.isExecutable(Path.of("/usr/bin/script")), "script is not installed");
    return new LabProcess(folder.path).startAtTerminal("dumb", arguments);
  }

  private static void awaitText(LabProcess.Running lab, String pattern) {
    await().untilAsserted(() -> assertThat(lab.out()).containsPattern("(?s)" + pattern));
  }

  @Test
  void anAttachedTerminalAsksAndOnlyYesStartsTheProgram() throws Exception {
    String home = folder.home().toString();
    try (var owner = new LabProcess(folder.path).start("--home", home)) {
      owner.types("up basic");
      awaitText(owner, "is up");
      await().until(() -> Files.exists(folder.home().resolve(".sandstore/attach-port")));
      try (var terminal = atTerminal("attach", "--home", home)) {
        String asked = ".*rule\\.sh.*\\Q" + QUESTION + "\\E";
        awaitText(terminal, "t1 >");
        terminal.types(RUN);
        awaitText(terminal, asked);
        terminal.types("");
        awaitText(terminal, "you did not agree.*t1 >");
        terminal.types(RUN);
        awaitText(terminal, "agree" + asked);
        terminal.presses("\003");
        awaitText(terminal, "stopped by Ctrl-C.*t1 >");
        assertThat(folder.takeTrace()).isFalse();

        terminal.types(RUN);
        awaitText(terminal, "Ctrl-C" + asked);
        terminal.types("yes");
        awaitText(terminal, "1 trial, seed 1");
        assertThat(folder.takeTrace()).isTrue();
      }
      assertThat(owner.ends().status()).isZero();
    }
  }

  @Test
  void aCommandLineAtATerminalAsks() throws Exception {
    try (var terminal = atTerminal("--home", folder.home().toString(), "-c", RUN)) {
      awaitText(terminal, "rule\\.sh.*\\Q" + QUESTION);
      assertThat(folder.takeTrace()).isFalse();
      terminal.types("y");
      awaitText(terminal, "1 trial, seed 1");
      assertThat(folder.takeTrace()).isTrue();
    }
  }
}
