// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.process.ReleasedHome;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.command.LessonOutput;

/** The files that {@code assignment grade} writes. They are checked before the grading begins. */
record GradeOutputs(
    Map<OutputFile, GradeFormat> reports,
    Optional<ReturnedGrades> returned,
    Optional<FeedbackFolder> feedback) {

  /**
   * Finds the files that the options name.
   *
   * @param inputs the submissions
   */
  static GradeOutputs of(
      LessonOutput output,
      GradingOptions options,
      Assignment assignment,
      RosterFile roster,
      List<Path> inputs)
      throws IOException {
    if (options.service().isPresent() && options.reports.size() != 1) {
      throw new UsageException(
          "--for needs one --report", "--for gradescope --report results.json");
    }
    OutputKind kind =
        output
            .kind("assignment grade " + assignment.title())
            .formerly(ReleasedHome.GRADES)
            .orEqual();
    Map<OutputFile, GradeFormat> reports = new LinkedHashMap<>();
    List<Path> taken = new ArrayList<>(inputs);
    for (String name : options.reports) {
      GradeFormat format = options.service().orElseGet(() -> GradeFormat.of(name));
      OutputFile report = output.file(name, kind);
      reports.put(report, format);
      taken.add(report.path());
    }
    return new GradeOutputs(
        reports,
        ReturnedGrades.of(output, options, roster, assignment, taken),
        options.feedback == null
            ? Optional.empty()
            : Optional.of(FeedbackFolder.of(output, options.feedback, assignment, inputs)));
  }

  List<Path> paths() {
    List<Path> paths = new ArrayList<>();
    reports.keySet().forEach(report -> paths.add(report.path()));
    returned.ifPresent(grades -> paths.add(grades.file().path()));
    feedback.ifPresent(pages -> paths.add(pages.folder().path()));
    return paths;
  }

  void announceRefusals(LessonOutput output) throws IOException {
    for (OutputFile report : reports.keySet()) {
      output.announceRefusal(report);
    }
  }

  /** Writes all or none, and returns the lines for the reply. */
  List<String> write(GradedClass graded, ServiceResults service)
      throws IOException, InterruptedException {
    List<String> lines = new ArrayList<>();
    Map<OutputFile, String> texts = new LinkedHashMap<>();
    for (Map.Entry<OutputFile, GradeFormat> report : reports.entrySet()) {
      texts.put(report.getKey(), report.getValue().text(graded.book(), service));
    }
    if (returned.isPresent()) {
      ReturnedGrades.Filled filled = returned.get().fill(graded.students());
      texts.put(returned.get().file(), filled.text());
      lines.addAll(filled.notes());
    }
    if (feedback.isPresent()) {
      lines.addAll(feedback.get().write(graded.students(), texts));
    } else {
      OutputFile.writeAll(texts);
    }
    texts.keySet().forEach(file -> lines.add("wrote " + file.path()));
    return lines;
  }
}
