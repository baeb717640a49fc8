// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.card.Card;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.NodeView;
import sandstore.lessons.Learner;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.machine.LessonStep;
import sandstore.lessons.engine.machine.Phase;
import sandstore.lessons.engine.trial.LessonTrial;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;
import sandstore.wire.NodeId;

/** A learner who does no task still reaches the end of a lesson. */
@Tag("slow")
final class SkippedTasksTest {
  private static final int MAX_CARDS = 200;

  @TempDir private Path home;

  @Test
  void eachTaskIsSkippedAfterAReturn() {
    play("chunks", (lesson, task) -> List.of("lesson quit; lesson start chunks"));
  }

  @Test
  void aTaskIsSkippedAfterTheRepairHasEmptiedItsNode() {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(home))) {
      lab.runOrThrow("lesson start repair-storms; answer a; kill node4");
      lab.runOrThrow(
          "wait nodes.all(n, !n.alive || n.chunks == 16) && underReplicated == 0 within 60s");
      Cluster repaired = lab.cluster().orElseThrow();
      long starts = repaired.view().node(NodeId.of(4)).orElseThrow().incarnation();

      assertThat(new Learner(lab).types("skip")).contains("the lesson has done it");
      // On that cluster, the solution could only wait for its timeout.
      assertThat(repaired.view().node(NodeId.of(4)).map(NodeView::incarnation)).contains(starts);
    }
  }

  @Test
  void aLeaderThatWasKilledDuringATextLeadsAgain() {
    try (Lab lab = new LocalLab(TestNodes.withoutElections(home))) {
      lab.showCards(true);
      assertThat(new Learner(lab).types("lesson start election-restriction; kill node1; next"))
          .contains("has restored the cluster");
      assertThat(lab.view().leader().map(NodeView::id)).contains(NodeId.of(1));
      assertThat(lab.card().kind()).isEqualTo(Card.Kind.TASK);
    }
  }

  /** {@code -Dlessons=cap,lock} chooses lessons. */
  static Stream<String> lessons() {
    String chosen = System.getProperty("lessons", ".*").replace(',', '|');
    return LessonCatalog.lessons().stream()
        .filter(lesson -> !LessonTrial.needsIdleProcessors(lesson))
        .map(Lesson::id)
        .filter(id -> id.matches(chosen));
  }

  @Tag("prove")
  @ParameterizedTest
  @MethodSource("lessons")
  void eachTaskOfTheCourseIsSkippedHalfDone(String id) {
    play(
        id,
        (lesson, task) -> {
          List<TypedLine> solution = lesson.solutionOf(task.id()).orElseThrow().lines();
          int last = solution.stream().map(TypedLine::isShown).toList().lastIndexOf(true);
          return last > 0
              ? solution.stream().limit(last).map(TypedLine::text).toList()
              : List.of("retry");
        });
  }

  /** Answers each question, and skips each task after some lines. Each answer must be graded. */
  private void play(String id, BiFunction<Lesson, ScreenPart.Task, List<String>> beforeSkip) {
    Lesson lesson =
        LessonCatalog.lessons().stream()
            .filter(each -> each.id().equals(id))
            .findFirst()
            .orElseThrow();
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      Learner learner = new Learner(lab);
      List<String> answered = new ArrayList<>();
      lab.showCards(true);
      lab.runOrThrow("lesson start " + id);
      for (int cards = 0; cards < MAX_CARDS && !isFinished(lab); cards++) {
        LessonSession session = LessonSession.in(lab);
        Phase phase = session.state().phase();
        LessonStep step = session.steps().get(session.state().place());
        if (phase == Phase.WORKING && !session.steps().task(step).guidance().unaided()) {
          ScreenPart.Task task = session.steps().task(step);
          beforeSkip.apply(lesson, task).forEach(learner::types);
          assertThat(learner.types("skip"))
              .as("%s, %s", id, task.id())
              .doesNotContain("describes a run in which it was done", "cannot go on");
        } else if (phase == Phase.ASKING) {
          answered.add(session.steps().question(step).id());
          assertThat(learner.types("answer a")).as(lab.position()).doesNotContain("cannot go on");
        } else {
          assertThat(learner.types("skip"))
              .as("%s, %s", id, lab.position())
              .doesNotContain("cannot go on", "has restored");
        }
      }
      assertThat(isFinished(lab)).as(lab.position()).isTrue();
      assertThat(LearnerProgress.in(lab.home()).predictions(id))
          .map(LearnerProgress.Prediction::question)
          .as(id)
          .containsAll(answered);
    }
  }

  private static boolean isFinished(Lab lab) {
    return LessonSession.in(lab).state().phase() == Phase.FINISHED;
  }

  @Test
  void skipMovesOnIfNoSolutionWorks() throws IOException {
    Function<String, String> task =
        id ->
            "## "
                + id
                + "\n```try id="
                + id
                + "\nStore a file.\ncheck stored: files > 0\n```\n```hint for="
                + id
                + "\n1. Use put.\n```\n";
    Function<String, String> solution = id -> "```solution for=" + id + "\ncat /missing\n```\n";
    Files.writeString(
        home.resolve("own.md"),
        "---\nformat: 2\nid: own\ntitle: Own\ntopology: basic\nconcepts: [file]\nsources: [GFS]\n---\n"
            + task.apply("one")
            + task.apply("two")
            + "\n<details>\n\n"
            + solution.apply("one")
            + solution.apply("two")
            + "\n</details>\n");
    try (Lab lab = new LocalLab(TestNodes.settings(home))) {
      assertThat(new Learner(lab).types("lesson start own.md; skip; skip"))
          .contains("could not restore")
          .doesNotContain("has done it");
      assertThat(isFinished(lab)).isTrue();
    }
  }
}
