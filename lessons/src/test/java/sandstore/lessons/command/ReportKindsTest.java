// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.output.OutputKind;
import sandstore.lessons.engine.trial.LessonTrial;
import sandstore.lessons.engine.trial.TrialReport;

final class ReportKindsTest {
  private static final List<LessonTrial.Result> RESULTS =
      List.of(
          new LessonTrial.Result("lock", "solutions", 1, ""),
          new LessonTrial.Result("lock", "wrong", 1, "it failed\nin two lines"));

  @TempDir private Path folder;

  private boolean isOwn(OutputKind kind, String text) throws IOException {
    return kind.recognises(Files.writeString(folder.resolve("report"), text));
  }

  @Test
  void aReportOfTestsIsRecognisedUntilTheUserAddsToIt() throws IOException {
    String markdown = String.join("\n", TrialReport.markdown(RESULTS)) + "\n";
    assertThat(isOwn(ReportKinds.TESTS_IN_MARKDOWN, markdown)).isTrue();
    assertThat(isOwn(ReportKinds.TESTS_IN_MARKDOWN, markdown + "\nAsk Ben.\n")).isFalse();

    String xml = String.join("\n", TrialReport.junit(RESULTS, Instant.EPOCH)) + "\n";
    assertThat(isOwn(ReportKinds.TESTS_IN_XML, xml)).isTrue();
    assertThat(isOwn(ReportKinds.TESTS_IN_XML, xml.replace("\"lessons\"", "\"app\""))).isFalse();
  }

  @Test
  void gradesAreRecognisedUntilTheTeacherAddsAColumn() throws IOException {
    String table =
        """
        \uFEFFname,lessons,tasks,tasks_of,predictions_right,predictions,hints,unaided,remarks\r
        "student",1,2,2,1,2,1,1,""\r
        """;
    assertThat(isOwn(ReportKinds.GRADES_IN_CSV, table)).isTrue();
    assertThat(isOwn(ReportKinds.GRADES_IN_CSV, table.replace("\"\"", "\"\",B"))).isFalse();
  }
}
