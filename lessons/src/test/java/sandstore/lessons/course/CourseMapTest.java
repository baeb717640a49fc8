// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.course;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Joiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.reply.ReceivedFields;
import sandstore.lab.reply.Reply;
import sandstore.lessons.Learner;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.ownraft.puzzle.MissingRule;

/** The course map and the review, from the files of a home. */
class CourseMapTest {
  @TempDir Path home;

  private Lab lab() {
    return new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
  }

  private CourseMap.Item item(String id) {
    return new CourseMap(CourseMap.of(home, home).sections(), id).selectedItem();
  }

  @Test
  void theMapHasEverythingOnceAndSurvivesItsFields() {
    CourseMap map = CourseMap.of(home, home);
    assertThat(map.items())
        .extracting(CourseMap.Item::id)
        .doesNotHaveDuplicates()
        .containsAll(LessonCatalog.ids())
        .contains(
            "no-leader",
            "exercise/no-vote-limit",
            "exercise/read",
            "exercise/raft",
            "drill",
            "review");
    var received =
        new Reply.Result("course", new ReceivedFields(JsonLines.fields(map)), List.of(), false);
    assertThat(received.as(CourseMap.class)).contains(map);
  }

  @ParameterizedTest
  @CsvSource({
    "'', lesson start first-hour",
    "done first-hour;at cap 2, lesson start cap",
    "at cap 2;done first-hour, lesson start elections",
    "done last-words 2026-03-01 hints 0, puzzle start silent-damage",
    "at my-own-lesson 2, lesson start first-hour"
  })
  void theSelectionFollowsWhatWasPlayedLast(String progress, String line) throws IOException {
    Files.writeString(
        home.resolve("lessons.txt"),
        ("# How far you are in the lessons;" + progress).replace(';', '\n'));
    assertThat(CourseMap.of(home, home).selectedItem().line()).isEqualTo(line);
  }

  @Test
  void exercisesShowTheLearnersOwnWork() {
    try (Lab lab = lab()) {
      Learner learner = new Learner(lab);
      learner.types(item("exercise/read").line());
      assertThat(item("exercise/read").line()).isEqualTo("exercise run read");
      learner.types("exercise solution no-vote-limit");
      assertThat(item("exercise/no-vote-limit").state()).isEqualTo(CourseMap.State.NEW);
      learner.types(
          "exercise start no-vote-limit --moves '"
              + Joiner.on(',').join(MissingRule.NO_VOTE_LIMIT.solution())
              + "'");
      assertThat(learner.types("course")).containsPattern("no-vote-limit +solved");
    }
  }

  @Test
  void aReviewSettlesAMissAndKeepsTheFirstAnswer() throws IOException {
    String progress = "predicted first-hour/readable a c\npredicted first-hour/gone a c\n";
    Files.writeString(home.resolve("lessons.txt"), progress);
    try (Lab lab = lab()) {
      Learner learner = new Learner(lab);
      assertThat(learner.types("review; b"))
          .contains(
              "From the lesson first-hour",
              "put --text hello /hello",
              "You said b. It was c)",
              "In the lesson you said a")
          .doesNotContain("{", "click", "arrows", "diagram");
      assertThat(item("review").progress()).isEqualTo("1 to review");
      assertThat(learner.types("review; c; next")).contains("Right.", "none to review");
      assertThat(lab.position()).isEmpty();
      assertThat(learner.types("review")).contains("no missed prediction");
    }
    assertThat(home.resolve("lessons.txt")).hasContent(progress);
  }
}
