package sandstore.lessons.catalog;

import static java.util.stream.Collectors.joining;

import java.util.List;
import sandstore.lab.InterfaceText;
import sandstore.lab.reply.Markup;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;

/** Lessons on paper: their texts and questions, without answers, hints and solutions. Pure. */
public final class Handout {
  private Handout() {}

  /** Its lines, in Markdown. */
  public static List<String> lines(List<Lesson> lessons) {
    StringBuilder page =
        new StringBuilder(
            """
            # Sandstore Lab: the lessons

            `lesson start ID` starts a lesson. Write your predictions down before you type.
            """);
    for (Lesson lesson : lessons.stream().map(LessonTexts::withoutRun).toList()) {
      String cluster = lesson.setup().up().map(up -> ", on `" + up + "`").orElse("");
      String before = String.join(", ", lesson.prerequisites());
      page.append("\n## %s\n\n".formatted(Markup.markdown(lesson.title())));
      page.append("`lesson start %s`, %s minutes".formatted(lesson.id(), lesson.minutes()));
      page.append(cluster).append(before.isEmpty() ? "" : ", after " + before).append("\n");
      for (Lesson.Screen screen : lesson.screens()) {
        boolean asks = screen.parts(ScreenPart.Question.class).findAny().isPresent();
        page.append("\n### ").append(screen.title()).append("\n");
        screen.parts().forEach(part -> page.append("\n").append(text(part, asks)).append("\n"));
      }
      page.append("\n*Sources: ").append(String.join("; ", lesson.sources())).append("*\n");
    }
    return InterfaceText.forTerminal(page.toString()).lines().toList();
  }

  /**
   * @param asks the screen has a question. The names of checks would give its answer away.
   */
  private static String text(ScreenPart part, boolean asks) {
    if (part instanceof ScreenPart.Prose prose) {
      return prose.markdown().strip();
    }
    if (part instanceof ScreenPart.Typing typing) {
      return typing.lines().stream().map(l -> "    " + l.text()).collect(joining("\n"));
    }
    if (part instanceof ScreenPart.Look look) {
      return "**Look** (`watch " + look.view() + "`): " + look.text().strip();
    }
    if (part instanceof ScreenPart.Question question) {
      return question.choices().entrySet().stream()
          .map(choice -> "\n- [ ] " + choice.getKey() + ") " + choice.getValue())
          .collect(joining("", "**What do you think?** " + question.text().strip() + "\n", ""));
    }
    ScreenPart.Task task = (ScreenPart.Task) part;
    String text = (task.byLearner() ? "**Your turn.** " : "") + task.text().strip();
    String checks =
        task.checks().stream()
            .filter(c -> c.kind() == NamedCondition.Kind.CHECK)
            .map(c -> NamedCondition.words(c.name()))
            .collect(joining("; "));
    return asks ? text : text + "\n\n*Check:* " + checks;
  }
}
