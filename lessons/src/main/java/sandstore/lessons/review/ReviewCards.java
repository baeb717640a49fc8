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
import sandstore.lessons.card.PictureWords;
import sandstore.lessons.engine.checks.PredictionEvidence;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;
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
   * Markdown for each card before the question: how the lesson began, the screen before, and the
   * text that led to the question.
   */
  List<String> situation() {
    Lesson lesson = missed.lesson();
    List<Lesson.Screen> earlier = lesson.screens().subList(0, screenNumber());
    List<ScreenPart> before =
        screen().parts().stream().takeWhile(part -> !part.equals(missed.question())).toList();
    Optional<String> up =
        Stream.concat(earlier.stream().flatMap(screen -> screen.parts().stream()), before.stream())
            .flatMap(part ->
                part instanceof ScreenPart.Typing block ? block.lines().stream() : Stream.empty())
            .filter(line -> line.beginsWith("up"))
            .map(TypedLine::text)
            .reduce((first, later) -> later)
            .or(() -> lesson.setup().up());
    List<String> texts = new ArrayList<>();
    texts.add(
        "From the lesson `%s`%s."
            .formatted(
                lesson.id(), up.map(line -> ", on the cluster of `" + line + "`").orElse("")));
    if (earlier.size() > 1) {
      prose(earlier.get(0).parts().stream()).limit(1).forEach(texts::add);
    }
    if (!earlier.isEmpty()) {
      Lesson.Screen previous = earlier.get(earlier.size() - 1);
      texts.add(story(previous, previous.parts()));
    }
    texts.add(story(screen(), before));
    return pages(texts.stream());
  }

  /** The title of a screen, then the text of these parts, and the commands that did their tasks. */
  private String story(Lesson.Screen screen, List<ScreenPart> parts) {
    String text =
        parts.stream()
            .flatMap(part ->
                part instanceof ScreenPart.Task task
                    ? commands(task).stream()
                    : prose(Stream.of(part)))
            .collect(Collectors.joining("\n\n"));
    return text.isEmpty() ? "" : "**" + Markup.markdown(screen.title()) + ":** " + text;
  }

  private Optional<String> commands(ScreenPart.Task task) {
    String lines =
        missed.lesson().solutionOf(task.id()).stream()
            .flatMap(way -> way.lines().stream())
            .filter(line -> line.isShown() && line.expressions().findAny().isEmpty())
            .map(line -> "`" + line.text() + "`")
            .collect(Collectors.joining(", "));
    return lines.isEmpty()
        ? Optional.empty()
        : Optional.of("Your task, in commands: " + lines + ".");
  }

  /** The question, below the learner's own cluster at that moment. */
  String question() {
    return picture().map(picture -> picture + "\n").orElse("") + missed.question().text();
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
        .map(part -> PictureWords.withoutInstructions(((ScreenPart.Prose) part).markdown().strip()))
        .filter(text -> !text.isEmpty());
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
    boolean logs =
        screen().cardOf(part).shown().contains(CardPicture.Part.LOGS)
            || missed.question().evidence().contains("logs");
    return StoredPasses.in(home)
        .viewAt(missed.lesson(), screenNumber(), missed.question().id())
        .filter(view -> !view.nodes().isEmpty())
        .map(view -> "Your cluster at that moment:\n" + PredictionEvidence.picture(view, logs));
  }
}
