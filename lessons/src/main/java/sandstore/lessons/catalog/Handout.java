package sandstore.lessons.catalog;

import static java.util.stream.Collectors.joining;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import sandstore.lab.InterfaceText;
import sandstore.lab.reply.Markup;
import sandstore.lessons.page.MarkdownImages;
import sandstore.lessons.script.CardSpan;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonImage;
import sandstore.lessons.script.LessonTexts;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.Placeholders;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/**
 * Lessons on paper: their texts and questions, without answers, hints, solutions and hidden
 * preparations. The text that follows a verdict explains the answer, so it is left out, too. Pure.
 */
public final class Handout {
  private static final String LEFT_OUT =
      "*The lesson explains the result after you have answered.*";

  private Handout() {}

  /**
   * A handout.
   *
   * @param lines in Markdown
   * @param images those that it shows, by the names of their files
   */
  public record Paper(List<String> lines, Map<String, LessonImage> images) {}

  /**
   * Lays out the lessons.
   *
   * @param folder the name of the folder beside the handout that gets the images
   */
  public static Paper of(List<Lesson> lessons, String folder) {
    Map<String, LessonImage> images = new LinkedHashMap<>();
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
        page.append("\n### ").append(Markup.markdown(screen.title())).append("\n");
        for (String text : texts(lesson, screen)) {
          page.append("\n")
              .append(withImages(InterfaceText.forTerminal(text), lesson, folder, images))
              .append("\n");
        }
      }
      page.append("\n*Sources: ").append(String.join("; ", lesson.sources())).append("*\n");
    }
    return new Paper(page.toString().lines().toList(), images);
  }

  /** Gives each image of the text a file in the folder, and adds it to those that are shown. */
  private static String withImages(
      String text, Lesson lesson, String folder, Map<String, LessonImage> shown) {
    UnaryOperator<String> address =
        name ->
            lesson
                .image(name)
                .map(image -> {
                  String file =
                      "%s-%s.%s"
                          .formatted(
                              lesson.id(),
                              lesson.images().indexOf(image) + 1,
                              image.type().replaceAll("image/|\\+xml", ""));
                  shown.put(file, image);
                  return URLEncoder.encode(folder, StandardCharsets.UTF_8).replace("+", "%20")
                      + "/"
                      + file;
                })
                .orElse("");
    return lesson.images().isEmpty() ? text : MarkdownImages.withAddresses(text, address);
  }

  private static List<String> texts(Lesson lesson, Lesson.Screen screen) {
    boolean asks = screen.parts(ScreenPart.Question.class).findAny().isPresent();
    boolean followsPrediction =
        lesson
            .questions()
            .anyMatch(asked -> asked.when().isPresent() && asked.line() < screen.line());
    List<String> texts = new ArrayList<>();
    for (int i = 0; i < screen.parts().size(); i++) {
      ScreenPart part = screen.parts().get(i);
      boolean isExhibit = lesson.exhibits().stream().anyMatch(file -> file.line() == part.line());
      boolean explains = mayGiveAnswer(screen, i) || (followsPrediction && isConclusion(screen, i));
      String text = !isExhibit && explains ? LEFT_OUT : text(lesson, part, asks);
      if (!text.isBlank() && !(text.equals(LEFT_OUT) && texts.contains(LEFT_OUT))) {
        texts.add(text);
      }
    }
    return texts;
  }

  /**
   * After the experiment of a prediction, each text of the screen may describe its outcome. After
   * another question, only the text that leads to a further question or task is safe, unless it is
   * on the card that follows the verdict.
   */
  private static boolean mayGiveAnswer(Lesson.Screen screen, int index) {
    List<ScreenPart> parts = screen.parts();
    if (isInput(parts.get(index)) || parts.get(index) instanceof ScreenPart.Typing) {
      return false;
    }
    CardSpan card = screen.cardOf(index);
    for (int i = 0; i < index; i++) {
      if (parts.get(i) instanceof ScreenPart.Question question) {
        boolean leadsOn = isInput(parts.get(card.end() - 1));
        boolean tested =
            parts.subList(i + 1, index + 1).stream()
                .anyMatch(
                    part -> part instanceof ScreenPart.Task || part instanceof ScreenPart.Typing);
        if (question.when().isPresent()
            ? tested || !(leadsOn || parts.get(index) instanceof ScreenPart.Look)
            : !leadsOn || card.first() == i + 1) {
          return true;
        }
      }
    }
    return false;
  }

  /** A text that leads to no question or task of its screen draws conclusions, as a recap does. */
  private static boolean isConclusion(Lesson.Screen screen, int index) {
    return !(screen.parts().get(index) instanceof ScreenPart.Typing)
        && screen.parts().stream().skip(index).noneMatch(Handout::isInput);
  }

  private static boolean isInput(ScreenPart part) {
    return part instanceof ScreenPart.Question
        || (part instanceof ScreenPart.Task task && task.byLearner());
  }

  /** A command with a phrase in place of each value: {@code log <the leader>}. */
  private static String command(Lesson lesson, TypedLine line) {
    return lesson.format() < 5
        ? line.text()
        : Placeholders.fill(
            line.text(),
            brace ->
                Optional.of(
                    "<"
                        + (brace.neutral().isEmpty() ? "a value of the run" : brace.neutral())
                        + ">"));
  }

  private static String blanks(ScreenPart.Question question) {
    return switch (question.kind()) {
      case CHOICE ->
          question.choices().entrySet().stream()
              .map(choice -> "\n- [ ] " + choice.getKey() + ") " + choice.getValue())
              .collect(joining());
      case NUMBER ->
          ("\nYour number: "
                  + "_".repeat(12)
                  + " "
                  + Markup.markdown(question.number().orElseThrow().unit()))
              .stripTrailing();
      case SENTENCE -> "\nYour sentence:" + ("\n\n" + "_".repeat(60)).repeat(2);
    };
  }

  /**
   * @param asks the screen has a question. The names of checks would give its answer away.
   */
  private static String text(Lesson lesson, ScreenPart part, boolean asks) {
    if (part instanceof ScreenPart.Prose prose) {
      return prose.markdown().stripTrailing();
    }
    if (part instanceof ScreenPart.Typing typing) {
      return typing.lines().stream()
          .filter(TypedLine::isShown)
          .map(line -> "    " + command(lesson, line))
          .collect(joining("\n"));
    }
    if (part instanceof ScreenPart.Look look) {
      return "**Look** (`watch " + look.view() + "`): " + look.text().strip();
    }
    if (part instanceof ScreenPart.Question question) {
      return "**What do you think?** " + question.text().strip() + "\n" + blanks(question);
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
