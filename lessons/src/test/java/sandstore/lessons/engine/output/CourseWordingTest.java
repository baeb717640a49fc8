// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.output;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.CommandCatalog;
import sandstore.lab.glossary.Glossary;
import sandstore.lab.glossary.Term;
import sandstore.lessons.card.CardSplitter;
import sandstore.lessons.catalog.CoursePath;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.input.TypedAnswer;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;

/** What each lesson gives away, teaches, and says at its end. */
final class CourseWordingTest {
  private static final Pattern CODE = Pattern.compile("`([^`]+)`");
  private static final Pattern MAJORITY_ALONE =
      Pattern.compile("(?i)committed (when|once|if|means that) a majority[^.]*");
  private static final Pattern OPTION = Pattern.compile("--[a-z-]+");
  private static final Pattern NEW_PART =
      Pattern.compile(
          "(?<=^|; )((member|unsafe|heal) [a-z]+\\b|[a-z3]+)|--[a-z-]+|&|\\.N|(?<=\\d )fsync");

  private final List<String> commands = CommandCatalog.load().names();
  private final List<Lesson> course =
      CoursePath.of(LessonCatalog.lessons()).stream()
          .flatMap(path -> path.lessons().stream())
          .toList();

  private static List<String> all(Pattern pattern, String text) {
    return pattern.matcher(text).results().map(MatchResult::group).toList();
  }

  /** After the first steps, a learner can choose any path of the course. */
  @Test
  void aTaskGivesALineOnlyIfTheLineHasANewCommandOrOption() {
    List<CoursePath> paths = CoursePath.of(LessonCatalog.lessons());
    for (CoursePath path : Iterables.skip(paths, 1)) {
      assertThat(repeatedLines(Iterables.concat(paths.get(0).lessons(), path.lessons()))).isEmpty();
    }
  }

  /**
   * The first lesson also teaches the prompt's suggestions, so it may repeat a line. {@code heal
   * holds} may be repeated, because {@code heal} alone also resets the unsafe switches.
   */
  private List<String> repeatedLines(Iterable<Lesson> lessons) {
    Set<String> given = new HashSet<>();
    List<String> repeated = new ArrayList<>();
    for (Lesson lesson : lessons) {
      for (ScreenPart.Task task : lesson.tasks().toList()) {
        Stream.concat(
                CODE.matcher(task.text()).results().map(code -> code.group(1)),
                task.offers().stream().map(NamedCondition::condition))
            .distinct()
            .filter(line ->
                line.contains(" ")
                    && !line.startsWith("help ")
                    && !line.equals("heal holds")
                    && commands.contains(line.substring(0, line.indexOf(' '))))
            .forEach(line -> {
              if (!given.addAll(all(NEW_PART, line)) && !lesson.id().equals("first-hour")) {
                repeated.add(lesson.id() + ": " + line);
              }
            });
      }
    }
    return repeated;
  }

  /** The lesson majority-copy shows that a majority of copies alone commits nothing. */
  @Test
  void noTextDefinesCommittedByAMajorityAlone() {
    Stream<String> texts =
        Stream.concat(
            LessonCatalog.graded().stream().map(Lesson::source),
            Glossary.TERMS.stream().map(Term::meaning));
    assertThat(texts.flatMap(text -> all(MAJORITY_ALONE, text.replaceAll("[*\\s]+", " ")).stream()))
        .isEmpty();
  }

  @Test
  void aLastTaskNeedsOnlyOptionsThatTheCourseHasShown() {
    Set<String> shown = new HashSet<>();

    for (Lesson lesson : course) {
      ScreenPart.Task last = Iterables.getLast(lesson.tasks().toList());
      List<ScreenPart> before =
          lesson.screens().stream()
              .flatMap(screen -> screen.parts().stream())
              .takeWhile(part -> !part.equals(last))
              .toList();
      for (ScreenPart part : before) {
        String because = part instanceof ScreenPart.Question question ? question.because() : "";
        shown.addAll(all(OPTION, CardSplitter.of(part).text() + " " + because));
      }
      last.guidance()
          .steps()
          .forEach(step ->
              assertThat(all(OPTION, step.line().text())).as(lesson.id()).isSubsetOf(shown));
    }
  }

  @Test
  void eachLessonAndPuzzleEndsWithARecap() {
    assertThat(LessonCatalog.graded())
        .allSatisfy(lesson ->
            assertThat(Iterables.getLast(Iterables.getLast(lesson.screens()).parts()).toString())
                .contains("Recap: "));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "Blue | a",
        "b) RED | b",
        "an error | c",
        "no, node1 refuses | d",
        "node1 waits | e",
        "no |",
        "green |",
        "a 12 b 7 |"
      })
  void wordsAnswerIfTheyNameOneChoice(String typed, @Nullable String letter) {
    var choices =
        Map.of(
            "a",
            "blue",
            "b",
            "red",
            "c",
            "An error.",
            "d",
            "No: node1 refuses.",
            "e",
            "No: node1 waits.");
    assertThat(TypedAnswer.letter(typed, choices)).isEqualTo(Optional.ofNullable(letter));
  }
}
