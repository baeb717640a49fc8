// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.review;

import com.google.common.collect.Iterables;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPicture;
import sandstore.lab.reply.Markup;
import sandstore.lessons.card.CardSplitter;
import sandstore.lessons.engine.checks.PredictionEvidence;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.work.StoredPasses;

/**
 * Writes the cards around a missed question: what the learner knew, and what explains the answer.
 */
record ReviewCards(MissedPrediction missed, Path home) {
  private Lesson.Screen screen() {
    return missed.lesson().screens().get(screenNumber());
  }

  private int screenNumber() {
    return Iterables.indexOf(
        missed.lesson().screens(), screen -> screen.parts().contains(missed.question()));
  }

  /**
   * Markdown for each card before the question: how the lesson began, the text that led to the
   * question, and the learner's own cluster at that moment.
   */
  List<String> situation() {
    Lesson lesson = missed.lesson();
    List<String> texts = new ArrayList<>();
    texts.add(
        "From the lesson `%s`, part *%s*.%s"
            .formatted(
                lesson.id(),
                Markup.markdown(screen().title()),
                lesson.setup().up().map(up -> " The lesson began with `" + up + "`.").orElse("")));
    if (screenNumber() > 0) {
      prose(lesson.screens().get(0).parts().stream()).limit(1).forEach(texts::add);
    }
    prose(screen().parts().stream().takeWhile(part -> !part.equals(missed.question())))
        .forEach(texts::add);
    List<String> pages = new ArrayList<>(pages(texts.stream()));
    picture().ifPresent(pages::add);
    return pages;
  }

  /** The text that follows the experiment, up to the next question. */
  List<String> explanation() {
    List<ScreenPart> later =
        screen().parts().stream()
            .dropWhile(part -> !part.equals(missed.question()))
            .skip(1)
            .takeWhile(part -> !(part instanceof ScreenPart.Question))
            .toList();
    int task = Iterables.indexOf(later, ScreenPart.Task.class::isInstance);
    return pages(prose(later.stream().skip(task + 1L)));
  }

  private static Stream<String> prose(Stream<ScreenPart> parts) {
    return parts
        .filter(ScreenPart.Prose.class::isInstance)
        .map(part -> ((ScreenPart.Prose) part).markdown().strip());
  }

  private static List<String> pages(Stream<String> paragraphs) {
    var text = new ScreenPart.Prose(paragraphs.collect(Collectors.joining("\n\n")), 0);
    return CardSplitter.split(List.of(text), Card.Practice.NONE).stream()
        .map(Card::text)
        .filter(page -> !page.isBlank())
        .toList();
  }

  /** Empty if the home has no recording of the question. */
  private Optional<String> picture() {
    int part = screen().parts().indexOf(missed.question());
    boolean logs = screen().cardOf(part).shown().contains(CardPicture.Part.LOGS);
    return StoredPasses.in(home)
        .viewAt(missed.lesson(), screenNumber(), missed.question().id())
        .filter(view -> !view.nodes().isEmpty())
        .map(view -> "Your cluster at that moment:\n" + PredictionEvidence.picture(view, logs));
  }
}
