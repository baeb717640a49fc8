// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.machine;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.lessons.card.CardSplitter;
import sandstore.lessons.engine.machine.LessonStep.Kind;
import sandstore.lessons.script.CardSpan;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.Puzzle;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/** A lesson as one list of steps. A place in the lesson is an index of that list. Immutable. */
public final class LessonSteps {
  private final Lesson lesson;
  private final List<LessonStep> steps = new ArrayList<>();

  /** The hidden lines that prepare a puzzle come before its screen. */
  public LessonSteps(Lesson lesson) {
    this.lesson = lesson;
    addLines(lesson.puzzle().map(Puzzle::setup).orElse(List.of()), 0, -1, false);
    for (int screen = 0; screen < lesson.screens().size(); screen++) {
      List<ScreenPart> parts = lesson.screens().get(screen).parts();
      add(Kind.SCREEN, screen, -1, false);
      for (CardSpan card : lesson.screens().get(screen).cards()) {
        boolean hasText = !CardSplitter.isSilent(parts.subList(card.first(), card.end()));
        add(Kind.CARD, screen, card.first(), hasText);
        for (int part = card.first(); part < card.end(); part++) {
          if (parts.get(part) instanceof ScreenPart.Typing block) {
            add(Kind.BLOCK, screen, part, hasText);
            addLines(block.lines(), screen, part, hasText);
          }
          add(kindOf(parts.get(part)), screen, part, hasText);
        }
      }
      add(Kind.SCREEN_END, screen, parts.size(), false);
    }
  }

  private void add(Kind kind, int screen, int part, boolean hasText) {
    steps.add(new LessonStep(kind, screen, part, hasText, Optional.empty()));
  }

  private void addLines(List<TypedLine> lines, int screen, int part, boolean hasText) {
    lines.forEach(
        line -> steps.add(new LessonStep(Kind.LINE, screen, part, hasText, Optional.of(line))));
  }

  private static Kind kindOf(ScreenPart part) {
    if (part instanceof ScreenPart.Task task) {
      return task.byLearner() ? Kind.TASK : Kind.EXPECT;
    }
    return part instanceof ScreenPart.Question ? Kind.QUESTION : Kind.TEXT;
  }

  public Lesson lesson() {
    return lesson;
  }

  public LessonStep get(int place) {
    return steps.get(place);
  }

  public int size() {
    return steps.size();
  }

  /** The part of a step, which must be inside a screen. */
  public ScreenPart part(LessonStep step) {
    return lesson.screens().get(step.screen()).parts().get(step.part());
  }

  /** The task of a step of the kind {@code TASK} or {@code EXPECT}. */
  public ScreenPart.Task task(LessonStep step) {
    return (ScreenPart.Task) part(step);
  }

  /** The question of a step of the kind {@code QUESTION}. */
  public ScreenPart.Question question(LessonStep step) {
    return (ScreenPart.Question) part(step);
  }

  /** The place at which a part begins; with the part -1, the place at which the screen begins. */
  public int placeOf(int screen, int part) {
    Kind inside = part < 0 ? Kind.LINE : Kind.CARD;
    return Iterables.indexOf(
        steps, step -> step.screen() == screen && step.part() == part && !step.is(inside));
  }

  /** The place after the last line of the block that has a line at this place. */
  int endOfBlock(int place) {
    return place + Iterables.indexOf(steps.subList(place, size()), step -> !step.is(Kind.LINE));
  }

  /** The steps of the same screen after this place. */
  public List<LessonStep> restOfScreen(int place) {
    return steps.subList(place + 1, size()).stream()
        .takeWhile(step -> step.screen() == get(place).screen())
        .toList();
  }

  /** The steps of the same screen before this place. */
  List<LessonStep> screenBefore(int place) {
    return steps.subList(Math.min(place, placeOf(get(place).screen(), -1)), place);
  }

  boolean isUnaided(LessonStep step) {
    return step.is(Kind.TASK) && task(step).guidance().unaided();
  }

  /** Whether the lab can do this task. Nothing builds on an unaided one, so it stays undone. */
  boolean isSolvable(LessonStep step) {
    return step.is(Kind.TASK)
        && !isUnaided(step)
        && (lesson.solutionOf(task(step).id()).isPresent()
            || !task(step).guidance().steps().isEmpty());
  }

  /** Whether the guided screens, or all screens, end with this one. */
  public boolean hasSummary(int screen) {
    return screen + 1 >= lesson.guidedScreens();
  }

  /** The place at which the lesson's usual cluster is new: its start, or its unaided screen. */
  int clusterStart(int place) {
    int screen = get(place).screen();
    return screen > 0 && lesson.screens().get(screen).unaided() ? placeOf(screen, -1) : 0;
  }

  /**
   * The place from which a replay on a new cluster reaches the target. That is the last line that
   * starts a cluster from nothing, or else {@link #clusterStart}. If the target's own card begins
   * by replacing the cluster, nothing needs a replay.
   */
  int replayStart(int target) {
    if (lesson.setup().up().isPresent()
        && steps.subList(target, size()).stream()
            .dropWhile(step -> step.is(Kind.SCREEN, Kind.CARD))
            .dropWhile(step -> step.is(Kind.TEXT, Kind.BLOCK) || step.runs("down"))
            .limit(1)
            .anyMatch(step -> step.runs("reset"))) {
      return target;
    }
    int first = clusterStart(target);
    for (int place = target - 1; place > first; place--) {
      // The checks of the target's screen begin again, so its earlier tasks must be done again.
      boolean losesTask =
          get(place).screen() == get(target).screen()
              && screenBefore(place).stream().anyMatch(step -> step.is(Kind.TASK, Kind.EXPECT));
      if (get(place).runs("up") && get(place - 1).runs("reset") && !losesTask) {
        return place;
      }
    }
    return first;
  }

  /** Whether the checks of the screen can begin again at this place, and miss no event. */
  boolean canRestartChecksAt(int place) {
    return screenBefore(place).stream().noneMatch(step -> step.is(Kind.TASK, Kind.EXPECT))
        && screenBefore(place).stream()
            .dropWhile(step -> !step.is(Kind.QUESTION))
            .noneMatch(step -> step.is(Kind.LINE));
  }
}
