// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import sandstore.lab.CommandContext;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/**
 * Shows again what the learner has already reached, and runs nothing. The caller holds the lock of
 * the lesson.
 */
final class LessonRecap {
  private final LessonPlayer player;
  private final LessonPosition position;
  private final Lesson lesson;
  private final LessonText texts;
  private final LessonCards cards;

  LessonRecap(LessonPlayer player) {
    this.player = player;
    this.position = player.position();
    this.lesson = position.lesson();
    this.texts = player.texts();
    this.cards = player.cards();
  }

  void back(CommandContext context) {
    if (context.showsCards()) {
      if (!cards.back()) {
        throw new UsageException("this is the first card", "next goes on");
      }
      return;
    }
    if (position.back() == position.screen()) {
      throw new UsageException("this is the first screen", "next goes on");
    }
    position.turnPages(1);
    repeatScreen(context);
  }

  void task(CommandContext context) {
    position.returnToPresent();
    cards.toLastCard();
    if (position.paused()) {
      texts.printCard(context, texts.card(cards.card()));
    } else if (position.over()) {
      texts.printCard(context, texts.end(lesson, player.progress()));
    } else if (position.atTheEndOfTheScreen()) {
      texts.printCard(context, texts.more(lesson.screens().get(position.screen() + 1).title()));
    } else {
      ScreenPart current = player.values().shown(position.screen(), position.part());
      int first =
          lesson.format() < 4 ? position.part() : position.now().cardOf(position.part()).first();
      for (ScreenPart part :
          player.values().shown(position.screen()).subList(first, position.part() + 1)) {
        texts.printCard(context, texts.part(part, player.watchable()));
      }
      if (current instanceof ScreenPart.Task task) {
        texts.printCard(
            context,
            texts.statuses(player.checks().evaluator().statuses(task.id()), player.help(task)));
      }
    }
  }

  void forward(CommandContext context) {
    position.turnPages(-1);
    if (position.back() > 0) {
      repeatScreen(context);
    } else {
      task(context);
    }
  }

  private void repeatScreen(CommandContext context) {
    int screen = position.screen() - position.back();
    cards.backToScreen(screen);
    texts.printCard(context, texts.again(lesson, screen, player.values().shown(screen)));
  }
}
