package sandstore.lessons.engine.output;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import sandstore.lab.card.Card;
import sandstore.lab.card.CardPicture;
import sandstore.lab.reply.Style;
import sandstore.lessons.script.CardSpan;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/** A whole lesson as its learners read it, for the author. Nothing runs. */
public final class Preview {
  private Preview() {}

  /** All screens, including hints, reasons and checks. */
  public static List<String> lines(Lesson source, IntSupplier columns) {
    Lesson lesson = LessonTexts.withoutRun(source);
    LessonText texts = new LessonText(new CardPrinter(columns), "lesson");
    List<String> lines = new ArrayList<>(LessonText.title(lesson));
    lesson.setup().up().ifPresent(up -> lines.addAll(texts.typed(TypedLine.of(up))));
    if (lesson.setup().up().isPresent() && lesson.setup().pace().equals("slow")) {
      lines.add(
          Style.DIM.of(
              "  --pace slow: the nodes wait three times as long, so you can follow them"));
    }
    for (int i = 0; i < lesson.screens().size(); i++) {
      lines.addAll(LessonText.heading(lesson, i));
      Lesson.Screen screen = lesson.screens().get(i);
      for (CardSpan card : screen.cards()) {
        lines.add(Style.DIM.of(describe(card)));
        screen
            .parts()
            .subList(card.first(), card.end())
            .forEach(part -> add(lesson, part, texts, lines));
      }
    }
    return lines;
  }

  /** The start of a card, with what it asks of the picture. */
  private static String describe(CardSpan card) {
    List<String> words = new ArrayList<>(List.of("· card"));
    if (!card.shown().isEmpty()) {
      words.add(
          "show: "
              + card.shown().stream()
                  .sorted()
                  .map(CardPicture.Part::word)
                  .collect(Collectors.joining(", ")));
    }
    card.marks().forEach(mark -> words.add("mark: " + mark.text()));
    card.moment().ifPresent(moment -> words.add("moment: " + moment.condition()));
    if (card.practice() != Card.Practice.NONE) {
      words.add("practice: " + card.practice().name().toLowerCase(Locale.ROOT).replace('_', ' '));
    }
    return String.join("; ", words);
  }

  private static void add(Lesson lesson, ScreenPart part, LessonText texts, List<String> lines) {
    if (part instanceof ScreenPart.Typing typing) {
      typing.lines().forEach(t -> lines.addAll(texts.typed(t)));
      lines.add("");
      return;
    }
    lines.addAll(texts.part(part, card -> card.toBuilder().checklist(List.of()).build(), true));
    if (part instanceof ScreenPart.Question question) {
      question.number().ifPresent(number -> lines.addAll(texts.aside("answer", number.describe())));
      lines.addAll(texts.aside("afterwards", question.because()));
      lines.add("");
    } else if (part instanceof ScreenPart.Task task) {
      for (NamedCondition check : task.checks()) {
        lines.add(Style.DIM.of("  " + check.kind() + " " + NamedCondition.words(check.name())));
      }
      List<String> steps = lesson.hintSteps(task.id());
      for (int i = 0; i < steps.size(); i++) {
        lines.addAll(texts.hint(steps.get(i), i, steps.size(), false));
      }
      lines.add("");
    }
  }
}
