// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.view.ClockView;
import sandstore.lab.view.ClusterView;
import sandstore.wire.NodeId;

/** The command {@code clock}, as a learner uses it at the prompt. */
@Tag("slow")
final class ClockStepsTest {
  private static final int MAX_STEPS = 300;

  @TempDir private Path home;

  private static String sentence(TestLab lab, String line) {
    lab.ok(line);
    return String.valueOf(lab.result("clock").fields().get("sentence"));
  }

  /** Returns the sentences of the steps. */
  private static List<String> stepUntil(TestLab lab, Predicate<ClusterView> goal) {
    List<String> sentences = new ArrayList<>();
    while (!goal.test(lab.view())) {
      assertThat(sentences).hasSizeLessThan(MAX_STEPS);
      String sentence = sentence(lab, "clock next");
      assertThat(lab.view().clock().sentence()).isNotEmpty().isEqualTo(sentence);
      sentences.add(sentence);
    }
    return sentences;
  }

  private static List<String> stepThroughPut(TestLab lab) {
    lab.ok("mkdir /session"); // the first write of a client also opens its session
    lab.awaitQuiet();
    stepToRest(lab);
    long before = lastIndex(lab);
    lab.ok("put --text hello /a &");
    List<String> steps =
        stepUntil(
            lab,
            view ->
                lab.cluster()
                    .events()
                    .available()
                    .anyMatch(at -> at.event().getOperationOk().getKind().equals("put")));
    lab.ok("wait job 1");
    assertThat(lastIndex(lab)).isEqualTo(before + 1);
    assertThat(steps).hasSizeLessThanOrEqualTo(20);
    assertThat(String.join("\n", steps))
        .contains("stores chunk 0 of /a", "commits entry " + (before + 1));
    return steps;
  }

  private static void stepToRest(TestLab lab) {
    stepUntil(lab, view -> view.clock().sentence().startsWith("nothing is left to happen"));
  }

  private static long lastIndex(TestLab lab) {
    return lab.view().leader().orElseThrow().lastIndex();
  }

  private static String awaitBreakpoint(TestLab lab, String goal) {
    String sentence = sentence(lab, "wait clock == 'stopped' within 60s; clock");
    assertThat(lab.view().clock().reached()).isEqualTo(goal);
    assertThat(lab.view().clock().until()).isEmpty();
    return sentence;
  }

  @Test
  void aPutTakesOneEntryAndBreakpointsStopAtTheDecision() {
    try (TestLab lab = TestLab.withoutElections(home)) {
      lab.ok("up raft");
      assertThat(stepThroughPut(lab)).anyMatch(step -> step.endsWith("(Raft 5.3)"));
      stepToRest(lab);
      assertThat(lab.result("clock").fields().get("idle")).isEqualTo(true);

      String commit = sentence(lab, "mkdir /b &\nclock until commit within 60s");
      assertThat(commit).contains("committed entry");
      long index = Long.parseLong(commit.substring(commit.lastIndexOf(' ') + 1));
      assertThat(lab.view().nodeIds(node -> !node.leads() && node.commitIndex() == index))
          .isEmpty();
      assertThat(sentence(lab, "clock until job(2).done within 60s")).contains("late");

      lab.ok("clock until snapshot; snapshot node2 &");
      assertThat(awaitBreakpoint(lab, "snapshot")).startsWith("node2");

      lab.ok("clock until repair; corrupt node3 /a; scrub now &");
      awaitBreakpoint(lab, "repair");
      assertThat(
              stepUntil(
                  lab, view -> view.running().stream().allMatch(node -> node.corruptChunks() == 0)))
          .anyMatch(
              step -> step.startsWith("node3 gets") && step.contains("restore a missing copy"));
    }
  }

  @Test
  void anEntryOnOneFollowerSurvivesTheLeaderAndAnEntryOnNoneIsRemoved() throws Exception {
    try (TestLab lab = new TestLab(home)) {
      lab.ok("up raft; mkdir /session");
      lab.awaitQuiet();
      lab.ok("clock stop");
      long index = propose(lab, "/kept");
      String first = lab.leader();
      NodeId heir = lab.view().nodeIds(node -> !node.leads()).get(0);
      assertThat(sentence(lab, "clock next AppendEntries leader -> " + heir))
          .startsWith(heir + " accepts entry " + index);

      lab.ok("kill leader");
      List<String> election =
          stepUntil(
              lab, view -> view.leader().filter(node -> node.commitIndex() >= index).isPresent());
      assertThat(String.join("\n", election))
          .contains("election timeout", "votes for " + heir, heir + " wins term");
      lab.ok("clock run; wait job 1; start " + first + "; stat /kept");

      lab.awaitQuiet();
      lab.ok("clock stop");
      propose(lab, "/lost");
      String second = lab.leader();
      lab.ok("cancel 2; kill leader; clock until election within 60s");
      assertThat(lab.view().leader()).isEmpty();
      lab.ok(
          "clock run; mkdir /other --timeout 60s; clock until truncation; start " + second + " &");
      assertThat(awaitBreakpoint(lab, "truncation")).startsWith(second);
      assertThat(lab.run("clock run; stat /lost").message()).contains("no such");
    }
  }

  /** Steps until only the leader has the new entry, and returns its index. */
  private static long propose(TestLab lab, String folder) {
    stepToRest(lab);
    lab.ok("mkdir " + folder + " --timeout 60s &");
    long before = lastIndex(lab);
    lab.ok("wait held.exists(h, h.kind == 'Propose') within 60s");
    stepUntil(lab, view -> lastIndex(lab) > before);
    lab.ok("wait held.filter(h, h.kind == 'AppendEntries').size() == 2 within 60s");
    return lastIndex(lab);
  }

  @Test
  void aBackupStoresAPutAndTakesOver() {
    try (TestLab lab = new TestLab(home)) {
      lab.ok("up replicated --nodes 2");
      stepThroughPut(lab);
      lab.ok("kill leader");
      assertThat(stepUntil(lab, view -> view.leader().isPresent()))
          .anyMatch(step -> step.contains("makes itself the primary"));
    }
  }

  @Test
  void aSingleNodeStepsAndBadInputChangesNothing() {
    try (TestLab lab = new TestLab(home)) {
      lab.ok("up basic");
      for (String words :
          List.of(
              "halt",
              "stop node1",
              "run 2",
              "run 0",
              "run 1/0",
              "run 0/0",
              "run 1/101",
              "run -1",
              "run NaN",
              "next 5",
              "next node1.9",
              "until",
              "until elections",
              "until election",
              "until term >",
              "until job(9).done",
              "until commit within")) {
        assertThat(lab.run("clock " + words).status()).as(words).isEqualTo(2);
        assertThat(lab.view().clock()).as(words).isEqualTo(ClockView.NORMAL);
      }
      assertThat(lab.run("clock until leader == 'node9' within 10ms").status()).isEqualTo(1);
      assertThat(lab.view().clock().until()).isEmpty();
      lab.ok("clock until \"leader == 'node1'\"; expect clock == 'stopped'");
      lab.ok("clock run 1/3; expect clock == 'slow'; clock run");
      stepThroughPut(lab);
    }
  }
}
