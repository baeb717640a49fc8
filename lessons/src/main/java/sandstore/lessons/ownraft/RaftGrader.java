// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.output.OutputFile;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.command.LessonOutput;
import sandstore.lessons.command.SubmissionActions;
import sandstore.lessons.grade.ClassReport;
import sandstore.lessons.grade.Grader;
import sandstore.lessons.grade.GradingLimits;
import sandstore.lessons.grade.HandIn;
import sandstore.lessons.grade.ProgramSubmissions;
import sandstore.lessons.grade.SavedVerdicts;

/**
 * The action {@code exercise grade}: it searches the program of each submission, and writes the
 * report of lessons.
 */
record RaftGrader(CommandContext context, RaftOptions options) {
  void grade(@Nullable String submissions) throws IOException, InterruptedException {
    context.requireRightToRunPrograms();
    if (submissions == null || options.rules != null) {
      throw new UsageException(
          "name a folder or zip file with programs in Python, Java, JavaScript or Go",
          "exercise grade downloads --report grades.csv");
    }
    OutputFile report = new LessonOutput(context, options.force).grades(options.report);
    RaftItem item = new RaftItem(options.stages(), options);
    Path downloads = context.local(submissions);
    GradingLimits limits =
        new GradingLimits(
            context,
            Duration.ofDays(1),
            options.allowances,
            report == null ? List.of(downloads) : List.of(downloads, report.path()));
    List<HandIn> handIns = ProgramSubmissions.in(downloads).handIns(item);
    GradingLimits.requireConsent(context, options.runPrograms, List.of(submissions));
    Grader grader = new Grader(context, SavedVerdicts.NONE, Optional.of(limits));
    SubmissionActions.report(
        context, ClassReport.ofPrograms(grader, handIns, item, options.stages().size()), report);
  }
}
