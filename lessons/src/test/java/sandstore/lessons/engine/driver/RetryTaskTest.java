// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.NodeView;
import sandstore.lessons.Learner;
import sandstore.lessons.script.LearnersText;
import sandstore.wire.NodeId;

/** A slip costs neither an answer nor a second reading, and it leaves no trace. */
@Tag("slow")
final class RetryTaskTest {
  private static final String LESSON =
      """
      ---
      format: 3
      id: slip
      title: Slip
      topology: raft
      concepts: [majority]
      sources: [Raft 5]
      ---
      ## Alone
      A long introduction.
      ```lab
      # quiet
      put --text blue /flag
      ```
      <!-- evidence: logs -->
      ```predict id=alone
      Does node3 write alone?
      a) Yes, of course.
      b) No.
      when: seen('OperationFailed', event.path == '/left') || seen('OperationUnknown', event.path == '/left')
      right a: false
      right b: true
      because: It has no majority.
      ```
      ```try id=write
      Cut node3 off, and ask it for /left. This is term {term}.
      check cut: faults.size() > 0
      step cut: isolate node3
      check tried: seen('OperationFailed', event.path == '/left') || seen('OperationUnknown', event.path == '/left')
      step tried: mkdir /left --at node3 --timeout 1s
      stuck a-majority-was-asked: seen('OperationOk', event.path == '/left')
      ```
      ```hint for=write
      1. Use --at.
      ```
      <details>

      ```solution for=write
      isolate node3
      ! mkdir /left --at node3 --timeout 1s
      ```
      </details>
      """;

  @TempDir private Path home;
  private Lab lab;
  private Learner learner;

  @BeforeEach
  void reachTheTask() throws IOException {
    Files.writeString(home.resolve("10-slip.md"), LESSON);
    lab = new LocalLab(TestNodes.withoutElections(home));
    learner = new Learner(lab);
    var unused = lab.addReplyListener(learner::collect);
    assertThat(learner.types("lesson start 10-slip.md"))
        .contains("A long introduction")
        .doesNotContain("put --text", "memory", "is up");
    assertThat(learner.types("no")).contains("noted: b");
  }

  @AfterEach
  void close() {
    lab.close();
  }

  private void solve() {
    learner.types("isolate node3; mkdir /left --at node3 --timeout 1s");
    await()
        .untilAsserted(() ->
            assertThat(learner.output())
                .containsSubsequence(
                    "Right. You said b) No.",
                    "Seen: mkdir /left",
                    "the logs before",
                    "the logs after",
                    "done"));
  }

  @Test
  void faultsAloneAreTakenBackInPlace() {
    Cluster first = lab.cluster().orElseThrow();
    assertThat(learner.types("kill node2; slow node1 -> node3 5ms; clock stop; retry"))
        .contains("the lesson lets the clock run")
        .contains("you are back at the start of this task; task shows it again");
    assertThat(lab.cluster()).containsSame(first);
    assertThat(learner.types("status")).contains("faults: none").doesNotContain("dead");
    solve();
  }

  @Test
  void aNodeThatWasBehindIsBehindAgain() throws IOException {
    String behind = LESSON.replace("put --text blue /flag", "kill node2\nrepeat 5 mkdir /missed$i");
    Files.writeString(home.resolve("behind.md"), behind);
    learner.types("lesson start behind.md --again; b");
    lab.cluster().orElseThrow().settle();
    long written = lastIndex(1);
    assertThat(lastIndex(2)).isLessThan(written);
    learner.types("start node2");
    await().until(() -> lastIndex(2) >= written);

    String reply = learner.types("retry");

    assertThat(lastIndex(2)).as(reply).isLessThan(written);
    assertThat(reply).contains("back at the start of this task, on a new cluster");
  }

  private long lastIndex(int node) {
    return lab.view().node(NodeId.of(node)).orElseThrow().lastIndex();
  }

  @Test
  void aRetryLeavesNoEntryOfTheFailedAttempt() {
    learner.types("lesson start majority-copy; mkdir /blue --at node1 --timeout 1s");
    assertThat(learner.types("deliver node1 -> node4; retry")).contains("on a new cluster");
    assertThat(learner.types("log node1; log node4")).contains("/base").doesNotContain("/blue");
  }

  @Test
  void anEarlyWriteIsGoneWhenTheTaskBegins() {
    lab.showCards(true);
    learner.types("lesson start majority-copy; mkdir /blue --at node1 --timeout 1s");
    assertThat(learner.types("next")).contains("has restored the cluster");
    assertThat(learner.types("log node1")).contains("/base").doesNotContain("/blue");
  }

  @Test
  void aForgottenOptionIsStoppedOnceAndThenRepaired() {
    learner.types("isolate node3; hint");
    assertThat(learner.types("mkdir /left")).contains("this step needs --at node3");
    assertThat(learner.types("mkdir /left; hint")).contains("made /left", "Type retry");
    assertThat(learner.types("clock stop; cat /flag")).contains("waits for the stopped clock");
    assertThat(learner.types("retry")).contains("back at the start of this task, on a new cluster");
    solve();
    assertThat(learner.types("next; lesson submit work.zip; lesson grade work.zip --lessons ."))
        .containsPattern("work +1 +1 of 1 +1 of 1")
        .doesNotContain("Remarks");
  }

  @Test
  void aChangedFileAndAnotherLeaderAreRestored() {
    assertThat(learner.types("put --text red /flag; transfer node2; kill node1; retry; cat /flag"))
        .endsWith("blue")
        .doesNotContain("introduction");
    assertThat(lab.view().leader().map(NodeView::id)).contains(NodeId.of(1));
    assertThat(learner.types("task")).contains("term " + lab.view().term() + ".");
    solve();
  }

  @Test
  void aWipedMajorityNeedsANewClusterButKeepsTheAnswer() {
    assertThat(learner.types("kill all; wipe all; retry"))
        .contains("on a new cluster")
        .doesNotContain("introduction");
    solve();
  }

  @Test
  void comingBackShowsOnlyTheTask() {
    Cluster first = lab.cluster().orElseThrow();
    assertThat(learner.types("lesson start 10-slip.md"))
        .contains("Cut node3 off")
        .doesNotContain("introduction");
    assertThat(lab.cluster()).containsSame(first);
    assertThat(learner.types("lesson quit; lesson start 10-slip.md"))
        .contains("Cut node3 off")
        .doesNotContain("introduction", "write alone?");
    solve();
  }

  @Test
  void aResumedLessonSaysThatItsPastMayDiffer() {
    assertThat(learner.types("lesson start bit-rot; a; lesson quit")).doesNotContain("can differ");
    assertThat(learner.types("lesson start bit-rot")).contains("on a new cluster", "can differ");
    lab.showCards(true);
    learner.types("back");
    assertThat(lab.card().notice()).contains("an earlier cluster");
  }

  @Test
  void aReviewShowsTheLearnersOwnCluster() {
    learner.types("lesson start bit-rot; a; skip; lesson quit");
    assertThat(learner.types("review"))
        .contains("up raft --nodes 3", "Your cluster at that moment", "node3");
  }

  @Test
  void aSlipDoesNotGradeThePrediction() {
    learner.types("lesson start bit-rot; c; corrupt node2 /fable; get /fable copy --from node3");
    await()
        .untilAsserted(() ->
            assertThat(learner.output())
                .contains("does not test your prediction")
                .doesNotContain("You said"));
    learner.types("retry; corrupt node2 /fable; get /fable copy --from node2");
    await().untilAsserted(() -> assertThat(learner.output()).contains("Right. You said c)"));
  }

  @Test
  void aSpoiledTaskCanBeSkippedAndEarnsNoCredit() {
    assertThat(learner.types("mkdir /left --at node1; skip")).contains("the lesson has done it");
    assertThat(lab.view().faults()).isNotEmpty();
    assertThat(learner.types("lesson submit work.zip; lesson grade work.zip --lessons ."))
        .contains("0 of 1")
        .doesNotContain("Remarks");
  }

  @Test
  void aLessonWithoutSolutionsIsSkippedByItsSteps() throws IOException {
    Files.writeString(home.resolve("packed.md"), LearnersText.of(LESSON));
    assertThat(learner.types("lesson start packed.md --again; b; skip"))
        .contains("the lesson has done it", "You said b");
    assertThat(learner.types("lesson submit work.zip; lesson grade work.zip --lessons ."))
        .contains("0 of 1")
        .doesNotContain("Remarks");
  }
}
