// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.trial;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.math.Quantiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.TestNodes;
import sandstore.lab.FaultState;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.cluster.Cluster;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.machine.Phase;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/**
 * After a wrong move and {@code retry}, and after a resume, each task begins as it does for a first
 * arrival. {@code -Dlessons=cap,lock} chooses lessons. The times are printed, not asserted.
 */
@Tag("slow")
final class WayBackTest {
  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final Map<String, List<Double>> SECONDS = new ConcurrentSkipListMap<>();

  @TempDir private Path folder;

  static Stream<String> lessons() {
    String chosen = System.getProperty("lessons", ".*").replace(',', '|');
    return LessonCatalog.lessons().stream()
        .filter(lesson -> TestNodes.usesProcesses() || !LessonTrial.needsProcesses(lesson))
        .map(Lesson::id)
        .filter(id -> id.matches(chosen));
  }

  @Test
  void inAShortLesson() throws Exception {
    play("uncommitted-tails");
  }

  @Tag("prove")
  @ParameterizedTest
  @MethodSource("lessons")
  void inEachLesson(String id) throws Exception {
    play(id);
  }

  @AfterAll
  static void printTimes() {
    SECONDS.forEach(
        (what, all) ->
            System.out.printf(
                Locale.ROOT,
                "way back: %s, median of %d: %.1f s%n",
                what,
                all.size(),
                Quantiles.median().compute(all)));
  }

  private void play(String id) throws Exception {
    Lesson lesson = Iterables.find(LessonCatalog.lessons(), each -> each.id().equals(id));
    SplittableRandom random = new SplittableRandom(id.hashCode());
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      timed("up raft", lab, "up raft");
      lab.runOrThrow("down; reset");
      SimulatedLearner learner =
          new SimulatedLearner(lab, lesson, line -> lab.run(line, reply -> {}), Duration.ZERO);
      learner.start("");
      while (learner.session().state().phase() != Phase.FINISHED) {
        ScreenPart.Task task = learner.openTask().orElse(null);
        if (task != null) {
          List<String> first = traces(lab);
          String move =
              WrongMoves.draw(
                  task, learner.session().checks().help(task).nextLine(), lab.view(), random);
          var unused = Detour.typeWithin(lab, move, PATIENCE);
          timed("retry", lab, "retry");
          assertThat(traces(lab)).as("%s, after %s and retry", task.id(), move).isEqualTo(first);
          lab.runOrThrow("lesson quit");
          timed("resume", lab, "lesson start " + id);
          assertThat(learner.openTask()).contains(task);
          assertThat(traces(lab)).as("%s, after a resume", task.id()).isEqualTo(first);
        }
        learner.step();
      }
    }
  }

  private static void timed(String what, Lab lab, String line) {
    long start = System.nanoTime();
    lab.runOrThrow(line);
    SECONDS
        .computeIfAbsent(what, key -> new CopyOnWriteArrayList<>())
        .add((System.nanoTime() - start) / 1e9);
  }

  /**
   * The faults, and each entry with a path that any log has had. Most lessons let any node lead, so
   * the names of nodes are left out. So are the random name of the folder of {@code bench}, and the
   * files of {@code users}, whose load runs all the time.
   */
  private static List<String> traces(Lab lab) {
    lab.cluster().ifPresent(Cluster::settle);
    FaultState faults = FaultState.of(lab.view());
    Stream<String> entries =
        lab.timeline().stream()
            .flatMap(events -> events.available())
            .flatMap(at -> at.event().getEntriesAppended().getOperationsList().stream())
            .filter(operation -> operation.contains(" /") && !operation.contains(" /users/"))
            .map(operation -> operation.replaceFirst("/bench-\\p{XDigit}+", "/bench"))
            .distinct();
    return Stream.concat(
            Stream.of(
                    faults.processes().values(), faults.links(), faults.nodeRules(), faults.holds())
                .flatMap(Collection::stream)
                .map(fault -> fault.toString().replaceAll("node\\d+", "node")),
            entries)
        .sorted()
        .toList();
  }
}
