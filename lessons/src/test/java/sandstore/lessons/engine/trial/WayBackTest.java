// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.trial;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import com.google.common.hash.Hashing;
import com.google.common.math.Quantiles;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.machine.Phase;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.wire.settings.TopologyFeature;

/**
 * After a wrong move and {@code retry}, and after a resume, each task begins as it does for a first
 * arrival; see {@link ClusterFacts}. {@code -Dlessons=cap,lock} chooses lessons. The times are
 * printed, not asserted.
 */
@Tag("slow")
final class WayBackTest {
  private static final Duration PATIENCE = Duration.ofSeconds(3);
  private static final Duration START = Duration.ofMinutes(1);
  private static final int DRAWS = 3;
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

  @Test
  void theFactsIncludeContentsMembersAndRoles() {
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      lab.runOrThrow("up replicated; mkdir /d; put --text a /d/f; cut client -> node1; kill node3");
      assertThat(ClusterFacts.of(lab))
          .contains(
              "file /d/f, version 1, 1 bytes, SHA-256 " + Hashing.sha256().hashString("a", UTF_8),
              "attempted put /d/f")
          .anyMatch(fact -> fact.contains("to: \"leader\""))
          .filteredOn(fact -> fact.startsWith("replicated "))
          .hasSize(3)
          .anyMatch(member -> member.endsWith("EXITED: follower"));
    }
  }

  @Test
  void withoutALeaderTheFactsIncludeEachReplica() {
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      lab.runOrThrow("up leaderless --nodes 3; put --text a /k --w 3");
      lab.runOrThrow("partition node1,node2 | node3; put --text b /k --via node1");
      assertThat(ClusterFacts.of(lab))
          .filteredOn(fact -> fact.startsWith("replica "))
          .containsExactlyInAnyOrder(replicaOf("a"), replicaOf("b"), replicaOf("b"));
    }
  }

  private static String replicaOf(String value) {
    return "replica of /k: [SHA-256 " + Hashing.sha256().hashString(value, UTF_8) + "]";
  }

  @Tag("prove")
  @ParameterizedTest
  @MethodSource("lessons")
  void inEachLesson(String id) throws Exception {
    play(id);
  }

  @AfterAll
  static void printTimes() {
    SECONDS.forEach((what, all) ->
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
      learner.start();
      while (learner.session().state().phase() != Phase.FINISHED) {
        ScreenPart.Task task = learner.openTask().orElse(null);
        if (task != null) {
          List<String> first = ClusterFacts.of(lab);
          String next = learner.session().checks().help(task).nextLine();
          String move =
              makeWrongMove(lab, first, () -> WrongMoves.draw(task, next, lab.view(), random));
          timed("retry", lab, "retry");
          assertThat(ClusterFacts.of(lab))
              .as("%s, after %s and retry", task.id(), move)
              .isEqualTo(first);
          lab.runOrThrow("lesson quit");
          timed("resume", lab, "lesson start " + id);
          assertThat(learner.openTask()).as("after %s and a resume", move).contains(task);
          assertThat(ClusterFacts.of(lab)).as("%s, after a resume", task.id()).isEqualTo(first);
        }
        learner.step();
      }
    }
  }

  /** The lab refuses some moves, and others only look. Returns the first one with an effect. */
  private static String makeWrongMove(Lab lab, List<String> before, Supplier<String> draw)
      throws InterruptedException {
    List<String> moves = new ArrayList<>(Stream.generate(draw).limit(DRAWS).distinct().toList());
    String write = lab.view().has(TopologyFeature.NAMESPACE) ? "mkdir" : "put --text x";
    moves.add(lab.cluster().isEmpty() ? "up basic" : write + " /wrong --timeout 1s");
    for (String move : moves) {
      var unused = Detour.typeWithin(lab, move, move.startsWith("up ") ? START : PATIENCE);
      if (!ClusterFacts.of(lab).equals(before)) {
        return move;
      }
      lab.runOrThrow("retry"); // otherwise a read and the next move may solve the task together
    }
    throw new AssertionError("none of these moves had an effect: " + moves);
  }

  private static void timed(String what, Lab lab, String line) {
    long start = System.nanoTime();
    lab.runOrThrow(line);
    SECONDS
        .computeIfAbsent(what, key -> new CopyOnWriteArrayList<>())
        .add((System.nanoTime() - start) / 1e9);
  }
}
