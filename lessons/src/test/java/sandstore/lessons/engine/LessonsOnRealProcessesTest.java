package sandstore.lessons.engine;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import sandstore.TestNodes;
import sandstore.lessons.script.Lesson;

/**
 * Each lesson's solutions lead to its goals, and each wrong path does not, on clusters of real
 * processes. Every build plays the solutions, {@code -Pprove} all. {@code lesson test --all --times
 * 20} is the same, more often.
 */
@Execution(ExecutionMode.CONCURRENT) // most of the time of a wrong path it waits
@Tag("slow")
class LessonsOnRealProcessesTest {
  private static final int NODES_AT_ONCE = 9;

  @TempDir static Path scratch;

  /** The solutions of each lesson. */
  @TestFactory
  Stream<DynamicContainer> goesAsItSays() {
    return played(walks -> walks.stream().filter(w -> w.name().equals("solutions")).toList());
  }

  @TestFactory
  @Tag("prove")
  Stream<DynamicContainer> everyPathGoesAsItSays() {
    return played(walks -> walks);
  }

  /** These lessons depend most on timers. Each run of a puzzle has another seed. */
  @TestFactory
  @Tag("prove")
  Stream<DynamicContainer> solutionsPassTenTimes() {
    Set<String> timed =
        Set.of(
            "cap",
            "read-your-writes",
            "leases",
            "fencing",
            "partial-partitions",
            "amnesia",
            "forced-recovery",
            "repair-storms");
    LessonTrial trial = new LessonTrial(TestNodes.settings(scratch), NODES_AT_ONCE);
    return LessonCatalog.graded().stream()
        .filter(lesson -> lesson.isPuzzle() || timed.contains(lesson.id()))
        .map(
            lesson ->
                DynamicContainer.dynamicContainer(
                    lesson.id(),
                    tests(
                        IntStream.rangeClosed(1, 10)
                            .mapToObj(seed -> trial.walks(lesson.withSeed(seed), false).get(0))
                            .toList())));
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

  @TestFactory
  @Tag("prove")
  Stream<DynamicContainer> hintsHelpInEveryLesson() {
    LessonTrial trial = new LessonTrial(TestNodes.settings(scratch), NODES_AT_ONCE);
    return LessonCatalog.lessons().stream()
        .map(
            lesson ->
                DynamicContainer.dynamicContainer(
                    lesson.id(),
                    tests(List.of(trial.detours(lesson, 1), trial.detours(lesson, 2)))));
  }

  private static Stream<DynamicContainer> played(UnaryOperator<List<LessonTrial.Walk>> chosen) {
    LessonTrial trial = new LessonTrial(TestNodes.settings(scratch), NODES_AT_ONCE);
    return LessonCatalog.graded().stream()
        .filter(lesson -> !LessonTrial.needsIdleProcessors(lesson))
        .map(
            lesson ->
                DynamicContainer.dynamicContainer(
                    lesson.id(), tests(chosen.apply(trial.walks(lesson.withSeed(1), true)))));
  }

  private static Stream<DynamicTest> tests(List<LessonTrial.Walk> walks) {
    return walks.stream()
        .map(
            walk ->
                DynamicTest.dynamicTest(
                    walk.name(), () -> assertThat(walk.play().call().problem()).isEmpty()));
  }
}
