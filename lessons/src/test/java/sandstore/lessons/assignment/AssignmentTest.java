// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.io.Resources;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import javax.xml.parsers.DocumentBuilderFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;
import sandstore.OnProcesses;
import sandstore.lab.reply.JsonLines;
import sandstore.lessons.script.Puzzle;
import sandstore.lessons.work.Student;
import tools.jackson.databind.JsonNode;

/** A student works on each kind of item, and a teacher grades it. */
@Tag("slow")
class AssignmentTest {
  private static final String PUZZLE =
      """
      ---
      format: 5
      kind: puzzle
      id: colours
      title: Colours
      topology: basic
      concepts: [file]
      sources: [GFS 2.3]
      shuffle: [red green blue black white]
      ---
      ## A folder

      ```try id=goal aid=none
      Make the folder /red.
      check made: seen('OperationOk', event.path == '/red')
      step made: mkdir /red
      ```

      ```hint for=goal
      1. As in a shell.
      ```

      <details>

      ```solution for=goal
      mkdir /red
      ```
      </details>
      """;

  @TempDir Path folder;
  private ClassroomLab lab;

  @BeforeEach
  void open() throws IOException {
    lab = new ClassroomLab(folder);
    lab.write("quiz.md", ClassroomLab.QUIZ);
  }

  @AfterEach
  void close() {
    lab.close();
  }

  private ItemGrade graded(int status) {
    lab.run(0, "assignment submit work.zip --force");
    lab.run(status, "assignment grade a.md work.zip --run-programs");
    return lab.result(Gradebook.class).students().getFirst().items().getFirst();
  }

  @Test
  void onlyTheFirstAnswerAfterTheStartCountsAndASkipIsOne() throws IOException {
    lab.write("a.md", "lesson quiz.md, 10 points\n");
    lab.run(0, "lesson start quiz.md; answer b; answer 3; lesson quit; assignment pack a.md a.zip");
    Files.move(folder.resolve("quiz.md"), folder.resolve("away"));
    assertThat(lab.run(0, "assignment start a.zip --student Anna"))
        .contains("for anna", "not played");
    assertThat(lab.run(0, "assignment open; skip; answer 3; assignment")).contains("5 of 10");
    lab.run(0, "lesson start quiz --again; answer b; answer 4");
    Files.move(folder.resolve("away"), folder.resolve("quiz.md"));

    ItemGrade grade = graded(0);

    assertThat(grade.points()).isEqualTo(5);
    assertThat(grade.reasons()).containsExactly("question three: skipped");
    assertThat(grade.command()).isEqualTo("lab replay quiz/01/1.rec");
    lab.run(1, "assignment grade a.md work.zip --pass-mark 60%");
  }

  private void solveColours(String task) {
    lab.run(
        0,
        "mkdir "
            + Pattern.compile("folder (/\\w+)")
                .matcher(task)
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    lab.awaitTask();
  }

  @Test
  void aPuzzleCountsInTheStudentsOwnVariantAndWithoutItsSolution() throws IOException {
    lab.write("colours.md", PUZZLE);
    lab.write("a.md", "puzzle colours.md, 10 points\n");
    int own = Student.of("anna").variant("colours", Puzzle.MAX_SEED);
    lab.run(0, "assignment start a.md --student anna");
    solveColours(lab.run(0, "puzzle start colours.md --seed " + (own % Puzzle.MAX_SEED + 1)));
    assertThat(graded(1).reasons())
        .containsExactly("it is not this student's variant of the puzzle");

    String task = lab.run(0, "assignment open; hint");
    assertThat(task).contains("seed " + own);
    solveColours(task);
    assertThat(lab.run(0, "assignment")).contains("10 of 10");
    assertThat(graded(0).hints()).isEqualTo(1);

    lab.run(0, "assignment start a.md --student ben; puzzle start colours.md");
    assertThat(lab.run(2, "solution")).contains("earns no points");
    lab.run(0, "solution; puzzle quit");
    solveColours(lab.run(0, "assignment open 1"));
    assertThat(graded(1).reasons()).containsExactly("the solution was shown");
    assertThat(graded(1).hints()).isZero();
    assertThat(lab.run(0, "puzzle grade work.zip --puzzles ."))
        .containsPattern("work +1 +0 of 0 +0 of 0 +1 +0");
  }

  @Test
  void anExperimentIsGradedByTheStudentsOwnRun() throws Exception {
    lab.write(
        "count.experiment",
        "vary folders 2 5\nup basic\ntrials 1\nrepeat $folders mkdir /$folders-$$i\nmeasure made = operations.ok - start.operations.ok\n");
    lab.write(
        "a.md",
        """
        Pass mark: 100 %
        ## experiment count.experiment, 9 points
        ```ask id=many
        How many?
        answer: {made of folders=5} +- 0.5
        ```
        ```ask id=why
        Why?
        answer: sentence
        ```
        """);
    lab.run(0, "assignment start a.md --student anna; assignment answer many -4");
    assertThat(graded(1).points()).isZero();
    assertThat(lab.run(0, "assignment open")).contains("How many?", "you said: -4");
    assertThat(lab.run(0, "assignment")).contains("3+? of 9").doesNotContain("wrong");
    assertThat(lab.run(2, "assignment answer many five")).contains("number");
    lab.run(0, "assignment answer many 5; assignment answer why '=1; <b>so</b>'");

    ItemGrade grade = graded(3);

    assertThat(List.of(grade.points(), grade.unknown())).containsExactly(6.0, 3.0);
    String reports =
        "assignment grade a.md work.zip --report g.csv --report g.md --report g.xml --report g.json";
    lab.run(3, reports);
    assertThat(folder.resolve("g.csv"))
        .content()
        .contains("\"anna\",\"\",\"work\",6,3,9,undecided,", "to read: =1; <b>so</b>");
    assertThat(folder.resolve("g.md")).content().contains("\\<b\\>so");
    Document xml =
        DocumentBuilderFactory.newInstance()
            .newDocumentBuilder()
            .parse(folder.resolve("g.xml").toFile());
    assertThat(xml.getElementsByTagName("skipped").getLength()).isEqualTo(1);
    assertThat(
            JsonLines.MAPPER
                .readTree(folder.resolve("g.json").toFile())
                .at("/students/0/unknown")
                .asInt())
        .isEqualTo(3);
    lab.run(3, reports);
    lab.write("g.csv", Files.readString(folder.resolve("g.csv")).replace("6,3,9", "9,0,9"));
    assertThat(lab.run(2, reports)).contains("g.csv exists already");
  }

  @Test
  void aProgramInAnyLanguageCountsOnceItIsTested() throws Exception {
    lab.write("a.md", "exercise raft up to election, 8 points\n");
    lab.write("mine.txt", ClassroomLab.correctRaft());
    lab.write("diary.txt", "private");
    lab.write("raft.sh", "python3 mine.txt\n");
    assertThat(lab.run(0, "assignment start a.md --student anna"))
        .contains("? of 8", "assignment check");
    assertThat(lab.run(2, "assignment check")).contains("nothing was started", "raft.sh");
    assertThat(lab.run(0, "assignment check --run-programs")).contains("8 of 8");
    assertThat(lab.run(0, "assignment submit work.zip"))
        .contains("8 of 8", "programs/raft/mine.txt")
        .doesNotContain("diary");

    lab.run(0, "assignment grade a.md work.zip --run-programs --for gradescope --report r.json");
    JsonNode result = JsonLines.MAPPER.readTree(folder.resolve("r.json").toFile());
    assertThat(
            List.of(
                result.at("/score"), result.at("/tests/0/score"), result.at("/tests/0/max_score")))
        .extracting(JsonNode::asInt)
        .containsOnly(8);
    Gradebook book = lab.result(Gradebook.class);
    assertThat(
            new ServiceResults(book, book, false)
                .classroom50(Map.of("COMMIT_URL", "c"), Instant.EPOCH))
        .containsOnlyKeys(
            "schema",
            "classroom",
            "assignment",
            "submission",
            "commit",
            "release",
            "review",
            "datetime",
            "score",
            "max-score",
            "tests")
        .containsEntry("review", "c")
        .containsEntry("datetime", "1970-01-01T00:00:00Z")
        .containsEntry("score", 8L);
    assertThat(lab.run(1, "assignment grade a.md work.zip --run-programs --student ben"))
        .contains("the work of anna, not of ben");

    lab.write("raft.sh", "exec sleep 1000\n");
    assertThat(lab.run(0, "assignment submit work.zip")).contains("? of 8");
    assertThat(lab.run(3, "assignment grade a.md work.zip --run-programs --time-limit 1s"))
        .contains("more than 1 s");
  }

  @Test
  @OnProcesses
  @Tag("prove")
  void aRuleAndAPartAreJudgedOnClusters() throws Exception {
    lab.write("a.md", "exercise retry, 1 point\npart placement, 2 points\nPass mark: 100%\n");
    lab.run(0, "assignment start a.md --student anna; assignment open 1; assignment open 2");
    assertThat(lab.run(0, "assignment check"))
        .contains("so far 0 of 3", "impossible answer", "may be");

    lab.write(
        "RetryRule.java",
        Resources.toString(Resources.getResource("exercises/RetryRule.java"), UTF_8));
    Files.delete(folder.resolve("placement.py"));
    lab.write("placement.py", Resources.toString(Resources.getResource("rendezvous.py"), UTF_8));
    assertThat(graded(0).points()).isEqualTo(1);
  }
}
