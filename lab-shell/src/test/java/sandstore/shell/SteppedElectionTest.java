// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.step.NextSteps;
import sandstore.lab.view.ClusterView;
import sandstore.shell.line.PromptDriver;

/**
 * By keys alone, a learner stops a write halfway, kills the leader, and steps through the election.
 */
@Tag("slow")
final class SteppedElectionTest {
  private static final int MAX_STEPS = 100;

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void anEntryOutlivesItsLeaderOnlyIfAFollowerHasIt(boolean delivered) throws IOException {
    try (Lab lab = new LocalLab(TestNodes.settings(folder));
        PromptDriver screen = new PromptDriver(lab, folder, new LabViews(lab, folder))) {
      // At the slow pace, a busy machine starts no election before the clock stops.
      lab.runOrThrow("up raft --pace slow; transfer node1; mkdir /first");
      Learner learner = new Learner(lab.timeline().orElseThrow(), screen);
      learner.press("watch\r", "H hold");
      learner.press("H", "‖ clock stopped");
      learner.press("f", "… waiting");
      learner.stepUntil(learner::isPutNext);
      long index = learner.putIndex();
      learner.seesRow(index + " put /file1 +┆t\\d┆ +· +·");
      if (delivered) {
        learner.press("m", "d deliver");
        learner.step("d");
        learner.seesRow(index + " put /file1 +┆t\\d┆ .*┆t\\d┆");
      }
      learner.press("n", "Details: node1");
      learner.press("k", "kill node1 → ");
      learner.stepUntil(
          view -> view.leader().filter(leader -> leader.commitIndex() >= index).isPresent());
      if (delivered) {
        learner.seesRow(index + " put /file1 +┆t\\d┆.*▐t\\d▌");
      } else {
        learner.press(
            "n" + "\033[D".repeat(learner.view().leader().orElseThrow().id().number() - 1),
            "Details: node1");
        learner.press("H", " live");
        learner.press("s", "start node1 → ");
        learner.seesRow(index + "≠ put /file1 +╳t\\d╳");
      }
      screen.types("q");
    }
  }

  /** Presses keys, and reads from the events when a step has ended. */
  private record Learner(EventTimeline events, PromptDriver screen) {
    void press(String keys, String effect) throws IOException {
      screen.types(keys);
      screen.sees(effect);
    }

    void seesRow(String pattern) {
      await().untilAsserted(() -> assertThat(screen.screen()).containsPattern(pattern));
    }

    void step(String key) throws IOException {
      long before = events.last();
      screen.types(key);
      await()
          .pollInterval(Duration.ofMillis(20))
          .until(() ->
              events
                  .available()
                  .anyMatch(at -> at.order() > before && at.event().hasClockStepped()));
      String sentence = view().clock().sentence();
      screen.sees(sentence.substring(0, Math.min(20, sentence.length())));
    }

    void stepUntil(Predicate<ClusterView> goal) throws IOException {
      for (int steps = 0; !goal.test(view()); steps++) {
        assertThat(steps).as("%s", screen.screen()).isLessThan(MAX_STEPS);
        step("N");
      }
    }

    ClusterView view() {
      return events.viewAt(events.last());
    }

    /** The index of the put's first entry; 0 before the leader appends it. */
    long putIndex() {
      String put = "CommitFile /file1";
      return events
          .available()
          .map(at -> at.event().getEntriesAppended())
          .filter(added -> added.getOperationsList().contains(put))
          .mapToLong(added -> added.getFirst() + added.getOperationsList().indexOf(put))
          .findFirst()
          .orElse(0);
    }

    boolean isPutNext(ClusterView view) {
      long index = putIndex();
      return index > 0
          && NextSteps.of(view, System.nanoTime()).messages().stream()
              .limit(1)
              .map(held -> held.message().getDetail())
              .anyMatch(detail ->
                  detail.getEntries() > 0
                      && detail.getPreviousIndex() + detail.getEntries() >= index);
    }
  }
}
