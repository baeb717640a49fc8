package sandstore.lessons.script;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lessons.catalog.LessonCatalog;

/** The skeleton, with one mistake each; and every lesson that comes with the lab, with none. */
class LinterTest {
  @TempDir Path home;
  private Lab lab;

  @BeforeEach
  void open() {
    lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
  }

  @AfterEach
  void close() {
    lab.close();
  }

  private static String skeleton() throws IOException {
    try (var in = LinterTest.class.getResourceAsStream("/sandstore/lessons/skeleton.md")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private List<String> lint(String text) throws LessonException {
    return Linter.lint(
            LessonReader.read("s.md", text), lab::findErrorInLesson, Set.of("first-hour"))
        .stream()
        .map(LintError::toString)
        .toList();
  }

  @Test
  void theSkeletonIsAWholeLesson() throws IOException, LessonException {
    assertThat(lint(skeleton())).isEmpty();
  }

  @Test
  @Tag("slow")
  void lessonsThatComeWithTheLabHaveNoMistakes() throws IOException, LessonException {
    for (Lesson lesson : LessonCatalog.graded()) {
      assertThat(Linter.lint(lesson, lab::findErrorInLesson, LessonCatalog.ids()))
          .as(lesson.file())
          .isEmpty();
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "prerequisites: [first-hour] | prerequisites: [second-hour] | 1:1: there is no lesson second-hour",
        "sources: [where one can read on, with the section] | sources: [] | 1:1: it names no sources",
        "hint for=do-it | hint for=do-it2 | ",
        "transfer node1 | elct node1 | 22:1: `elct node1`: there is no command elct; did you mean elect?",
        "mark: node {leader} | mark: node {leadr} | 48:1: mark: there is no name leadr",
        "mark: node {leader} | moment: term | 48:1: moment: ",
        "kill all | kill | 55:1: `kill`: ",
        "kill all | lesson start elections | 55:1: `lesson start elections`: a lesson cannot run lesson start",
        "kill all | next | 55:1: `next`: a lesson cannot run next",
        "predict id=what-happens | predict id=what-happens about=vote | 27:1: what-happens is about vote",
        "leader != '' && leader != 'node1' | nodes.all(a, nodes.all(b, nodes.all(c, nodes.all(d, a != b)))) | 40:",
        "leader != '' && leader != 'node1' | leadr != '' | 40:22: check: there is no name leadr; did you mean leader?",
        "term > start.term | term > start.trem | 33:43: right: there is no field trem",
        "node('node1').process == 'exited' && | seen('NodeDied', true) && | ",
      })
  void saysWhatIsWrong(String from, String to, String said) throws IOException {
    String text = skeleton().replaceFirst(java.util.regex.Pattern.quote(from.strip()), to.strip());
    List<String> mistakes;
    try {
      mistakes = lint(text);
    } catch (LessonException e) {
      mistakes = e.mistakes().stream().map(LintError::toString).toList();
    }

    assertThat(mistakes).as(text).anyMatch(m -> m.startsWith("s.md:" + (said == null ? "" : said)));
  }

  @Test
  void aTaskWantsAHintAndASolution() throws IOException, LessonException {
    String text = skeleton();
    String without =
        text.substring(0, text.indexOf("step node1-dead"))
            + "```\n"
            + text.substring(text.indexOf("Say what was"));

    assertThat(lint(without))
        .containsExactly("s.md:37:1: do-it has no hint", "s.md:37:1: do-it has no solution");
  }
}
