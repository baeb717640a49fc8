// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.experiment.Experiment;
import sandstore.lab.experiment.ExperimentResult;
import sandstore.lab.experiment.ExperimentScripts;
import sandstore.lab.experiment.TrialRecord;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ItemResult.Share;

/** A student's run and her numbers count as she means them, and each loss is explained. */
class ExperimentQuestionTest {
  private static final String SCRIPT = "up basic\ntrials 1\n! cat /missing\nmeasure count = 731\n";
  private static final String WEEK =
      """
      ## experiment small.experiment, 9 points
      ```ask id=median
      What is the median?
      answer: {count} +- 5
      ```
      ```ask id=size
      Is it large?
      a) No
      b) Yes
      answer: b
      because: It has three digits.
      ```
      """;

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          bench.p50            | MILLIS  | 4453    | {m} s +- 0.1        | 4.4             | EARNED
          bench.p50            | MILLIS  | 4453    | {m} s +- 0.1        | 4400 ms         | EARNED
          bench.p50            | MILLIS  | 4453    | {m} s +- 0.1        | 4453            | MISSED
          bench.p50            | MILLIS  | 4453    | {m} +- 0.1 seconds  | 4.5 s           | EARNED
          bench.p50            | MILLIS  | 4453    | {m} ms +- 1         | 4.45 s          | EARNED
          bench.p50            | MILLIS  | 4453    | {m} ms +- 1         | 4.46 s          | MISSED
          bench.p50            | MILLIS  | 4453    | {m} +- 10 %         | 4.4 s           | EARNED
          bench.p50            | MILLIS  | 4453    | {m} +- 10 %         | 4.4             | UNKNOWN
          storedBytes          | BYTES   | 1572864 | {m} MiB +- 0.01     | 1536 KiB        | EARNED
          storedBytes          | BYTES   | 1572864 | {m} MB +- 0.1       | 1.5             | UNKNOWN
          bench.bytesPerSecond | BYTES   | 2097152 | {m} MiB/s +- 1 %    | 2048 KiB/s      | EARNED
          bench.perSecond      | NUMBER  | 50      | {m} ops/min +- 100  | 51 per second   | EARNED
          bench.perSecond      | NUMBER  | 50      | {m} +- 2            | 51 ops/s        | EARNED
          risk.percent         | PERCENT | 7.14    | {m} +- 1            | 7 %             | EARNED
          risk.percent         | PERCENT | 7.14    | {m} % +- 1          | 0.07            | MISSED
          risk.percent         | PERCENT | 7.14    | {m} +- 2 %          | 8               | UNKNOWN
          risk.fatal           | COUNT   | 6       | {m} triples         | 6 triples       | EARNED
          """)
  void aNumberHasTheUnitOfItsQuestion(
      String measure, ChartUnit unit, double median, String rule, String typed, Outcome outcome) {
    Experiment script = ExperimentScripts.parse("e", "up raft\ntrials 1\nmeasure m = " + measure);
    var fence = new FencedQuestion(1, "ask id=q", "How much?\nanswer: " + rule + "\n");
    var question = new ExperimentQuestion(fence, script, Map.of("m", unit));
    var trial = new TrialRecord("all trials", 1, 1, 1, "", Map.of("m", median), Map.of(), 0, "");
    var run = new ExperimentResult(script, Map.of("m", unit), null, List.of(trial));

    String said = question.asked().readAnswer(typed);

    assertThat(question.grade(said, Optional.of(run), Share.earned("")).outcome())
        .isEqualTo(outcome);
  }

  @Test
  void lintRefusesAnUnclearUnitAndAnIdThatCannotBeAnswered() throws IOException {
    try (var lab = new ClassroomLab(folder)) {
      String asked = "```ask id=a\nHow long?\nanswer: {downtime of 150-300ms} +- 20\n```\n";
      lab.write("a.md", "experiment election-timeouts, 1 point\n" + asked);
      assertThat(lab.run(2, "assignment lint a.md")).contains("a.md:2: the unit of", "ms or s");
      String sentence = "```ask id=a\nWhy?\nanswer: sentence\n```\n";
      lab.write(
          "a.md",
          "experiment tail, 1 point\n" + sentence + "experiment copies, 1 point\n" + sentence);
      assertThat(lab.run(2, "assignment lint a.md")).contains("a.md:7: another question");
    }
  }

  @Test
  void aRunByItsOwnCommandCountsAndCanBeShownAndSurvivesAChangedScript() throws IOException {
    try (var lab = new ClassroomLab(folder)) {
      lab.write("teacher/small.experiment", SCRIPT);
      lab.write("teacher/a.md", WEEK);
      lab.run(0, "assignment start teacher/a.md --student anna");
      assertThat(lab.run(0, "experiment run small")).contains("this run counts");
      assertThat(lab.run(0, "experiment run small")).contains("--again replaces it");
      lab.run(0, "assignment answer median 40; assignment answer size a");
      assertThat(lab.run(0, "assignment; assignment submit work.zip"))
          .contains("3+? of 9")
          .doesNotContain("726", "three digits", "experiment show");

      ItemGrade grade = graded(lab, 1);
      assertThat(grade.reasons().getFirst()).contains("40 is wrong", "726 to 736", "run is 731");
      assertThat(grade.shares().getLast().answer())
          .extracting("question", "said", "expected")
          .containsExactly("Is it large?\n\na) No\n\nb) Yes", "a", "b) Yes. It has three digits.");
      try (var zip = new ZipFile(folder.resolve("work.zip").toFile())) {
        String name = "notes/experiment-small.rec";
        Files.copy(
            zip.getInputStream(zip.getEntry(name)),
            lab.write("notes/x", "").resolveSibling("experiment-small.rec"));
      }
      assertThat(lab.run(0, grade.command().replaceFirst("^lab ", ""))).contains("731");

      lab.write("teacher/small.experiment", SCRIPT.replace("trials 1", "trials 2"));
      assertThat(graded(lab, 3).reasons().getFirst()).contains("finished, but it had 1 trial");
      lab.write("teacher/small.experiment", SCRIPT.replace("731", "732"));
      lab.run(0, "assignment start teacher/a.md; assignment submit work.zip");
      ItemGrade changed = graded(lab, 3);
      assertThat(changed.unknown()).isEqualTo(6);
      assertThat(changed.reasons().getFirst()).contains("have changed");
    }
  }

  @Test
  void aLessonsQuestionHasItsChoicesAndItsRightAnswer() throws IOException {
    try (var lab = new ClassroomLab(folder)) {
      lab.write("teacher/quiz.md", ClassroomLab.QUIZ);
      lab.write("teacher/a.md", "lesson quiz.md, 2 points\n");
      lab.run(0, "assignment start teacher/a.md --student anna; lesson start quiz");
      lab.run(0, "answer a; assignment submit work.zip");

      assertThat(graded(lab, 1).shares())
          .extracting("answer.expected")
          .containsExactly("b) Two. More than half.", "3");
    }
  }

  private static ItemGrade graded(ClassroomLab lab, int status) {
    lab.run(status, "assignment grade teacher/a.md work.zip");
    return lab.result(Gradebook.class).students().getFirst().items().getFirst();
  }
}
