// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.consent.NamedProgram;
import sandstore.lab.consent.ProgramConsent;
import sandstore.lab.event.LabEvent;
import sandstore.lab.record.Recording;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.page.MarkdownText;
import sandstore.ownraft.contract.ProgramLanguage;
import sandstore.ownraft.report.FailureText;
import sandstore.ownraft.report.SavedRun;
import sandstore.ownraft.report.StepDetails;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftStage;
import sandstore.ownraft.search.RunScript;
import sandstore.ownraft.search.Simulation;
import sandstore.proto.Event;
import sandstore.wire.part.ProgramException;
import sandstore.wire.settings.OwnRaftSettings;

/** The actions of {@code exercise} for a learner's own Raft. */
public record RaftExercise(CommandContext context, RaftOptions options) {
  /** The name of the exercise. */
  public static final String NAME = "raft";

  /** The actions that no other exercise has. */
  public static final List<String> OWN_ACTIONS = List.of("task", "walk", "replay", "grade");

  /**
   * {@code exercise task}, and the start of a stage of {@code raft}.
   *
   * @param task in Markdown
   */
  @ResultKind("exercise")
  record Task(String task) {}

  /**
   * {@code exercise walk}.
   *
   * @param file the recording
   */
  @ResultKind("raft-walk")
  record Walk(Path file) {}

  /**
   * {@code exercise replay}.
   *
   * @param repeated whether the processes broke a property
   */
  @ResultKind("raft-replay")
  record Replayed(boolean repeated, List<String> steps) {}

  /** The name of a passed stage in {@link sandstore.lessons.work.PracticeProgress}. */
  public static String progressName(RaftStage stage) {
    return NAME + "/" + stage;
  }

  private RaftFolder folder() {
    return new RaftFolder(context.local(".").toAbsolutePath());
  }

  /**
   * Runs an action of {@code exercise}.
   *
   * @param submissions the folder or zip file to grade; null for other actions
   */
  public void run(String action, boolean watch, @Nullable String submissions)
      throws IOException, InterruptedException {
    switch (action) {
      case "start" -> start();
      case "task" -> showTask(context, stage());
      case "hint" ->
          context.result(
              new ExerciseFields.Hint(RaftTexts.hints(stage())),
              MarkdownText.lines(RaftTexts.hints(stage()), context.lab().columns()));
      case "run" -> test(watch);
      case "walk" -> walk();
      case "replay" -> replay();
      case "grade" -> new RaftGrader(context, options).grade(submissions);
      default ->
          throw new UsageException(
              "the lab shows no solution for raft; Figure 2 of the paper has all rules",
              "exercise hint raft");
    }
  }

  /** The named stage, or else the one that failed last. */
  private RaftStage stage() throws IOException {
    return options
        .stage()
        .orElse(folder().savedFailure().map(RunScript::stage).orElse(RaftStage.ELECTION));
  }

  static void showTask(CommandContext context, RaftStage stage) throws IOException {
    List<String> lines = new ArrayList<>(List.of(""));
    lines.addAll(MarkdownText.lines(RaftTexts.task(stage), context.lab().columns()));
    context.result(new Task(RaftTexts.task(stage)), lines);
  }

  private void start() throws IOException {
    ProgramLanguage language = options.language().orElse(ProgramLanguage.PYTHON);
    Path file = folder().file(language);
    options.skeleton(file, NAME).write(RaftTexts.skeleton(language));
    context.consent().rememberOwn(file);
    context.result(
        new ExerciseFields.Started(file),
        "wrote " + file,
        "Fill in its functions from Figure 2 of the paper: https://raft.github.io/raft.pdf",
        Style.NODE.of("exercise run raft")
            + " searches for a failure; with --watch it runs at each save.");
    showTask(context, RaftStage.ELECTION);
  }

  private void test(boolean watch) throws IOException, InterruptedException {
    context.requireRightToRunPrograms();
    if (watch && folder().files(options).isEmpty()) {
      throw new UsageException(
          "--watch needs a command that names the file to watch", "--rules 'go run raft.go'");
    }
    while (true) {
      SaveWatcher saves = new SaveWatcher(watch ? folder().files(options) : List.of());
      String command = folder().command(options);
      folder().mainFile(options).ifPresent(context.consent()::rememberOwn);
      context.consent().rememberOwnIn(folder().path(), command);
      Optional<String> problem = new RaftVerdict(context, options, folder(), command).judge();
      if (problem.isEmpty()) {
        String quoted = Style.sanitize(CommandLineParser.quoted(command));
        context.result(
            new ExerciseFields.Judged(NAME, true),
            Style.GOOD.of("passed")
                + ": the search in memory found no failure. That is no proof; --steps and --seed search further.",
            options.stage == null
                ? "next, store real files with it: " + Style.NODE.of("up raft --rules " + quoted)
                : "next: run it without --stage");
        return;
      }
      if (!watch) {
        throw new ExpectationFailedException(problem.get());
      }
      context.result(
          new ExerciseFields.Judged(NAME, false),
          Style.BAD.of("not yet: ") + problem.get(),
          "waiting until you save your program; Ctrl-C ends this");
      saves.await();
    }
  }

  /**
   * The line that runs the program of a saved failure. That failure may come from another person,
   * together with a program that the user has never started.
   */
  private String agreedCommand() throws IOException, InterruptedException {
    context.requireRightToRunPrograms();
    String command = folder().command(options);
    if (options.rules == null || options.rules.isBlank()) {
      context
          .agreeingIf(options.runPrograms)
          .consent()
          .require(
              "the saved failure",
              List.of(NamedProgram.inFile(folder().mainFile(options).orElseThrow())));
    }
    return command;
  }

  /** Empty if the walk may try no other moves, because they would start an unknown program. */
  private String commandOfWalk() throws IOException, InterruptedException {
    if (options.rules != null || options.runPrograms) {
      return agreedCommand();
    }
    if (folder().savedAt() == 0 || !context.mayRunPrograms()) {
      return "";
    }
    String command = folder().command(options);
    NamedProgram program = NamedProgram.inFile(folder().mainFile(options).orElseThrow());
    if (context.consent().store().allows(program)) {
      return command;
    }
    context.note(
        "other moves would run %s; to allow them, add %s"
            .formatted(Style.sanitize(program.description()), ProgramConsent.OPTION));
    return "";
  }

  /** A terminal shows the recording in the live views, in place of this text. */
  private void walk() throws IOException, InterruptedException {
    Path file = folder().recording();
    if (!Files.exists(file)) {
      throw RaftFolder.noFailure();
    }
    List<String> notes =
        Recording.read(file)
            .available()
            .map(LabEvent::event)
            .filter(Event::hasNoteAdded)
            .skip(1)
            .map(event -> event.getNoteAdded().getText().replace("\n", "\n     "))
            .toList();
    if (notes.isEmpty()) {
      throw RaftFolder.noFailure();
    }
    SavedRun saved = folder().savedRun();
    List<Simulation.Played> steps = saved.steps();
    List<String> numbered = RaftVerdict.numbered(notes);
    List<String> text = new ArrayList<>(RaftVerdict.startLines(saved.start()));
    for (int i = 0; i < numbered.size(); i++) {
      numbered.get(i).lines().map(Style::sanitize).forEach(text::add);
      if (i < steps.size()) {
        StepDetails.lines(steps.get(i))
            .forEach(line -> text.add("     " + Style.DIM.of(Style.sanitize(line))));
      }
    }
    context.result(
        new ScreenResult.OpenWalk(file.toString(), commandOfWalk()), new Walk(file), text);
  }

  private void replay() throws IOException, InterruptedException {
    context.requireRightToRunPrograms();
    RunScript script = folder().savedFailure().orElseThrow(RaftFolder::noFailure);
    Optional<FailedRun> failure;
    try {
      failure =
          ProcessReplay.play(
              context, script, new OwnRaftSettings(agreedCommand(), folder().path(), true));
    } catch (ProgramException e) {
      throw new ExpectationFailedException(RaftVerdict.report(context, e));
    }
    List<String> steps = failure.map(run -> new FailureText(run).steps()).orElse(List.of());
    context.result(
        new Replayed(failure.isPresent(), steps),
        failure.isPresent()
            ? Stream.concat(
                    RaftVerdict.startLines(script.start()).stream(),
                    RaftVerdict.numbered(steps).stream())
                .toList()
            : List.of(
                "on real processes, the saved run "
                    + Style.GOOD.of("breaks no property")
                    + " with this program"));
    if (failure.isPresent()) {
      throw new ExpectationFailedException("on real processes, " + failure.get().violation());
    }
  }
}
