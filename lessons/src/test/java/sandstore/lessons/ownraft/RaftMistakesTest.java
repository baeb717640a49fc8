// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import static org.assertj.core.api.Assertions.assertThat;
import static sandstore.wire.program.ProgramLauncher.UNCONFINED;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.ownraft.contract.ProgramProcess;
import sandstore.ownraft.report.FailureText;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.RaftSearch;
import sandstore.ownraft.search.RaftStage;
import sandstore.ownraft.search.WriteTraffic;

/** The search finds each known mistake in a short run, and raises no alarm for correct programs. */
@Tag("slow")
class RaftMistakesTest {
  @TempDir Path folder;
  private final List<String> warnings = new ArrayList<>();

  private Optional<FailedRun> search(String command, long stepsPerStage) throws Exception {
    ExerciseLab.copyProgram(command.split(" ", 3)[1], folder);
    try (RaftSearch search =
        new RaftSearch(() -> new ProgramProcess(UNCONFINED, command, folder))) {
      for (RaftStage stage : RaftStage.values()) {
        RaftSearch.Outcome outcome = search.search(stage, stepsPerStage, 1, steps -> {});
        outcome.warnings().forEach(warning -> warnings.add(warning.difference().toString()));
        Optional<FailedRun> failure = outcome.failure();
        if (failure.isPresent()) {
          return failure;
        }
      }
      return Optional.empty();
    }
  }

  /**
   * A follower can commit past the new entries only if its leader does not always send all of them.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
does-not-compare-logs | voted although its log was newer
match-from-own-log | although the answered request ended at entry
always-truncates | although no entry of the request conflicted
forgets-vote | forgot its vote
counts-old-vote | counted a reply of term 1
heartbeat-skips-check | accepted the request although
compares-by-length | voted although its log was newer
does-not-save-vote | did not save its vote
commits-old-term | by counting its copies
commits-past-new-entries empty-heartbeats | confirmed its log only up to
commits-past-new-entries one-entry | confirmed its log only up to
counts-vote-twice | twice
accepts-old-reply | counted a reply of term 1
""")
  void findsShrinksAndExplains(String mistake, String lead) throws Exception {
    FailedRun failure = search("python3 mistakes.py " + mistake, 0).orElseThrow();
    assertThat(failure.steps()).hasSizeLessThanOrEqualTo(30);
    assertThat(new FailureText(failure).leads()).anyMatch(text -> text.contains(lead));
  }

  @Test
  void aMajorityMustCommitWithoutTheOtherNodes() throws Exception {
    FailedRun failure = search("python3 mistakes.py waits-for-all", 0).orElseThrow();
    assertThat(failure.script().moves())
        .extracting(RaftMove::kind)
        .containsExactly(RaftMove.Kind.KILL);
    assertThat(failure.violation().facts()).contains("a majority runs", "never commits");
  }

  @Test
  void aMatchIndexWithAnotherNameIsNamedAsTheCause() throws Exception {
    ExerciseLab.copyProgram("mistakes.py", folder);
    Files.writeString(
        folder.resolve("mistakes.py"),
        Files.readString(folder.resolve("mistakes.py"))
            .replace("{peer: 0 for", "{peer: 1 for")
            .replace("matchIndex", "acked"));
    try (RaftSearch search =
        new RaftSearch(() -> new ProgramProcess(UNCONFINED, "python3 mistakes.py", folder))) {
      FailedRun failure =
          search.search(RaftStage.COMMIT, 2_000, 1, steps -> {}).failure().orElseThrow();
      assertThat(new FailureText(failure).leads().get(0)).contains("became leader with acked.node");
    }
  }

  @Test
  void theReferenceForTrafficIsThatOfTheLabsOwnProgram() throws Exception {
    ExerciseLab.copyProgram("raft.py", folder);
    try (RaftSearch search =
        new RaftSearch(() -> new ProgramProcess(UNCONFINED, "python3 raft.py", folder))) {
      assertThat(search.traffic()).contains(WriteTraffic.REFERENCE);
    }
  }

  static List<String> correctPrograms() {
    return List.of(
        "python3 raft.py",
        "java Raft.java",
        "node raft.mjs",
        "python3 mistakes.py one-entry only-at-heartbeats",
        "python3 mistakes.py pre-vote no-op empty-heartbeats");
  }

  @ParameterizedTest
  @MethodSource("correctPrograms")
  void aCorrectProgramPasses(String command) throws Exception {
    assertThat(search(command, 500).map(FailedRun::violation)).isEmpty();
    assertThat(warnings).isEmpty();
  }

  @Tag("prove")
  @ParameterizedTest
  @MethodSource("correctPrograms")
  void aCorrectProgramPassesAMillionSteps(String command) throws Exception {
    assertThat(search(command, 250_000).map(FailedRun::violation)).isEmpty();
    assertThat(warnings).isEmpty();
  }
}
