// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.lessons;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import sandstore.benchmarks.figures.BenchmarkSuite;
import sandstore.benchmarks.figures.MeasuredFigure;
import sandstore.benchmarks.figures.TestBed;
import sandstore.lab.Lab;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.engine.machine.LessonStep;
import sandstore.lessons.engine.machine.LessonSteps;
import sandstore.lessons.engine.machine.Phase;
import sandstore.lessons.script.Lesson;

/**
 * Plays the course, skips its tasks, and measures each wait of the learner. At the last guided
 * task, it leaves the lesson and resumes it, which replays all before that task. A {@code retry}
 * there costs the same. {@code SANDSTORE_LESSONS=cap,lock} chooses lessons.
 */
@AutoService(BenchmarkSuite.class)
public final class LessonWaitSuite extends BenchmarkSuite {
  private static final double GOAL_SECONDS = 10;

  /** A longer wait is named in the progress. */
  private static final double NAMED_SECONDS = 2;

  private enum Wait {
    START,
    CARD,
    SKIP,
    RESUME
  }

  public LessonWaitSuite() {
    super("lesson-waits", 66, Runs.ON_REQUEST);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    String chosen = System.getenv().getOrDefault("SANDSTORE_LESSONS", ".*").replace(',', '|');
    Map<Wait, List<Double>> seconds = new EnumMap<>(Wait.class);
    for (Lesson lesson : LessonCatalog.lessons()) {
      if (lesson.id().matches(chosen)) {
        try (Lab lab = bed.emptyLab()) {
          new Player(bed, lab, lesson, seconds).play();
        }
      }
    }
    List<MeasuredFigure> figures = new ArrayList<>();
    seconds.forEach((wait, all) ->
        figures.add(new MeasuredFigure("wait for a " + word(wait), all, "s", GOAL_SECONDS)));
    return figures;
  }

  private static String word(Wait wait) {
    return wait.name().toLowerCase(Locale.ROOT);
  }

  private record Player(TestBed bed, Lab lab, Lesson lesson, Map<Wait, List<Double>> seconds) {
    void play() {
      lab.showCards(true);
      time(Wait.START, "lesson start " + lesson.id() + " --again");
      while (session().state().phase() != Phase.FINISHED) {
        if (session().state().phase() != Phase.WORKING) {
          boolean chooses =
              session().state().phase() == Phase.ASKING && !lab.card().choices().isEmpty();
          time(Wait.CARD, chooses ? "answer a" : "skip");
          continue;
        }
        if (isAtLastGuidedTask()) {
          lab.runOrThrow("lesson quit");
          time(Wait.RESUME, "lesson start " + lesson.id());
        }
        time(Wait.SKIP, "skip");
      }
      lab.runOrThrow("lesson quit");
    }

    private LessonSession session() {
      return LessonSession.in(lab);
    }

    private boolean isAtLastGuidedTask() {
      LessonSteps steps = session().steps();
      int last = -1;
      for (int place = 0; place < steps.size(); place++) {
        LessonStep step = steps.get(place);
        if (step.is(LessonStep.Kind.TASK) && !steps.task(step).guidance().unaided()) {
          last = place;
        }
      }
      return last == session().state().place();
    }

    private void time(Wait wait, String line) {
      long typed = System.nanoTime();
      lab.runOrThrow(line);
      double waited = (System.nanoTime() - typed) / 1e9;
      seconds.computeIfAbsent(wait, _ -> new ArrayList<>()).add(waited);
      if (waited > NAMED_SECONDS) {
        bed.progress()
            .accept(
                String.format(
                    Locale.ROOT, "%.1f s for a %s, to %s", waited, word(wait), lab.position()));
      }
    }
  }
}
