package sandstore.lessons;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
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

/** A lesson, a progress file and a submission of commit 1930f01. These files are never edited. */
@Tag("slow")
class ReleasedLessonsTest {
  private static final Path RELEASED = Path.of("src/test/resources/released");

  @TempDir Path home;
  private Lab lab;
  private Learner learner;

  @BeforeEach
  void open() {
    lab = new LocalLab(new LabSettings(home, Path.of("/no/java"), "", List.of(), home));
    learner = new Learner(lab);
  }

  @AfterEach
  void close() {
    lab.close();
  }

  @Test
  void aLessonOfFormat1PlaysToItsEnd() throws IOException {
    Files.copy(RELEASED.resolve("detective.md.txt"), home.resolve("old.md"));

    assertThat(learner.types("lesson lint old.md")).isEqualTo("no mistakes");
    assertThat(learner.types("lesson start old.md; c; next; b; next; next; c"))
        .contains("3 of 3 predictions came true");
  }

  @Test
  void aProgressFileKeepsResultsAndPlace() throws IOException {
    Files.copy(RELEASED.resolve("lessons.txt"), home.resolve("lessons.txt"));

    assertThat(learner.types("lesson list")).contains("✔ chunks", "hints 1", "2 of 4 came true");
    assertThat(learner.types("lesson start detective; c"))
        .contains("── A write without an answer", "2 of 3 predictions");
  }

  @Test
  void aSubmissionGetsTheSameGradesFromTheRewordedLessons() throws IOException {
    Files.copy(RELEASED.resolve("anna.zip"), home.resolve("anna.zip"));

    assertThat(learner.types("lesson grade anna.zip"))
        .containsPattern("anna +2 +3 of 3 +2 of 4 +1")
        .doesNotContain("Remarks");
    learner.types("lesson grade an*.zip --report grades.csv");
    assertThat(Files.readAllLines(home.resolve("grades.csv")))
        .endsWith("\"anna\",2,3,3,2,4,1,0,\"\"");
  }

  @Test
  void eachEditionOfTheSecondReleaseIsStillGraded() throws IOException {
    assertThat(Files.readAllLines(RELEASED.resolve("editions-56c78128.txt")))
        .hasSize(22)
        .allMatch(line ->
            LessonCatalog.lessons().stream()
                .anyMatch(lesson ->
                    line.startsWith(lesson.id() + " ")
                        && lesson.accepts(line.substring(line.indexOf(' ') + 1))));
  }

  @Test
  void aSubmissionOfTheSecondReleaseGetsTheSameGrades() throws IOException {
    Files.copy(RELEASED.resolve("saving-56c78128.zip"), home.resolve("ben.zip"));
    assertThat(learner.types("lesson grade ben.zip"))
        .containsPattern("ben +1 +5 of 5 +3 of 4 +0")
        .doesNotContain("Remarks");
  }

  @Test
  void aSubmissionOfCardsGetsTheSameReport() throws IOException {
    Files.copy(RELEASED.resolve("83c5c4fb/student.zip"), home.resolve("student.zip"));
    learner.types("lesson grade student.zip --report grades.csv");
    assertThat(Files.readAllLines(home.resolve("grades.csv")))
        .isEqualTo(Files.readAllLines(RELEASED.resolve("83c5c4fb/grades.csv")));
  }

  @Test
  void aSubmissionForATeachersLessonGetsTheSameReport() throws IOException {
    Files.copy(RELEASED.resolve("d3c3d761/student.zip"), home.resolve("student.zip"));
    Files.copy(RELEASED.resolve("d3c3d761/own.lesson.md.txt"), home.resolve("own.lesson.md"));
    learner.types("lesson grade student.zip --lessons . --report grades.csv");
    assertThat(Files.readAllLines(home.resolve("grades.csv")))
        .isEqualTo(Files.readAllLines(RELEASED.resolve("d3c3d761/grades.csv")));
  }

  @Test
  void aSubmissionForAnAssignmentGetsTheSameReport() throws IOException {
    Path release = RELEASED.resolve("936bdf68");
    Files.copy(release.resolve("own.md.txt"), home.resolve("own.md"));
    for (String name : List.of("count.experiment", "roster.csv", "student.zip")) {
      Files.copy(release.resolve(name), home.resolve(name));
    }
    learner.types("assignment grade own.md student.zip --roster roster.csv --report grades.csv");
    assertThat(Files.readAllLines(home.resolve("grades.csv")))
        .isEqualTo(Files.readAllLines(release.resolve("grades.csv")));
  }

  /**
   * An address of the site has the id of a lesson and the number of a card. Each line of the file
   * has an id, and the number of cards of each screen.
   */
  @Test
  void eachPageAndCardOfTheSiteKeepsItsAddress() throws IOException {
    for (String line : Files.readAllLines(RELEASED.resolve("d3c3d761/cards.txt"))) {
      String id = line.substring(0, line.indexOf(' '));
      var lesson =
          LessonCatalog.lessons().stream().filter(l -> l.id().equals(id)).findAny().orElseThrow();
      List<Integer> released =
          Splitter.on(", ")
              .splitToStream(line.substring(line.indexOf('[') + 1, line.indexOf(']')))
              .map(Integer::valueOf)
              .toList();
      List<Integer> today =
          lesson.screens().stream()
              .limit(lesson.guidedScreens())
              .map(screen -> screen.cards().size())
              .toList();
      assertThat(screenOfEachCard(today))
          .as(id)
          .startsWith(screenOfEachCard(released).toArray(Integer[]::new));
    }
  }

  /** An address counts the cards of a lesson, so new cards may only follow the last one. */
  private static List<Integer> screenOfEachCard(List<Integer> cardsOfScreens) {
    return IntStream.range(0, cardsOfScreens.size())
        .boxed()
        .flatMap(screen -> Collections.nCopies(cardsOfScreens.get(screen), screen).stream())
        .toList();
  }

  @ParameterizedTest
  @CsvSource({"a138d7e6, 43", "1037146e, 46", "83c5c4fb, 46", "d3c3d761, 49"})
  void eachEditionOfALaterReleaseIsStillGraded(String release, int count) throws IOException {
    assertThat(Files.readAllLines(RELEASED.resolve("editions-" + release + ".txt")))
        .hasSize(count)
        .allMatch(line ->
            LessonCatalog.graded().stream()
                .anyMatch(lesson ->
                    line.startsWith(lesson.id() + " ")
                        && lesson.accepts(line.substring(line.indexOf(' ') + 1))));
  }
}
