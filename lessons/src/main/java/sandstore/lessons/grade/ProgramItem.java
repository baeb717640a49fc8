// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.TrialFolder;
import sandstore.lab.consent.NamedProgram;
import sandstore.lab.reply.Style;
import sandstore.lab.source.ProgramSources;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.work.UngradableException;
import sandstore.lessons.work.WorkNotes;
import sandstore.ownraft.contract.ProgramLanguage;
import sandstore.wire.program.MachineFaults;
import sandstore.wire.text.English;

/** An exercise whose work is a program in the student's working folder. */
public abstract class ProgramItem extends ExerciseItem {
  /** Begins the note that names the main file. */
  static final String MAIN = "main ";

  /** Begins the note that names a program which has passed {@code assignment check}. */
  private static final String PASSED = "passed ";

  /** The kind of a fingerprint that honest students share, so it shows no copy. */
  private static final String COMMON = "common program";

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

  /** Whether students have this program without copying, as they have a skeleton. */
  protected abstract boolean isCommon(ProgramFiles program);

  /** The line of the lab that tests this main file in the working folder. */
  protected String testLine(String main) {
    return "exercise run " + name();
  }

  @Override
  public final boolean runsProgram() {
    return true;
  }

  private Optional<Path> mainFile(CommandContext context) {
    return ProgramSources.newest(context.local("."), mainFiles);
  }

  /** Says which files of the working folder are the program, and which are not. */
  public final List<String> describeFiles(CommandContext context) throws IOException {
    Optional<Path> main = mainFile(context);
    if (main.isEmpty()) {
      return List.of();
    }
    Set<String> taken = ProgramFiles.read(main.get()).files().keySet();
    ProgramSources sources = ProgramSources.of(main.get());
    List<String> lines = new ArrayList<>();
    lines.add(
        title() + " is " + English.and(sources.files().stream().filter(taken::contains).toList()));
    List<String> leftOut =
        Stream.concat(sources.files().stream(), sources.leftOut().stream())
            .filter(file -> !taken.contains(file))
            .toList();
    if (!leftOut.isEmpty()) {
      lines.add("  left out: " + English.and(leftOut));
    }
    if (leftOut.stream().anyMatch(mainFiles::contains)) {
      lines.add("  of several main files, the one that you saved last counts");
    }
    if (!mainFiles.containsAll(leftOut)) {
      lines.add(
          "  a comment line \"%s FILE\" in your program adds a text file"
              .formatted(ProgramSources.INCLUDE));
    }
    return lines.stream().map(Style::sanitize).toList();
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
        Lab lab = GradingFolder.prepare(trial, limits, ProgramFiles.read(file), main).startLab()) {
      context.propagateFailure(lab.run(testLine(main), context::reply));
    } catch (Toolchain.UnusableException e) {
      throw new UsageException(e.getMessage() + "; nothing was run");
    }
  }

  @Override
  protected final void collect(SubmissionDraft draft, List<String> notes) throws IOException {
    Optional<Path> main = mainFile(draft.context());
    if (main.isPresent()) {
      String name = String.valueOf(main.get().getFileName());
      notes.add(MAIN + name);
      ProgramFiles program = ProgramFiles.read(main.get());
      program.files().forEach((file, text) -> draft.add(folder() + file, text.getBytes(UTF_8)));
      String digest = digest(program, name);
      SavedVerdicts.in(draft.context().lab().home(), true)
          .find(digest)
          .filter(result -> result.part(Outcome.EARNED) == 1)
          .ifPresent(_ -> notes.add(PASSED + digest));
    }
  }

  private String digest(ProgramFiles program, String main) {
    return program.digest(title() + "\0" + main);
  }

  /** Where a submission has the files. */
  final String folder() {
    return "programs/" + name() + "/";
  }

  @Override
  protected final ItemReading read(Submission submission, WorkNotes notes)
      throws IOException, UngradableException {
    ProgramFiles program = ProgramFiles.in(submission, folder());
    // A submission without the note has one main file, or a script that starts another one.
    Optional<String> found =
        mainFiles.stream()
            .flatMap(file -> Stream.of(file, SubmittedProgram.asMain(file)))
            .filter(program.files()::containsKey)
            .filter(file -> notes.lines().contains(MAIN + file))
            .findFirst()
            .or(() ->
                mainFiles.stream()
                    .filter(program.files()::containsKey)
                    .max(Comparator.comparing(ProgramSources::isScript)));
    if (found.isEmpty()) {
      return ItemResult.of(Outcome.OWED, "there is no file " + English.or(mainFiles));
    }
    ProgramFiles used = program.usedBy(found.get());
    String digest = digest(program, found.get());
    return new ItemReading.ProgramRun(
        digest,
        used.fingerprint(isCommon(used) ? COMMON : ItemResult.Fingerprint.PROGRAM, name()),
        needsCluster,
        notes.lines().contains(PASSED + digest),
        (context, limits) -> run(context, limits, program, found.get()));
  }

  private ItemResult run(
      CommandContext context, GradingLimits limits, ProgramFiles program, String main)
      throws IOException, InterruptedException {
    context.requireRightToRunPrograms();
    try (TrialFolder trial = TrialFolder.create(context.lab().settings(), "grade")) {
      GradingFolder folder = GradingFolder.prepare(trial, limits, program, main);
      long memoryKills = MachineFaults.memoryKills();
      ItemResult result = judge(context, folder, program, main);
      if (result.part(Outcome.EARNED) == 1) {
        return result;
      }
      if (MachineFaults.memoryKills() > memoryKills) {
        folder.launcher().reportObstacle("the machine ran out of memory");
      }
      MachineFaults.ofDisk(trial.path()).ifPresent(folder.launcher()::reportObstacle);
      for (ProgramLanguage language : program.usedBy(main).languages()) {
        limits
            .languages()
            .skeletonProblem(language, context, limits)
            .ifPresent(folder.launcher()::reportObstacle);
      }
      return folder
          .launcher()
          .obstacle()
          .map(obstacle -> result.undecided("the grading machine may be the cause: " + obstacle))
          .orElse(result)
          .shownBy("cd %s && lab -c \"exercise run %s --confined\"".formatted(folder(), name()));
    } catch (Toolchain.UnusableException e) {
      return ItemResult.of(Outcome.UNKNOWN, String.valueOf(e.getMessage()));
    }
  }
}
