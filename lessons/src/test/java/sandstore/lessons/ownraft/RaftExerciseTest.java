// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.collect.Iterables;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sandstore.TestNodes;
import sandstore.lab.CommandSource;
import sandstore.ownraft.contract.ProgramLanguage;
import sandstore.ownraft.report.SavedRun;
import sandstore.ownraft.search.Simulation;

/** The actions of {@code exercise} that need no node. */
@Tag("slow")
class RaftExerciseTest {
  @TempDir Path folder;
  private ExerciseLab lab;

  @BeforeEach
  void open() throws Exception {
    lab = new ExerciseLab(folder, TestNodes.settings(folder));
  }

  @AfterEach
  void close() {
    if (lab != null) {
      lab.close();
    }
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "GO") // see GoSkeletonTest
  void aSkeletonRunsAndFailsTheFirstStage(ProgramLanguage language, @TempDir Path other)
      throws Exception {
    ExerciseLab.copyProgram(language.fileName(), other);
    assertThat(lab.run(0, "exercise start raft --language " + language)).contains("stage 1 of 4");
    assertThat(lab.run(2, "exercise start raft --language " + language)).contains("already exists");
    assertThat(lab.run(1, "exercise run"))
        .contains(
            "search in memory",
            "no node became leader",
            "at step 1, node1 timed out",
            "1  node1 times out");
  }

  @Test
  void theSavedFailureRunsFirst() throws Exception {
    String run = "exercise run raft --steps 1 --rules 'python3 mistakes.py does-not-compare-logs'";
    assertThat(lab.run(1, run))
        .contains("election: passed", "Leader Completeness", "Your task in stage 3");
    assertThat(lab.run(1, run))
        .contains("still fails")
        .doesNotContain("election: passed", "Your task");
    assertThat(lab.run(0, "exercise walk")).contains("its log was newer", "Raft 5.4.1");
    assertThat(lab.run(0, "exercise hint raft")).contains("stage 3");
    assertThat(lab.run(1, "exercise start raft; exercise run")).contains("election: not finished");
    Files.writeString(folder.resolve(RaftFolder.SCRIPT), "stage commit on 3 nodes\nrun rm\n");
    assertThat(lab.run(2, run)).contains("line 2 is not a move");
  }

  @Test
  void aRunFromSavedStatesIsShownAndWalked() throws Exception {
    Files.writeString(
        folder.resolve(RaftFolder.SCRIPT),
        """
        stage commit on 3 nodes
        start node1 term 1 vote node1 log 1:1-20
        start node2 term 1 vote node1 log 1:1-20
        start node1 committed 20 in term 1
        timeout node3
        timeout node3
        deliver RequestVote node3 node2 2
        deliver RequestVoteReply node2 node3 1
        """);
    String state = "node2: term 1, voted for node1, log: entries 1 to 20 of term 1";
    assertThat(lab.run(1, "exercise run raft --rules 'python3 mistakes.py does-not-compare-logs'"))
        .contains("still fails", state, "node1 committed entries 1 to 20 when it led term 1");
    assertThat(lab.run(0, "exercise walk")).contains(state, "votedFor node1 → node3");
    assertThat(Files.readAllLines(folder.resolve(RaftFolder.SCRIPT))).hasSize(8);
    assertThat(folder.resolve("raft-failure-2.txt")).content().contains("stage commit");
  }

  @Test
  void aPassReportsTheTrafficOfAWrite() {
    assertThat(
            lab.run(0, "exercise run raft --stage commit --steps 1 --rules 'python3 mistakes.py'"))
        .contains("without faults takes 4.0 messages and", "own program takes 4.0 messages and");
  }

  @Test
  void watchRunsAgainAfterASave() throws Exception {
    lab.run(0, "exercise start raft");
    var result =
        CompletableFuture.supplyAsync(() -> lab.run(0, "exercise run --watch --stage 1 --steps 1"));
    await().until(() -> lab.output().contains("waiting until you save"));
    ExerciseLab.copyProgram("raft.py", folder);
    assertThat(result.get()).contains("passes now", "passed", "no proof");
  }

  @ParameterizedTest
  @EnumSource(mode = EnumSource.Mode.EXCLUDE, names = "FULL")
  void onlyTheLocalUserNamesAProgram(CommandSource.Access access) {
    for (String line : List.of("up raft", "repeat 1 up raft", "exercise run raft")) {
      assertThat(
              lab.lab
                  .runFrom(
                      new CommandSource(folder, access, reply -> {}), line + " --rules 'touch ran'")
                  .status())
          .isEqualTo(2);
    }
    assertThat(folder.resolve("ran")).doesNotExist();
  }

  @Test
  void gradingWarnsFirstAndWritesTheReportOfLessons() throws Exception {
    Path in = Files.createDirectory(folder.resolve("in"));
    String correct = Files.readString(folder.resolve("mistakes.py"));
    Files.writeString(
        Files.createDirectory(in.resolve("a")).resolve("raft.py"),
        correct.replace("\n", "\r\n"),
        StandardCharsets.UTF_16);
    try (ZipOutputStream zip = new ZipOutputStream(Files.newOutputStream(in.resolve("b.zip")))) {
      zip.putNextEntry(new ZipEntry("Raft.PY"));
      zip.write(correct.replace("sys.argv[1:]", "['always-truncates']").getBytes(UTF_8));
    }
    Files.writeString(Files.createDirectories(in.resolve("f/src")).resolve("raft.py"), "");
    Files.writeString(in.resolve("f/notes.txt"), "");
    Files.writeString(in.resolve("=c; $(d).py"), "raise ValueError('unfinished')");
    Files.writeString(Files.createDirectory(in.resolve("e")).resolve("notes.txt"), "");
    assertThat(lab.run(2, "exercise grade in"))
        .contains("the students' programs", "nothing was started");
    lab.run(1, "exercise grade in --run-programs --steps 1 --report grades.csv");
    assertThat(Files.readString(folder.resolve("grades.csv")).replace("\"", ""))
        .contains(
            "name,lessons,tasks,tasks_of",
            "\na,1,4,4,",
            "\nb,1,2,4,",
            "'=c; $(d),1,0,4,",
            "ValueError: unfinished",
            "\ne,1,0,4,0,0,0,0,not graded",
            "\nf/src,")
        .doesNotContain("\nf,");
  }

  @Test
  void aPuzzleCanBePlayedAsText() {
    assertThat(lab.run(0, "exercise start no-vote-limit --moves 'timeout node1'"))
        .contains("deliver RequestVote node1 node2 1");
    assertThat(lab.run(2, "exercise start no-vote-limit --moves 'propose node1'"))
        .contains("move 1 is not possible");
    assertThat(lab.run(0, "exercise solution no-vote-limit")).contains("Solved in 6 steps (par 6)");
  }

  @Test
  void debugOutputIsShownWithItsStep() throws Exception {
    String program = Files.readString(folder.resolve("mistakes.py"));
    Files.writeString(
        folder.resolve("debug.py"),
        program.replace(
            "json.loads(line)",
            "json.loads(line); print('I am', parsed['node'], file=sys.stderr, flush=True)"));
    assertThat(lab.run(1, "exercise run --rules 'python3 debug.py counts-old-vote'"))
        .containsPattern("2  node2 gets .*\n +stderr: I am node2\n +3  ");
  }

  @Test
  void aCrashIsSavedWithItsOutputAndASyntaxErrorDoesNotReplaceIt() throws Exception {
    String program = Files.readString(folder.resolve("mistakes.py"));
    Files.writeString(
        folder.resolve("raft.py"), program.replace("1 <= index <= len(self.log)", "index"));
    assertThat(lab.run(1, "exercise run --stage replication"))
        .contains("The contract is broken", "IndexError");
    Files.writeString(folder.resolve("raft.py"), "def");
    assertThat(lab.run(1, "exercise run")).contains("SyntaxError", "the earlier failure");
    assertThat(lab.run(0, "exercise walk")).contains("becomes leader", "no valid answer");
    Simulation.Played last =
        Iterables.getLast(
            SavedRun.parse(Files.readAllLines(folder.resolve(RaftFolder.SCRIPT))).steps());
    assertThat(last.crashed()).isTrue();
    assertThat(last.printed()).anyMatch(line -> line.contains("IndexError"));
  }
}
