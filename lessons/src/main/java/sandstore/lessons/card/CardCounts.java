// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import java.util.ArrayList;
import java.util.List;
import sandstore.lessons.script.CardSpan;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

/**
 * Estimates how many cards a lesson still has. The values of a run can split a card in another way.
 * Immutable.
 */
public final class CardCounts {
  private final Lesson lesson;
  private final List<Size> sizes = new ArrayList<>();

  private record Size(int screen, int part, int cards) {}

  public CardCounts(Lesson lesson) {
    this.lesson = lesson;
    for (int number = 0; number < lesson.screens().size(); number++) {
      Lesson.Screen screen = lesson.screens().get(number);
      for (CardSpan span : screen.cards()) {
        List<ScreenPart> parts = CardSplitter.sample(lesson, screen, span);
        if (!CardSplitter.isSilent(parts)) {
          sizes.add(
              new Size(number, span.first(), CardSplitter.split(parts, span.practice()).size()));
        }
      }
    }
  }

  /**
   * The cards that begin after this part, with the verdicts and summaries of this screen and of all
   * later ones.
   */
  public int after(int screen, int part) {
    int texts =
        sizes.stream()
            .filter(
                size -> size.screen() > screen || (size.screen() == screen && size.part() > part))
            .mapToInt(Size::cards)
            .sum();
    long verdicts =
        lesson.screens().stream()
            .skip(screen)
            .flatMap(later -> later.parts(ScreenPart.Question.class))
            .count();
    boolean beforeUnaided =
        lesson.screens().stream().skip(screen + 1L).anyMatch(Lesson.Screen::unaided);
    return texts + (int) verdicts + (beforeUnaided ? 2 : 1);
  }
}
