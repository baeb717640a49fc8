package sandstore.lessons.engine;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntSupplier;
import sandstore.lab.reply.Style;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;

/** A whole lesson as its learners read it, for the author. Nothing runs. */
public final class Preview {
  private Preview() {}

  /** All screens, including hints, reasons and checks. */
  public static List<String> lines(Lesson source, IntSupplier columns) {
    Lesson lesson = LessonTexts.withoutRun(source);
    LessonText texts = new LessonText(columns, new Audience(false));
    List<String> lines = new ArrayList<>(LessonText.title(lesson));
    lines.addAll(texts.started(lesson.setup()));
    for (int i = 0; i < lesson.screens().size(); i++) {
      lines.addAll(texts.heading(lesson, i));
      lesson.screens().get(i).parts().forEach(part -> add(lesson, part, texts, lines));
    }
    return lines;
  }

  private static void add(Lesson lesson, ScreenPart part, LessonText texts, List<String> lines) {
    if (part instanceof ScreenPart.Typing typing) {
      typing.lines().forEach(t -> lines.addAll(texts.typed(t)));
      lines.add("");
      return;
    }
    lines.addAll(texts.part(part, true));
    if (part instanceof ScreenPart.Question question) {
      lines.addAll(texts.aside("afterwards", question.because()));
      lines.add("");
    } else if (part instanceof ScreenPart.Task task) {
      for (NamedCondition check : task.checks()) {
        lines.add(Style.DIM.of("  " + check.kind() + " " + LessonText.words(check.name())));
      }
      List<String> steps = lesson.hintSteps(task.id());
      for (int i = 0; i < steps.size(); i++) {
        lines.addAll(texts.hint(steps.get(i), i, steps.size(), false));
      }
      lines.add("");
    }
  }
}
