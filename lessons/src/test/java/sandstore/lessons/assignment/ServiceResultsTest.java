// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

final class ServiceResultsTest {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final String WEEK =
      """
      # Week
      Pass mark: 7 points
      ## exercise no-vote-limit, 3 points
      ## experiment copysets, 8 points
      ```ask id=many
      How many?
      answer: 4711
      ```
      """;

  @TempDir Path folder;

  @Test
  void aStudentSeesTheSameForARightAndAWrongAnswer() throws IOException {
    try (ClassroomLab lab = started()) {
      lab.run(0, "assignment answer many 4711; assignment submit right.zip");
      lab.run(0, "assignment answer many 5; assignment submit wrong.zip");

      JsonNode right = graded(lab, 0, "right.zip --for gradescope");
      JsonNode wrong = graded(lab, 1, "wrong.zip --for gradescope");
      assertThat(right.at("/score").asInt()).isEqualTo(7);
      assertThat(wrong.at("/score").asInt()).isEqualTo(3);
      assertThat(wrong.findValuesAsString("visibility"))
          .containsExactly("visible", "after_published");
      assertThat(visible(right)).isEqualTo(visible(wrong)).contains("3 of 11 points so far");

      right = graded(lab, 0, "right.zip --for classroom50");
      wrong = graded(lab, 1, "wrong.zip --for classroom50");
      assertThat(right.get("tests")).isEqualTo(wrong.get("tests"));
      assertThat(List.of(right.get("score").asInt(), wrong.get("score").asInt())).containsOnly(3);

      assertThat(graded(lab, 0, "right.zip --for classroom50 --reveal").get("score").asInt())
          .isEqualTo(7);
      assertThat(visible(graded(lab, 1, "wrong.zip --for gradescope --reveal")))
          .contains("3 of 11 points;", "the answer 5");
    }
  }

  @Test
  void severalAttemptsInOneUploadDoNotShowWhichIsRight() throws IOException {
    try (ClassroomLab lab = started()) {
      lab.write("both/README", "");
      lab.run(0, "assignment answer many 4711; assignment submit both/a.zip");
      lab.run(0, "assignment answer many 5; assignment submit both/b.zip");

      JsonNode first = graded(lab, 0, "both --student anna --for gradescope");
      lab.write("a.md", WEEK.replace("4711", "5"));
      JsonNode second = graded(lab, 0, "both --student anna --for gradescope");

      assertThat(visible(first)).isEqualTo(visible(second)).contains("2 attempts");
      assertThat(List.of(sum(first), sum(second))).containsOnly(7.0);
    }
  }

  @Test
  void unknownPointsDoNotPass() {
    ServiceResults results = of(student("anna", 0, 0, item(0, 10, 10)));
    assertThat(gradescope(results).findValuesAsString("status")).containsExactly("failed");
    assertThat(classroom(results).findValuesAsString("passed")).containsExactly("false");
    assertThat(classroom(results).at("/tests/0/test-name").asString()).contains("10 points wait");
  }

  @Test
  void aLatePenaltyIsShownAndAddsUp() {
    ServiceResults late = of(student("anna", 4, 3, item(2, 0, 2), item(5, 0, 5)));
    ServiceResults veryLate = of(student("anna", 0, 9, item(2, 0, 2), item(5, 0, 5)));
    for (JsonNode result : List.of(gradescope(late), classroom(late))) {
      assertThat(List.of(result.get("score").asDouble(), sum(result))).containsOnly(4.0);
      assertThat(result.at("/tests/2").toString()).contains("late penalty", "of 3 points");
    }
    assertThat(tests(classroom(late)).map(test -> test.get("score").asInt()))
        .containsExactly(0, 4, 0);
    for (JsonNode result : List.of(gradescope(veryLate), classroom(veryLate))) {
      assertThat(List.of(result.get("score").asDouble(), sum(result))).containsOnly(0.0);
    }
  }

  @Test
  void noRemarkNamesAnotherStudent() {
    StudentGrade anna = student("anna", 2, 0, item(2, 0, 2)).withRemarks(List.of("as of ben"));
    assertThat(visible(gradescope(of(anna, student("ben", 0, 0, item(0, 0, 2))))))
        .doesNotContain("ben");
  }

  @Test
  void anAutograderNeedsAnIdThatItsServiceKnows() throws IOException {
    try (ClassroomLab lab = new ClassroomLab(folder)) {
      lab.run(0, "assignment new week1");
      assertThat(lab.run(2, "assignment autograder week1.md out --for classroom50"))
          .contains("Student id: your GitHub name");
      lab.write("a.md", "Student id: your GitHub name\n\n## exercise no-vote-limit, 3 points\n");
      assertThat(lab.run(2, "assignment autograder a.md out.zip")).contains("no GitHub names");
      assertThat(folder.resolve("out")).doesNotExist();
    }
  }

  private ClassroomLab started() throws IOException {
    ClassroomLab lab = new ClassroomLab(folder);
    lab.write("a.md", WEEK);
    lab.run(0, "assignment start a.md --student anna; " + ClassroomLab.WINNING_MOVES);
    return lab;
  }

  private JsonNode graded(ClassroomLab lab, int status, String words) throws IOException {
    lab.run(status, "assignment grade a.md " + words + " --report r.json");
    return JSON.readTree(folder.resolve("r.json").toFile());
  }

  private static Stream<JsonNode> tests(JsonNode result) {
    return Streams.stream(result.get("tests"));
  }

  private static double sum(JsonNode result) {
    return tests(result).mapToDouble(test -> test.get("score").asDouble()).sum();
  }

  private static String visible(JsonNode result) {
    return result.get("output").asString()
        + tests(result)
            .filter(test -> test.get("visibility").asString().equals("visible"))
            .toList();
  }

  private static JsonNode gradescope(ServiceResults results) {
    return JSON.valueToTree(results.gradescope());
  }

  private static JsonNode classroom(ServiceResults results) {
    return JSON.valueToTree(results.classroom50(Map.of(), Instant.EPOCH));
  }

  private static ServiceResults of(StudentGrade... students) {
    Gradebook book = new Gradebook("Week", 10, 5, List.of(students), "", List.of(), List.of());
    return new ServiceResults(book, book, true);
  }

  private static ItemGrade item(double points, double unknown, double of) {
    return new ItemGrade(
        "item", points, unknown, of, null, List.of(), "", List.of(), List.of(), false, "");
  }

  private static StudentGrade student(
      String id, double points, double penalty, ItemGrade... items) {
    var time = new StudentGrade.Lateness("", "", "on Monday", 1, penalty, "");
    double unknown = Stream.of(items).mapToDouble(ItemGrade::unknown).sum();
    return new StudentGrade(id, "", "a.zip", points, unknown, "", List.of(items), List.of(), time);
  }
}
