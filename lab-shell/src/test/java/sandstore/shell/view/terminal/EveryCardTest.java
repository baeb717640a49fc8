// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.trial.LessonTrial;
import sandstore.lessons.script.Lesson;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.FrameSize;
import sandstore.wire.transport.DaemonThreads;

/**
 * Plays the solutions of each lesson and puzzle, and draws every card at 80x24 and 120x36. {@link
 * DrawnCards} has the checks. {@link SolvedGrade} then grades the recording of the same play.
 *
 * <p>{@code -Dlessons=lock,cap} chooses lessons. {@code -Dcards.dump=FOLDER} writes their screens
 * as text.
 */
@Tag("slow")
final class EveryCardTest {
  private static final int NODES_AT_ONCE = 9;

  @TempDir static Path scratch;

  /** Several clusters in a cold JVM stall each other long enough to start elections. */
  @BeforeAll
  static void loadTheClassesOfANode(@TempDir Path folder) {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(folder))) {
      lab.runOrThrow(
          "up raft; wait leader != '' within 30s; put --text a /a; cat /a; chunks /a; status; watch --once all");
    }
  }

  @TestFactory
  Stream<DynamicTest> everyCardIsShownWhole() {
    return play(
        scratch,
        TestNodes.usesProcesses() ? 1 : NODES_AT_ONCE / 3, // starting JVMs starve running ones
        lesson -> !LessonTrial.needsProcesses(lesson) && !LessonTrial.needsIdleProcessors(lesson));
  }

  /** One test for each chosen lesson. Lessons mostly wait, so several can be played at once. */
  static Stream<DynamicTest> play(Path folder, int atOnce, Predicate<Lesson> chosen) {
    List<String> ids =
        Splitter.on(',').omitEmptyStrings().splitToList(System.getProperty("lessons", ""));
    assertThat(ids).isSubsetOf(LessonCatalog.graded().stream().map(Lesson::id).toList());
    LessonTrial trial = new LessonTrial(TestNodes.settings(folder), NODES_AT_ONCE);
    ExecutorService threads = Executors.newFixedThreadPool(atOnce, new DaemonThreads("every-card"));
    List<DynamicTest> tests = new ArrayList<>();
    for (Lesson lesson : LessonCatalog.graded()) {
      if (chosen.test(lesson) && (ids.isEmpty() || ids.contains(lesson.id()))) {
        Future<List<String>> problems = threads.submit(() -> problems(trial, lesson.withSeed(1)));
        tests.add(
            DynamicTest.dynamicTest(
                lesson.id(),
                () -> assertThat(problems.get(10, TimeUnit.MINUTES)).as(lesson.id()).isEmpty()));
      }
    }
    threads.shutdown();
    return tests.stream();
  }

  private static List<String> problems(LessonTrial trial, Lesson lesson) throws Exception {
    List<String> problems = new ArrayList<>();
    Map<FrameSize, List<String>> screens = new HashMap<>();
    BiConsumer<FrameSize, Canvas> keep =
        (size, screen) ->
            screens
                .computeIfAbsent(size, key -> new ArrayList<>())
                .add(String.join("\n", screen.lines()) + "\n====");
    LessonTrial.Result result =
        trial
            .cards(
                lesson,
                lab ->
                    new DrawnCards(
                        lab,
                        problems,
                        keep,
                        () -> problems.addAll(SolvedGrade.problems(lab, lesson))))
            .play()
            .call();
    if (!result.passed()) {
      problems.add(result.problem());
    }
    String dump = System.getProperty("cards.dump");
    if (dump != null) {
      for (var drawn : screens.entrySet()) {
        String name =
            "%s-%sx%s.txt".formatted(lesson.id(), drawn.getKey().columns(), drawn.getKey().rows());
        Files.write(Files.createDirectories(Path.of(dump)).resolve(name), drawn.getValue());
      }
    }
    return problems;
  }
}
