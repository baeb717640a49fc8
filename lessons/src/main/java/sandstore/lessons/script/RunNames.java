package sandstore.lessons.script;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lab.condition.ConditionException;
import sandstore.lab.condition.ValueExpression;

/**
 * Finds names of nodes and numbers of terms in a lesson's prose that can be wrong in another run.
 * {@code node3} and {@code term 4} are allowed where the same screen makes them true: by a line
 * that the lesson types, a condition, or the expression in a brace. Pure.
 */
final class RunNames {
  private static final Pattern NODE = Pattern.compile("\\bnode[0-9]+\\b");
  private static final Pattern TERM = Pattern.compile("(?i)\\b(?:t|term )([0-9]+)\\b");

  /** {@code term == 3}, {@code e.term > 2}. */
  private static final Pattern FIXED_TERM = Pattern.compile("\\bterm *[=<>!]=? *([0-9]+)\\b");

  /** A text, and the line of the file at which it begins. */
  private record Passage(String text, int line) {}

  private final Lesson lesson;
  private final List<LintError> mistakes = new ArrayList<>();

  private RunNames(Lesson lesson) {
    this.lesson = lesson;
  }

  static List<LintError> mistakes(Lesson lesson) {
    RunNames names = new RunNames(lesson);
    lesson.screens().forEach(names::screen);
    return names.mistakes;
  }

  private void screen(Lesson.Screen screen) {
    String fixing =
        Stream.concat(screen.parts().stream().flatMap(RunNames::fixing), screen.values().stream())
                .collect(Collectors.joining("\n"))
            + lesson.puzzle().stream()
                .flatMap(p -> p.setup().stream())
                .map(line -> "\n" + line.text())
                .collect(Collectors.joining());
    for (Passage passage : passages(screen)) {
      List<Placeholder> braces = Placeholders.in(passage.text());
      braces.forEach(brace -> brace(brace, passage));
      String prose = withoutBraces(passage.text(), braces);
      names(NODE, prose, passage, name -> contains(NODE, 0, fixing, name.group()));
      names(TERM, prose, passage, name -> contains(FIXED_TERM, 1, fixing, name.group(1)));
    }
  }

  /** Commands and conditions of this part that can make a name or number true. */
  private static Stream<String> fixing(ScreenPart part) {
    if (part instanceof ScreenPart.Typing typing) {
      return typing.lines().stream().map(TypedLine::text);
    }
    if (part instanceof ScreenPart.Task task) {
      return Stream.concat(
          Stream.concat(task.checks().stream(), task.offers().stream())
              .map(NamedCondition::condition),
          task.guidance().steps().stream().map(step -> step.line().text()));
    }
    if (part instanceof ScreenPart.Question question) {
      return Stream.concat(question.when().stream(), question.right().values().stream())
          .map(NamedCondition::condition);
    }
    return Stream.of();
  }

  private List<Passage> passages(Lesson.Screen screen) {
    List<Passage> all = new ArrayList<>();
    all.add(new Passage(screen.title(), screen.line()));
    for (ScreenPart part : screen.parts()) {
      int first = part instanceof ScreenPart.Prose ? part.line() : part.line() + 1;
      LessonTexts.of(part).forEach(text -> all.add(new Passage(text, first)));
      if (part instanceof ScreenPart.Task task) {
        lesson
            .hintsFor(task.id())
            .ifPresent(h -> h.steps().forEach(s -> all.add(new Passage(s, h.line() + 1))));
      }
    }
    return all;
  }

  private static String withoutBraces(String text, List<Placeholder> braces) {
    StringBuilder prose = new StringBuilder(text);
    for (Placeholder brace : braces) {
      for (int i = brace.position(); i < brace.end(); i++) {
        prose.setCharAt(i, text.charAt(i) == '\n' ? '\n' : ' ');
      }
    }
    return prose.toString();
  }

  private void brace(Placeholder brace, Passage passage) {
    if (!brace.closed()) {
      wrong(passage, brace.position(), "a { without its }; for a literal brace, write \\{");
      return;
    }
    try {
      var unused = ValueExpression.compile(brace.expression());
      if (brace.neutral().isEmpty()) {
        wrong(
            passage,
            brace.position(),
            "add a phrase for when there is no cluster: {" + brace.expression() + "; the leader}");
      }
    } catch (ConditionException e) {
      wrong(
          passage,
          brace.position(),
          e.getMessage() + "; " + e.hint() + "; for a literal brace, write \\{");
    }
  }

  private void names(Pattern kind, String prose, Passage passage, Predicate<MatchResult> isFixed) {
    Matcher names = kind.matcher(prose);
    while (names.find()) {
      if (!isFixed.test(names.toMatchResult())) {
        wrong(
            passage,
            names.start(),
            names.group()
                + " may differ in the next run: take it from the run, as in {leader} or {term},"
                + " or name it in a check or a line of this screen");
      }
    }
  }

  private static boolean contains(Pattern pattern, int group, String text, String wanted) {
    return pattern.matcher(text).results().anyMatch(found -> found.group(group).equals(wanted));
  }

  private void wrong(Passage passage, int position, String message) {
    LintError near =
        LintError.in(passage.text(), position, lesson.file(), passage.line(), 1, message);
    // A passage lacks the lines of comments and keywords, so its words may stand further down.
    String words = passage.text().substring(position).split("\\s", 2)[0];
    List<String> lines = lesson.source().lines().toList();
    mistakes.add(
        IntStream.rangeClosed(near.line(), lines.size())
            .filter(line -> lines.get(line - 1).contains(words))
            .mapToObj(line ->
                line == near.line()
                    ? near
                    : new LintError(
                        lesson.file(), line, lines.get(line - 1).indexOf(words) + 1, message))
            .findFirst()
            .orElse(near));
  }
}
