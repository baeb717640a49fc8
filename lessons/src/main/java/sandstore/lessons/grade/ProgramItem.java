// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.TrialFolder;
import sandstore.lab.consent.NamedProgram;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.work.UngradableException;
import sandstore.lessons.work.WorkNotes;
import sandstore.wire.text.English;

/** An exercise whose work is a program in the student's working folder. */
public abstract class ProgramItem extends ExerciseItem {
  private final List<String> mainFiles;
  private final boolean needsCluster;

  /**
   * @param mainFiles the names that its main file may have. A shell script among them can start a
   *     program in any language
   * @param needsCluster whether {@link #judge} starts nodes
   */
  protected ProgramItem(String name, List<String> mainFiles, boolean needsCluster) {
    super(name);
    this.mainFiles = mainFiles;
    this.needsCluster = needsCluster;
  }

  /**
   * Runs the program, which is alone in its folder.
   *
   * @param main the name of its main file
   */
  protected abstract ItemResult judge(
      CommandContext context, GradingFolder folder, ProgramFiles program, String main)
      throws IOException, InterruptedException;

  /** The line of the lab that tests this main file in the working folder. */
  protected String testLine(String main) {
    return "exercise run " + name();
  }

  @Override
  public final boolean runsProgram() {
    return true;
  }

  /** The script, or else the file that the student saved last. */
  private Optional<Path> mainFile(CommandContext context) {
    return mainFiles.stream()
        .map(file -> context.local("./" + file))
        .filter(Files::isRegularFile)
        .max(
            Comparator.comparing((Path file) -> ProgramFiles.isScript(file.toString()))
                .thenComparingLong(file -> file.toFile().lastModified()));
  }

  @Override
  public final List<NamedProgram> programs(CommandContext context) throws IOException {
    Optional<Path> main = mainFile(context);
    return main.isPresent() ? List.of(NamedProgram.inFile(main.get())) : List.of();
  }

  @Override
  public final void open(CommandContext context) {
    String line =
        mainFile(context)
            .map(main -> testLine(String.valueOf(main.getFileName())))
            .orElse("exercise start " + name());
    context.note(line);
    context.propagateFailure(context.run(line));
  }

  /** Tests a copy of the program in the working folder as grading does, and shows each reply. */
  public final void show(CommandContext context, GradingLimits limits)
      throws IOException, InterruptedException {
    context.requireRightToRunPrograms();
    Path file =
        mainFile(context)
            .orElseThrow(
                () -> new UsageException("this folder has no file " + English.or(mainFiles)));
    String main = String.valueOf(file.getFileName());
    try (TrialFolder trial = TrialFolder.create(context.lab().settings(), "grade");
        Lab lab =
            GradingFolder.prepare(trial, limits, ProgramFiles.around(file), main).startLab()) {
      context.propagateFailure(lab.run(testLine(main), context::reply));
    } catch (Toolchain.UnusableException e) {
      throw new UsageException(e.getMessage() + "; nothing was run");
    }
  }

  @Override
  protected final void collect(SubmissionDraft draft, List<String> notes) throws IOException {
    Optional<Path> main = mainFile(draft.context());
    if (main.isPresent()) {
      ProgramFiles.around(main.get())
          .files()
          .forEach((file, text) -> draft.add(folder() + file, text.getBytes(UTF_8)));
    }
  }

  /** Where a submission has the files. */
  final String folder() {
    return "programs/" + name() + "/";
  }

  @Override
  protected final ItemReading read(Submission submission, WorkNotes notes)
      throws IOException, UngradableException {
    ProgramFiles program = ProgramFiles.in(submission, folder());
    Optional<String> found =
        mainFiles.stream()
            .filter(program.files()::containsKey)
            .max(Comparator.comparing(ProgramFiles::isScript));
    if (found.isEmpty()) {
      return ItemResult.of(Outcome.OWED, "there is no file " + English.or(mainFiles));
    }
    return new ItemReading.ProgramRun(
        program.digest(title()),
        needsCluster,
        (context, limits) -> run(context, limits, program, found.get()));
  }

  private ItemResult run(
      CommandContext context, GradingLimits limits, ProgramFiles program, String main)
      throws IOException, InterruptedException {
    context.requireRightToRunPrograms();
    try (TrialFolder trial = TrialFolder.create(context.lab().settings(), "grade")) {
      GradingFolder folder = GradingFolder.prepare(trial, limits, program, main);
      ItemResult result = judge(context, folder, program, main);
      if (result.part(Outcome.EARNED) == 1) {
        return result;
      }
      return folder
          .launcher()
          .obstacle()
          .map(obstacle -> result.undecided("the limits of grading may be the cause: " + obstacle))
          .orElse(result)
          .shownBy("cd %s && lab -c \"exercise run %s --confined\"".formatted(folder(), name()));
    } catch (Toolchain.UnusableException e) {
      return ItemResult.of(Outcome.UNKNOWN, String.valueOf(e.getMessage()));
    }
  }
}
