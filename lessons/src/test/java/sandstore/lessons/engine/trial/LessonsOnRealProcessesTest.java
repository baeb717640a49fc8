package sandstore.lessons.engine.trial;

import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicContainer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.api.parallel.Isolated;
import sandstore.OnProcesses;
import sandstore.TestNodes;
import sandstore.lessons.catalog.LessonCatalog;

/**
 * Plays the paths of all lessons on processes. {@code lesson test --all --times 20} plays them more
 * often.
 */
@Isolated
@Tag("slow")
@OnProcesses
class LessonsOnRealProcessesTest {

  private static final int NODES_AT_ONCE = 9;

  @TempDir static Path scratch;

  @TestFactory
  @Tag("prove")
  @Execution(ExecutionMode.CONCURRENT) // a wrong path mostly waits
  Stream<DynamicContainer> everyPathGoesAsItSays() {
    return LessonPathsTest.play(
        new LessonTrial(TestNodes.settings(scratch), NODES_AT_ONCE), lesson -> true, true);
  }

  /** These lessons depend most on timers. Each run of a puzzle has another seed. */
  @TestFactory
  @Tag("prove")
  @Execution(ExecutionMode.CONCURRENT)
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
        .map(lesson ->
            DynamicContainer.dynamicContainer(
                lesson.id(),
                LessonPathsTest.tests(
                    IntStream.rangeClosed(1, 10)
                        .mapToObj(seed -> trial.walks(lesson.withSeed(seed), false).get(0))
                        .toList())));
  }

  /** {@link LessonsWithLoadTest} has the lessons that need idle processors. */
  @TestFactory
  @Tag("prove")
  @Execution(ExecutionMode.CONCURRENT)
  Stream<DynamicContainer> hintsHelpInEveryLesson() {
    LessonTrial trial = new LessonTrial(TestNodes.settings(scratch), NODES_AT_ONCE);
    return LessonCatalog.lessons().stream()
        .filter(lesson -> !LessonTrial.needsIdleProcessors(lesson))
        .map(lesson ->
            DynamicContainer.dynamicContainer(
                lesson.id(),
                LessonPathsTest.tests(
                    List.of(trial.detours(lesson, 1), trial.detours(lesson, 2)))));
  }
}
