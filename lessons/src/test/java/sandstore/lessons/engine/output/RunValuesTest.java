package sandstore.lessons.engine.output;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonException;
import sandstore.lessons.script.LessonReader;
import sandstore.lessons.script.ScreenPart;

/** A value is computed once, and is read again as it was. */
class RunValuesTest {
  private static final String LESSON =
      """
      ---
      format: 2
      id: values
      title: Values
      topology: raft
      ---
      # Values

      ## One

      {leader} leads.

      ## Two

      {leader} leads now.
      """;

  @TempDir Path home;
  private Lesson lesson;
  private RunValues values;

  @BeforeEach
  void read() throws LessonException {
    lesson = LessonReader.read("x.md", LESSON);
    values = new RunValues(lesson, LearnerProgress.in(home));
  }

  private String show(int screen, String leader) {
    return text(values.show(screen, 0, expression -> Optional.of(leader)));
  }

  private static String text(ScreenPart part) {
    return ((ScreenPart.Prose) part).markdown();
  }

  @Test
  void itStaysAsItWasFirstShown() {
    assertThat(text(values.shown(0, 0))).isEqualTo("The leader leads.");
    assertThat(show(0, "node1")).isEqualTo("node1 leads.");
    assertThat(show(0, "node2")).isEqualTo("node1 leads.");
    assertThat(show(1, "node2")).isEqualTo("node2 leads now.");
    assertThat(text(values.shown(0, 0))).isEqualTo("node1 leads.");
  }

  @Test
  void aResumeKeepsWhatIsBehindAndAScreenThatStartsAgainTakesNewValues() {
    show(0, "node1");
    show(1, "node2");

    values = new RunValues(lesson, LearnerProgress.in(home));
    values.begin(1);

    assertThat(text(values.shown(0).get(0))).isEqualTo("node1 leads.");
    assertThat(text(values.shown(1).get(0))).isEqualTo("The leader leads now.");
    assertThat(show(1, "node3")).isEqualTo("node3 leads now.");
  }

  @Test
  void aRestoredPartTakesNewValuesAlsoAfterAResume() {
    show(0, "node1");
    show(1, "node2");
    values.keepSkipped(1, "task", true);
    values.forgetFrom(1, 0);
    values = new RunValues(lesson, LearnerProgress.in(home));
    assertThat(show(0, "node3")).isEqualTo("node1 leads.");
    assertThat(show(1, "node3")).isEqualTo("node3 leads now.");
    assertThat(values.wasSkipped(1, "task")).isTrue();
  }
}
