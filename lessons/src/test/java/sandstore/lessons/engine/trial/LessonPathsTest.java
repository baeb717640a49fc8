package sandstore.lessons.engine.trial;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.Lesson;

/**
 * The wrong paths of a lesson do not reach its goals; {@code EveryCardTest} plays the solutions. So
 * a check that is always true fails here. The nodes run inside this JVM. Each wrong path needs a
 * cluster of its own, so only a share of them runs here; {@link LessonsOnRealProcessesTest} plays
 * all with {@code -Pprove}.
 */
@Execution(ExecutionMode.CONCURRENT) // a wrong path mostly waits
@Tag("slow")
class LessonPathsTest {
  private static final int NODES_AT_ONCE = 9;
  private static final Set<String> WITH_WRONG_PATHS =
      Set.of("elections", "stale-reads", "lock", "ghost-write");

  @TempDir static Path scratch;

  /** Several clusters in a cold JVM stall each other long enough to start elections. */
  @BeforeAll
  static void loadTheClassesOfANode(@TempDir Path folder) {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder))) {
      lab.runOrThrow(
          "up raft; wait leader != '' within 30s; put --text a /a; cat /a; chunks /a; status");
    }
  }

  @TestFactory
  Stream<DynamicContainer> wrongPathsFail() {
    LessonTrial trial = new LessonTrial(TestNodes.settings(scratch), NODES_AT_ONCE);
    assertThat(LessonCatalog.graded()).map(Lesson::id).containsAll(WITH_WRONG_PATHS);
    return play(
        trial,
        lesson -> WITH_WRONG_PATHS.contains(lesson.id()) && !LessonTrial.needsProcesses(lesson),
        false);
  }

  /** One short lesson. Its resets also start the S3 server again. */
  @Test
  void hintsHelpAfterWrongMoves() throws Exception {
    Lesson lock =
        LessonCatalog.lessons().stream()
            .filter(l -> l.id().equals("lock"))
            .findFirst()
            .orElseThrow();
    assertThat(
            new LessonTrial(TestNodes.settings(scratch), NODES_AT_ONCE)
                .detours(lock, 1)
                .play()
                .call()
                .problem())
        .isEmpty();
  }

  /** One test for each path of the chosen lessons, except those of {@link LessonsWithLoadTest}. */
  static Stream<DynamicContainer> play(
      LessonTrial trial, Predicate<Lesson> chosen, boolean withSolutions) {
    return LessonCatalog.graded().stream()
        .filter(chosen.and(lesson -> !LessonTrial.needsIdleProcessors(lesson)))
        .map(lesson ->
            DynamicContainer.dynamicContainer(
                lesson.id(),
                tests(
                    trial.walks(lesson.withSeed(1), true).stream()
                        .skip(withSolutions ? 0 : 1)
                        .toList())));
  }

  static Stream<DynamicTest> tests(List<LessonTrial.Walk> walks) {
    return walks.stream()
        .map(walk ->
            DynamicTest.dynamicTest(
                walk.name(),
                () -> {
                  LessonTrial.Result result = walk.play().call();
                  assertThat(result.problem())
                      .as("%s, %s", result.lesson(), result.path())
                      .isEmpty();
                }));
  }
}
