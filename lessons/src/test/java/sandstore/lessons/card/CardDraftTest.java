// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.card;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sandstore.lab.card.CardMark;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;

final class CardDraftTest {
  @Test
  void theErasureLessonMarksItsChunkOnceTheLearnerHasDamagedIt() {
    Lesson.Screen screen =
        Iterables.find(LessonCatalog.lessons(), lesson -> lesson.id().equals("erasure-coding"))
            .screens()
            .get(3);
    int task = Iterables.indexOf(screen.parts(), ScreenPart.Task.class::isInstance);
    CardDraft draft = new CardDraft(screen, screen.cardOf(task), screen.parts()::get);
    draft.reach(task, expression -> Optional.empty());
    assertThat(draft.cards().get(0).picture().marks()).isEmpty();

    for (String value : List.of("3", "4")) { // the first value stays
      assertThat(draft.pictureDuringTask(expression -> Optional.of(value)).marks())
          .map(CardMark::words)
          .containsExactly("chunk /cheap/big 3");
    }
  }
}
