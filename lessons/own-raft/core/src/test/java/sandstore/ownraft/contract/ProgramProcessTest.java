// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static sandstore.wire.program.ProgramLauncher.UNCONFINED;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.wire.part.ProgramException;

/** Programs that break the contract get a message with their input and their errors. */
class ProgramProcessTest {
  private static final RaftProgram.Request REQUEST =
      new RaftProgram.Request(
          "node1", List.of("node1", "node2", "node3"), ProgramState.INITIAL, ProgramInput.TIMEOUT);
  private static final String ANSWER =
"""
{"saved":{"term":1,"votedFor":"node1","log":[{"term":1,"id":7}]},"memory":{"role":"candidate","commitIndex":0,"own":[1]},\
"messages":[{"type":"RequestVoteReply","to":"node2","term":1,"voteGranted":true,"own":2,"from":"node1"}]}\
""";

  @TempDir Path folder;

  private RaftProgram.Answer ask(String script) throws Exception {
    try (ProgramProcess program =
        new ProgramProcess(UNCONFINED, "read -r line; " + script, folder)) {
      return program.step(REQUEST);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"%s\\n", "%s\\r\\n", "\\357\\273\\277%s\\n", "\\n  %s \\n"})
  void anAnswerKeepsItsOwnFields(String format) throws Exception {
    assertThat(ContractWriter.answer(ask("printf '" + format + "' '" + ANSWER + "'")))
        .isEqualTo(ANSWER);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
exit 7 | ended with exit status 7
echo term is 1 | print debug output to standard error
echo {term: 1} | the error is at column 2
printf "{\\n}\\n" | on one line
exec cat /dev/zero | more than 4 MiB
seq 300000 >&2 | ended with exit status 0
""")
  void aBrokenProgramIsReportedWithItsInputAndErrors(String script, String message) {
    assertThatThrownBy(() -> ask("printf 'first\\033 words\\n' >&2; " + script))
        .hasMessageContaining(message)
        .isInstanceOfSatisfying(
            ProgramException.class,
            e ->
                assertThat(e.details())
                    .contains("its input: " + ContractWriter.request(REQUEST), "  first  words")
                    .hasSizeLessThan(50));
  }

  @Test
  void aProgramThatHangsIsStopped() throws Exception {
    try (ProgramProcess program =
        new ProgramProcess(UNCONFINED, "sleep 600", folder, Duration.ofMillis(20), 5)) {
      assertThatThrownBy(() -> program.step(REQUEST))
          .hasMessageContaining("did not answer")
          .hasMessageContaining("flush");
    }
  }

  /** The orphan has the program's output open, and ends when its input is closed. */
  @Test
  @EnabledIf("sandstore.wire.ProcFiles#available")
  void anOrphanCannotBlockTheCaller() throws Exception {
    String script = "exec 3<&0; (cat <&3 4>&1 >/dev/null &); exit 0";
    try (ProgramProcess program =
        new ProgramProcess(UNCONFINED, script, folder, Duration.ofMillis(20), 5)) {
      assertThatThrownBy(() -> program.step(REQUEST)).hasMessageContaining("did not answer");
    }
  }

  @Test
  void anInterruptEndsTheWaitForAnAnswer() throws Exception {
    try (ProgramProcess program =
        new ProgramProcess(
            UNCONFINED, "read -r line; touch asked; sleep 600", folder, Duration.ofHours(1), 5)) {
      FutureTask<RaftProgram.Answer> step = new FutureTask<>(() -> program.step(REQUEST));
      Thread caller = Thread.ofPlatform().start(step);
      await().until(() -> Files.exists(folder.resolve("asked")));
      caller.interrupt();
      assertThatThrownBy(step::get).hasCauseInstanceOf(InterruptedException.class);
    }
  }

  @Test
  void ownFieldsOfEachKindArriveUnchanged() {
    String own = "[-1,1.5,1.0E30,123456789012345678901,null,true,{},[],{\"a\\\"\":\"\\n\\\\é\"}]";
    String line = ANSWER.replace("[1]", own);
    assertThat(ContractWriter.answer(new ContractReader("node1", REQUEST.nodes()).answer(line)))
        .isEqualTo(line);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
"""
"votedFor":"node1" | "votedFor":1 | saved.votedFor is 1
"log": | "votes":1,"log": | other fields belong in memory
"id":7 | "id":"7" | an entry of saved.log
candidate | Candidate | memory.role is "Candidate"
"commitIndex":0 | "commitIndex":-1 | memory.commitIndex is -1
"commitIndex":0 | "commitIndex":0.5 | memory.commitIndex is 0.5
"to":"node2" | "to":"node1" | the name of another node
voteGranted | granted | RequestVoteReply.voteGranted is missing
RequestVoteReply | PreVote | the type of a message is "PreVote"
""")
  void aWrongFieldIsNamed(String right, String wrong, String message) {
    assertThatThrownBy(
            () -> new ContractReader("node1", REQUEST.nodes()).answer(ANSWER.replace(right, wrong)))
        .isInstanceOf(ProgramException.class)
        .hasMessageContaining(message);
  }
}
