// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import com.google.auto.service.AutoService;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.part.PartExercise;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.lessons.grade.ExerciseItem;
import sandstore.lessons.ownraft.ExerciseFields;
import sandstore.lessons.ownraft.MissingRuleExercise;
import sandstore.lessons.ownraft.RaftExercise;
import sandstore.lessons.ownraft.RaftFolder;
import sandstore.lessons.ownraft.RaftOptions;
import sandstore.lessons.ownraft.SaveWatcher;
import sandstore.lessons.work.PracticeProgress;
import sandstore.ownraft.puzzle.MissingRule;
import sandstore.wire.part.PartKind;

/** It runs local code, so neither a lesson nor a network interface can use it. */
@AutoService(LabCommand.class)
@Rights
@Command(
    name = "exercise",
    headerHeading = "Lessons",
    description = "Exercises: write your own Raft, break one, or fix a rule of the real node.",
    footer = {
      "Your code runs with your user's permissions. Your own cluster is not affected. Without",
      "NAME, the command uses the exercise whose file you saved last.",
      "",
      "raft: start writes a skeleton, and task and hint describe the present stage. The action",
      "  run searches in memory for a short run that breaks your Raft, and saves that run. Then",
      "  walk shows it in the live views, and replay plays it on real processes. A teacher tests a",
      "  folder of programs with grade. To store files with your Raft, use up --rules.",
      "",
      "placement and four more: you write a part of the store, and run scores it; see help part.",
      "",
      "no-vote-limit and four more: a Raft lacks one rule, and you break it with keys or clicks.",
      "",
      "ack, fencing, read, retry: start writes one small Java class of the node, with one bug. The",
      "  action run compiles it, starts a separate cluster with it, injects a fixed sequence of",
      "  faults, and checks the cluster's answers. You need a JDK.",
      "",
      "  exercise list",
      "  exercise start read",
      "  exercise run",
      "  exercise run --watch",
      "  exercise hint; exercise solution",
      "  exercise start raft --language python",
      "  exercise run raft --stage commit --steps 200000",
      "  exercise walk; exercise replay",
      "  exercise grade downloads --report grades.csv",
      "  exercise start no-vote-limit"
    })
public final class ExerciseCommand implements ImmediateCommand {

  record Listed(String about, String file, String lesson, String name) {}

  /**
   * {@code exercise list}.
   *
   * @param exercises those on a rule of the node
   * @param names all exercises
   */
  @ResultKind("exercises")
  record Exercises(List<Listed> exercises, List<String> names) {}

  /**
   * {@code exercise solution}.
   *
   * @param right the code of the real node
   * @param wrong the code with the mistake
   */
  @ResultKind("exercise")
  record Solution(String right, String wrong) {}

  private static final int MAX_BYTES = 1 << 20;

  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Iterables.concat(
              List.of("list", "start", "run", "hint", "solution"), RaftExercise.OWN_ACTIONS)
          .iterator();
    }
  }

  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Iterables.concat(
              Exercise.CATALOG.names(),
              List.of(RaftExercise.NAME),
              Stream.of(PartKind.values()).map(PartKind::word).toList(),
              Stream.of(MissingRule.values()).map(String::valueOf).toList())
          .iterator();
    }
  }

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ACTION",
      completionCandidates = Actions.class,
      description =
          "list (the default), start, run, hint, solution; for raft also task, walk, replay, grade")
  private String action = "list";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      completionCandidates = Names.class,
      description = "the name of the exercise; for grade, a folder or zip file")
  private @Nullable String name;

  @Option(
      names = "--watch",
      description = "run: repeat whenever you save the file, until it passes or you press Ctrl-C")
  private boolean watch;

  @Option(
      names = "--confined",
      description = "run: test a copy of another person's program, within the limits of grading")
  private boolean confined;

  @Mixin private RaftOptions raftOptions = new RaftOptions();

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    if (!Iterables.contains(new Actions(), action)) {
      throw new UsageException(
          "exercise does not know " + Style.sanitize(action),
          "the actions are " + String.join(", ", new Actions()));
    }
    if (confined) {
      if (!action.equals("run") || watch || raftOptions.isUsed()) {
        throw new UsageException(
            "--confined needs the action run, and no other option than --allow",
            ConfinedRun.EXAMPLE);
      }
      ConfinedRun.run(context, name, raftOptions.allowances());
      return;
    }
    if (!raftOptions.allowances().isEmpty() && !action.equals("grade")) {
      throw new UsageException(
          "--allow needs the action grade, or --confined", ConfinedRun.EXAMPLE);
    }
    Optional<MissingRule> puzzle = Optional.ofNullable(name).flatMap(MissingRule::named);
    if (action.equals("solution")) {
      saveThatSolutionIsShown(context);
    }
    if (action.equals("list")) {
      list(context);
    } else if (meantPart(context).isPresent()) {
      meantPart(context).get().run(action, raftOptions.languageOr("python"), watch);
    } else if (meansRaft(context)) {
      new RaftExercise(context, raftOptions).run(action, watch, name);
    } else if (name != null && !Iterables.contains(new Names(), name)) {
      throw new UsageException(
          "there is no exercise " + Style.sanitize(name),
          "there are " + String.join(", ", new Names()));
    } else if (RaftExercise.OWN_ACTIONS.contains(action)
        || (raftOptions.isUsed() && puzzle.isEmpty())) {
      throw new UsageException("only the exercise raft has this action or option", "help exercise");
    } else if (puzzle.isPresent()) {
      new MissingRuleExercise(context, puzzle.get()).run(action, raftOptions);
    } else {
      runOnNodeRule(context);
    }
  }

  private void saveThatSolutionIsShown(CommandContext context) throws IOException {
    if (meansRaft(context) && meantPart(context).isEmpty()) {
      return; // it has none
    }
    String meant =
        meantPart(context)
            .map(part -> part.kind().word())
            .orElseGet(() -> name == null ? chosen(context).name() : name);
    if (Iterables.contains(new Names(), meant)) {
      ExerciseItem.history(context.lab().home(), meant).addSolution(meant);
    }
  }

  /** Without a name, the part whose file is newer than those of all other exercises. */
  private Optional<PartActions> meantPart(CommandContext context) {
    if (name != null || action.equals("start")) {
      return Optional.ofNullable(name)
          .flatMap(PartKind::named)
          .map(kind -> new PartActions(context, kind));
    }
    long others =
        Exercise.CATALOG.all().stream()
            .mapToLong(other -> savedAt(file(context, other)))
            .reduce(new RaftFolder(context.local(".")).savedAt(), Math::max);
    return Stream.of(PartKind.values())
        .map(kind -> new PartActions(context, kind))
        .filter(part -> part.savedAt() > others)
        .max(Comparator.comparingLong(PartActions::savedAt));
  }

  private boolean meansRaft(CommandContext context) {
    if (name != null) {
      return name.equals(RaftExercise.NAME) || action.equals("grade");
    }
    long saved = new RaftFolder(context.local(".")).savedAt();
    return raftOptions.isUsed()
        || RaftExercise.OWN_ACTIONS.contains(action)
        || (!action.equals("start")
            && Exercise.CATALOG.all().stream()
                .allMatch(other -> savedAt(file(context, other)) < saved));
  }

  private void runOnNodeRule(CommandContext context) throws IOException, InterruptedException {
    switch (action) {
      case "start" -> start(context);
      case "run" -> test(context, chosen(context));
      case "hint" -> {
        String hint = chosen(context).hint();
        context.result(new ExerciseFields.Hint(hint), hint);
      }
      case "solution" -> {
        Exercise.Mistake mistake = chosen(context).mistake();
        context.result(
            new Solution(mistake.right(), mistake.wrong()),
            "the mistake:  " + mistake.wrong(),
            "the node has: " + mistake.right());
      }
      default -> throw new IllegalArgumentException(action);
    }
  }

  private static void list(CommandContext context) {
    List<Exercise> all = Exercise.CATALOG.all();
    List<String> text = new ArrayList<>(List.of("Fix one rule of the real node, in Java:"));
    all.forEach(e ->
        text.add(
            TextTable.row(
                "%-9s%-30s%s",
                Style.STRONG.of(e.name()),
                e.description(),
                Style.DIM.of("after the lesson " + e.lesson()))));
    text.addAll(List.of("", "Replace one decision of the store, in any language:"));
    for (PartKind kind : PartKind.values()) {
      text.add(
          TextTable.row("%-16s%s", Style.STRONG.of(kind.word()), PartExercise.of(kind).decides()));
    }
    text.addAll(List.of("", "Break a Raft that lacks one rule, without code:"));
    for (MissingRule rule : MissingRule.values()) {
      text.add(TextTable.row("%-25s%s", Style.STRONG.of(rule), rule.subject()));
    }
    text.addAll(
        List.of(
            "",
            "Write Raft yourself, in any language:",
            TextTable.pad(Style.STRONG.of(RaftExercise.NAME), 9)
                + "Four stages; then your Raft runs the store.",
            ""));
    text.add("begin with: " + Style.NODE.of("exercise start read"));
    var fields =
        all.stream().map(e -> new Listed(e.description(), e.fileName(), e.lesson(), e.name()));
    context.result(new Exercises(fields.toList(), Lists.newArrayList(new Names())), text);
  }

  private void start(CommandContext context) throws IOException {
    if (name == null) {
      throw new UsageException("NAME is missing", "exercise list shows them");
    }
    Exercise exercise = Exercise.CATALOG.named(name);
    Path file = file(context, exercise);
    raftOptions.skeleton(file, exercise.name()).write(exercise.withMistake());
    context.consent().rememberOwn(file);
    context.result(
        new ExerciseFields.Started(file),
        Style.STRONG.of(exercise.description()),
        "wrote " + file,
        "It is a class of the real node, with one mistake. Repair it in your editor.",
        Style.NODE.of("exercise run")
            + " shows what goes wrong; with --watch it runs at each save.");
  }

  /** A bare name could stand for a file that a lesson has brought. */
  private static Path file(CommandContext context, Exercise exercise) {
    return context.local("./" + exercise.fileName());
  }

  private Exercise chosen(CommandContext context) {
    if (name != null) {
      return Exercise.CATALOG.named(name);
    }
    return Exercise.CATALOG.all().stream()
        .filter(e -> Files.exists(file(context, e)))
        .max(Comparator.comparingLong(e -> savedAt(file(context, e))))
        .orElseThrow(() ->
            new UsageException("this folder has no file of an exercise", "exercise start read"));
  }

  private void test(CommandContext context, Exercise exercise)
      throws IOException, InterruptedException {
    context.requireRightToRunPrograms();
    Path file = file(context, exercise);
    if (!Files.isRegularFile(file)) {
      throw new UsageException(
          "this folder has no file " + exercise.fileName(), "exercise start " + exercise.name());
    }
    context.consent().rememberOwn(file);
    while (true) {
      SaveWatcher saves = new SaveWatcher(List.of(file));
      context.note("compiling " + exercise.fileName());
      Optional<String> problem =
          new ExerciseRun(context, exercise)
              .judge(context.lab().settings().programs(), TextFile.read(file, MAX_BYTES).text());
      if (problem.isEmpty()) {
        new PracticeProgress(context.lab().home()).finish(exercise.name());
        context.result(
            new ExerciseFields.Judged(exercise.name(), true),
            Style.GOOD.of("passed")
                + ": under these faults the store stayed available, and all answers are linearizable",
            "Recap: " + exercise.recap(),
            "next: " + Style.NODE.of(nextStep(context)));
        return;
      }
      if (!watch) {
        throw new ExpectationFailedException(problem.get() + "; exercise hint helps");
      }
      context.result(
          new ExerciseFields.Judged(exercise.name(), false),
          Style.BAD.of("not yet: ") + problem.get(),
          "waiting until you save " + exercise.fileName() + "; Ctrl-C ends this");
      saves.await();
    }
  }

  /** 0 if the file is missing. */
  private static long savedAt(Path file) {
    return file.toFile().lastModified();
  }

  /** The first exercise whose file is not in the working folder, or else the puzzles. */
  private static String nextStep(CommandContext context) {
    return Exercise.CATALOG.all().stream()
        .filter(other -> !Files.exists(file(context, other)))
        .findFirst()
        .map(other -> "exercise start " + other.name())
        .orElse("puzzle list");
  }
}
