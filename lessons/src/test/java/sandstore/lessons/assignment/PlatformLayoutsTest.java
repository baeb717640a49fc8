// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ArrayListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import sandstore.lessons.grade.FileTree;

/**
 * One class in the download of each platform. Each student's story says what she has earned, and
 * her neighbours' ids contain hers.
 */
@Tag("slow")
class PlatformLayoutsTest {
  private static final List<String> STEMS = List.of("li", "li_wei", "wei", "liwei", "zoë", "00");
  private static final String QUIZ = "assignment open 1; answer b; answer 3; lesson quit";
  private static final int STUDENTS = 2 * Story.values().length * 3 + 1;

  /** What a student hands in, and the total that her row must show. */
  private enum Story {
    COMPLETE("20"),
    /** Her neighbour's file, as it is. */
    COPY("?"),
    /** A receipt and a PDF lie beside the submission. */
    SIDE_FILES("20"),
    /** Her own half, and later a worse file with her neighbour's id. */
    FORGERY("10"),
    /** First the quiz alone, then all. */
    SECOND_ATTEMPT("20"),
    /** Her half, and later the file of another week. */
    TWO_WEEKS("10"),
    OTHER_WEEK("?"),
    /** She has typed an id that is not on the roster. */
    MISTYPED("?"),
    DAMAGED("0"),
    ONLY_PDF("0"),
    ABSENT("0");

    private final String total;

    Story(String total) {
      this.total = total;
    }

    static Story of(int student) {
      return values()[student % values().length];
    }
  }

  /** The forms are those of the platforms' own downloads. */
  enum Layout {
    CANVAS,
    BLACKBOARD,
    MOODLE,
    FOLDERS,
    FILES;

    String path(int student, int upload, String file) {
      String time = "2027-01-1%s-10-00-00".formatted(upload);
      return switch (this) {
        case CANVAS -> "%s_%s_%s_%s".formatted(id(student + 1), 5000 + student, 900 + upload, file);
        case BLACKBOARD -> "Week_1_%s_attempt_%s_%s".formatted(id(student), time, file);
        case MOODLE ->
            "%s_%s_assignsubmission_file_/%s"
                .formatted(fullName(student), 5001 + student, upload + file);
        case FOLDERS -> id(student) + "/" + upload + file;
        case FILES -> "week1_%s_v%s".formatted(id(student), upload + file);
      };
    }
  }

  @TempDir static Path folder;
  private static ClassroomLab lab;

  /** Each student's uploads in order, by their names. */
  private static final ListMultimap<Integer, Map.Entry<String, byte[]>> UPLOADS =
      ArrayListMultimap.create();

  private static String id(int student) {
    int round = student / STEMS.size();
    return STEMS.get(student % STEMS.size()) + (round == 0 ? "" : round);
  }

  private static String fullName(int student) {
    return "Eva Müller" + "x".repeat(student);
  }

  @BeforeAll
  static void work() throws IOException {
    lab = new ClassroomLab(folder);
    lab.write("quiz.md", ClassroomLab.QUIZ);
    String items = "lesson quiz.md, 10 points\n\nexercise no-vote-limit, 10 points\n";
    lab.write("week1.md", "# Week 1\n\nAttempts: last\n\n" + items);
    lab.write("week2.md", "# Week 2\n\n" + items);
    StringBuilder roster = new StringBuilder("Name,ID,SIS Login ID\n");
    for (int student = 0; student < STUDENTS; student++) {
      roster.append("%s,%s,%s\n".formatted(fullName(student), 5000 + student, id(student)));
      List<Map.Entry<String, byte[]>> files = UPLOADS.get(student);
      String all = QUIZ + "; " + ClassroomLab.WINNING_MOVES;
      String id = id(student);
      Map.Entry<String, byte[]> pdf = Map.entry("notes.pdf", "%PDF-1.4".getBytes(UTF_8));
      switch (Story.of(student)) {
        case COMPLETE -> files.add(submit("week1.md", id, all));
        case COPY -> files.add(UPLOADS.get(student - 1).getFirst());
        case SIDE_FILES ->
            files.addAll(
                List.of(submit("week1.md", id, all), pdf, Map.entry("a.txt", new byte[1])));
        case FORGERY -> {
          files.add(submit("week1.md", id, QUIZ));
          try (var other = new ClassroomLab(Files.createDirectory(folder.resolve("f" + student)))) {
            other.run(0, "assignment start ../week1.md --student " + id(student - 1));
            other.run(0, "assignment submit mine.zip");
            files.add(Map.entry("w.zip", Files.readAllBytes(other.folder.resolve("mine.zip"))));
          }
        }
        case SECOND_ATTEMPT -> {
          files.add(submit("week1.md", id, QUIZ));
          files.add(submit("week1.md", id, ClassroomLab.WINNING_MOVES));
        }
        case TWO_WEEKS -> {
          files.add(submit("week1.md", id, QUIZ));
          files.add(submit("week2.md", id, ClassroomLab.WINNING_MOVES));
        }
        case OTHER_WEEK -> files.add(submit("week2.md", id, all));
        case MISTYPED -> files.add(submit("week1.md", id + "-typo", all));
        case DAMAGED -> files.add(Map.entry("w.zip", new byte[99]));
        case ONLY_PDF -> files.add(pdf);
        case ABSENT -> assertThat(files).isEmpty();
      }
    }
    lab.write("class.csv", roster.toString());
  }

  private static Map.Entry<String, byte[]> submit(String week, String id, String work)
      throws IOException {
    lab.run(0, "assignment start %s --student %s; %s".formatted(week, id, work));
    lab.run(0, "assignment submit mine.zip --force");
    return Map.entry("w.zip", Files.readAllBytes(folder.resolve("mine.zip")));
  }

  @AfterAll
  static void close() {
    lab.close();
  }

  @ParameterizedTest
  @EnumSource
  void eachStudentHasOneRowWithWhatSheEarned(Layout layout) throws IOException {
    Map<String, byte[]> download = new HashMap<>();
    for (int student : UPLOADS.keySet()) {
      int upload = 0;
      for (Map.Entry<String, byte[]> file : UPLOADS.get(student)) {
        download.put(layout.path(student, ++upload, file.getKey()), file.getValue());
      }
    }
    FileTree.writeZip(download, Files.newOutputStream(folder.resolve(layout + ".zip")));
    String grade =
        "assignment grade week1.md %1$s.zip --roster class.csv --decisions %1$s.decisions"
            .formatted(layout);

    lab.run(1, grade);
    requireTotals(story -> story.total);
    for (StudentGrade row : lab.result(Gradebook.class).students()) {
      if (Story.of(Integer.parseInt(row.student()) - 5000) == Story.COPY) {
        assertThat(row.remarks().toString()).contains("but its path names " + row.name());
      }
    }

    lab.run(0, "assignment review");
    for (ReviewActions.Numbered entry : lab.result(ReviewActions.Review.class).entries()) {
      String value =
          entry.about().contains("Week 2")
              ? "no"
              : entry.about().endsWith("-typo") ? "yes" : "none";
      lab.run(0, "assignment decide " + entry.number() + " " + value);
    }
    assertThat(lab.run(1, grade)).doesNotContain("assignment review", "nothing that it names");
    requireTotals(story -> story == Story.MISTYPED ? "20" : story.total.replace("?", "0"));
  }

  private static void requireTotals(Function<Story, String> total) {
    assertThat(lab.result(Gradebook.class).students())
        .map(row -> row.student() + " " + row.shown())
        .containsExactlyElementsOf(
            IntStream.range(0, STUDENTS)
                .mapToObj(student -> (5000 + student) + " " + total.apply(Story.of(student)))
                .toList());
  }
}
