// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.output;

import java.util.function.Function;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.engine.machine.LessonState;
import sandstore.lessons.engine.machine.LessonStep;
import sandstore.lessons.engine.machine.LessonSteps;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/**
 * Shows again what the learner has already reached, and runs nothing. An interface that draws cards
 * goes back card by card, and the prompt screen by screen. Not thread-safe.
 */
public final class LessonRecap {
  private final Lab lab;
  private final LessonSteps steps;
  private final Lesson lesson;
  private final LessonText texts;
  private final LessonCards cards;
  private final RunValues values;
  private final LearnerProgress progress;

  /** How many screens back the learner reads. */
  private int back;

  public LessonRecap(
      Lab lab,
      LessonSteps steps,
      LessonText texts,
      LessonCards cards,
      RunValues values,
      LearnerProgress progress) {
    this.lab = lab;
    this.steps = steps;
    this.lesson = steps.lesson();
    this.texts = texts;
    this.cards = cards;
    this.values = values;
    this.progress = progress;
  }

  /**
   * Goes one card or screen back.
   *
   * @throws UsageException at the first one
   */
  public void back(CommandContext context, LessonState state) {
    if (context.showsCards()) {
      if (!cards.back()) {
        throw new UsageException("this is the first card", "next goes on");
      }
    } else if (back == steps.get(state.place()).screen()) {
      throw new UsageException("this is the first screen", "next goes on");
    } else {
      back++;
      repeatScreen(context, state);
    }
  }

  /** Goes one card or screen on. Returns false if the learner is at the newest one already. */
  public boolean forward(
      CommandContext context, LessonState state, Function<LessonStep, TaskHelp> help) {
    if (context.showsCards()) {
      back = 0;
      return cards.forward();
    }
    if (back == 0) {
      cards.toLastCard();
      return false;
    }
    if (--back > 0) {
      repeatScreen(context, state);
    } else {
      task(context, state, help);
    }
    return true;
  }

  /** Ends the reading of earlier screens. */
  public void returnToPresent() {
    back = 0;
  }

  /** Returns to the present step, and shows it again. */
  public void task(CommandContext context, LessonState state, Function<LessonStep, TaskHelp> help) {
    back = 0;
    cards.toLastCard();
    LessonStep step = steps.get(state.place());
    switch (state.phase()) {
      case READING, NOT_READY, STOPPED -> texts.printCard(context, texts.card(cards.card()));
      case FINISHED -> texts.printCard(context, texts.end(lesson, progress));
      case SCREEN_END -> texts.printCard(context, texts.more(lesson, step.screen()));
      default -> {
        Lesson.Screen screen = lesson.screens().get(step.screen());
        int first = lesson.format() < 4 ? step.part() : screen.cardOf(step.part()).first();
        for (ScreenPart part : values.shown(step.screen()).subList(first, step.part() + 1)) {
          if (!(part instanceof ScreenPart.Typing)) {
            texts.printCard(context, texts.part(part, lab.spec("watch").isPresent()));
          }
        }
        if (step.is(LessonStep.Kind.TASK, LessonStep.Kind.EXPECT)) {
          texts.printCard(context, texts.statuses(help.apply(step)));
        }
      }
    }
  }

  private void repeatScreen(CommandContext context, LessonState state) {
    int screen = steps.get(state.place()).screen() - back;
    cards.backToScreen(screen);
    texts.printCard(context, texts.again(lesson, screen, values.shown(screen)));
  }
}
