package sandstore.lessons.script;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Reads and changes the texts of a lesson. Pure. */
public final class LessonTexts {
  private LessonTexts() {}

  /** All texts of a part, in order. The last text of a question is its reason. */
  public static List<String> of(ScreenPart part) {
    List<String> all = new ArrayList<>();
    var unused =
        map(
            part,
            text -> {
              all.add(text);
              return text;
            });
    if (part instanceof ScreenPart.Question question) {
      all.add(question.because());
    }
    return List.copyOf(all);
  }

  /** Changes each text of a part, except the reason of a question. */
  public static ScreenPart map(ScreenPart part, UnaryOperator<String> change) {
    if (part instanceof ScreenPart.Prose prose) {
      return new ScreenPart.Prose(change.apply(prose.markdown()), prose.line());
    }
    if (part instanceof ScreenPart.Look look) {
      return new ScreenPart.Look(look.view(), change.apply(look.text()), look.line());
    }
    if (part instanceof ScreenPart.Task task) {
      return task.with(change.apply(task.text()));
    }
    if (part instanceof ScreenPart.Question question) {
      String text = change.apply(question.text());
      SortedMap<String, String> choices = new TreeMap<>();
      question.choices().forEach((letter, choice) -> choices.put(letter, change.apply(choice)));
      return question.with(text, choices, question.because());
    }
    return part;
  }

  /** Changes the reason of a question. */
  public static ScreenPart.Question mapReason(
      ScreenPart.Question question, UnaryOperator<String> change) {
    return question.with(question.text(), question.choices(), change.apply(question.because()));
  }

  /** The lesson with neutral phrases in place of values: for paper, lists and previews. */
  public static Lesson withoutRun(Lesson lesson) {
    if (!lesson.takesValues()) {
      return lesson;
    }
    UnaryOperator<String> neutral = text -> Placeholders.fill(text, brace -> Optional.empty());
    List<Lesson.Screen> screens =
        lesson.screens().stream()
            .map(s -> s.with(s.parts().stream().map(part -> neutral(part, neutral)).toList()))
            .toList();
    List<Lesson.Hints> hints =
        lesson.hints().stream()
            .map(h -> new Lesson.Hints(h.of(), h.steps().stream().map(neutral).toList(), h.line()))
            .toList();
    return lesson.with(screens, hints);
  }

  private static ScreenPart neutral(ScreenPart part, UnaryOperator<String> neutral) {
    ScreenPart read = map(part, neutral);
    return read instanceof ScreenPart.Question question ? mapReason(question, neutral) : read;
  }
}
