// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.TrialFolder;
import sandstore.lab.output.OutputFile;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.command.LessonOutput;
import sandstore.lessons.command.SubmissionActions;
import sandstore.lessons.grade.ProgramSubmissions;
import sandstore.lessons.grade.SubmittedProgram;
import sandstore.ownraft.contract.ProgramProcess;
import sandstore.ownraft.paper.PaperRule;
import sandstore.ownraft.report.FailureText;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftSearch;
import sandstore.ownraft.search.RaftStage;
import sandstore.wire.error.ErrorText;
import sandstore.wire.part.ProgramException;

/**
 * The action {@code exercise grade}: it searches the program of each submission, and writes the
 * report of lessons.
 */
record RaftGrader(CommandContext context, RaftOptions options) {
  private static final String WARNING =
      "grading runs each submission with your permissions, so a submission can read, change or send your files";

  void grade(@Nullable String submissions) throws IOException, InterruptedException {
    context.requireRightToRunPrograms();
    if (submissions == null || options.rules != null) {
      throw new UsageException(
          "name a folder or zip file with programs in Python, Java, JavaScript or Go",
          "exercise grade downloads --report grades.csv");
    }
    if (!options.runPrograms) {
      throw new UsageException(
          WARNING + "; nothing was run",
          "use a container or a spare account, and add --run-programs");
    }
    OutputFile report = new LessonOutput(context, options.force).grades(options.report);
    List<String> stages = options.stages().stream().map(String::valueOf).toList();
    ProgramSubmissions found = ProgramSubmissions.in(context.local(submissions));
    context.note(WARNING);
    SubmissionActions.report(
        context,
        found.grade(
            RaftExercise.NAME,
            stages.size(),
            this::judge,
            done -> context.progress("grade", done, found.size(), "programs", "")),
        report);
  }

  /**
   * The program runs in an empty folder, and under its usual name, so a file's own name never
   * reaches the shell.
   */
  private ProgramSubmissions.Grade judge(SubmittedProgram submitted)
      throws IOException, InterruptedException {
    try (TrialFolder folder = TrialFolder.create(context.lab().settings(), "grade")) {
      return judge(submitted, folder.path());
    }
  }

  private ProgramSubmissions.Grade judge(SubmittedProgram submitted, Path folder)
      throws IOException, InterruptedException {
    try {
      submitted.writeTo(folder);
    } catch (IOException e) {
      return new ProgramSubmissions.Grade(List.of(), List.of("not graded: " + ErrorText.of(e)));
    }
    List<String> passed = new ArrayList<>();
    Map<PaperRule, String> warnings = new EnumMap<>(PaperRule.class);
    try (RaftSearch search =
        new RaftSearch(() -> new ProgramProcess(submitted.command(), folder))) {
      for (RaftStage stage : options.stages()) {
        RaftSearch.Outcome outcome = options.search(search, stage, steps -> {});
        outcome
            .warnings()
            .forEach(warning ->
                warnings.putIfAbsent(
                    warning.difference().rule(),
                    ProgramSubmissions.Grade.WARNING + warning.difference()));
        Optional<FailedRun> failure = outcome.failure();
        if (failure.isPresent()) {
          return new ProgramSubmissions.Grade(
              passed,
              Stream.concat(
                      Stream.of(
                          "stage "
                              + stage
                              + ": "
                              + failure.get().violation()
                              + lastOf(failure.get().run().crashDetails())),
                      new FailureText(failure.get()).leads().stream().limit(1))
                  .toList());
        }
        passed.add(stage.toString());
      }
      return new ProgramSubmissions.Grade(passed, List.copyOf(warnings.values()));
    } catch (ProgramException e) {
      return new ProgramSubmissions.Grade(passed, List.of(e.getMessage() + lastOf(e.details())));
    }
  }

  private static String lastOf(List<String> details) {
    return details.isEmpty() ? "" : " (" + details.get(details.size() - 1).strip() + ")";
  }
}
