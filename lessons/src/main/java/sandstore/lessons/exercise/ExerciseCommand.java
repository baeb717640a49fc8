// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;

/** It runs local code, so neither a lesson nor a network interface can use it. */
@AutoService(LabCommand.class)
@Rights(remote = Rights.Remote.REFUSED)
@Command(
    name = "exercise",
    headerHeading = "Lessons",
    description = "Exercises: fix a bug in a rule of the real node, in Java.",
    footer = {
      "The action start writes one small class of the node, with one bug, into your working",
      "folder. The action run compiles your file, starts a separate cluster with it, injects a",
      "fixed sequence of faults, and checks the cluster's answers. Your own cluster is not",
      "affected. You need a JDK, and your code runs with your user's permissions.",
      "Without NAME, the command uses the exercise whose file you saved last.",
      "",
      "  exercise list",
      "  exercise start read",
      "  exercise run",
      "  exercise run --watch",
      "  exercise hint; exercise solution"
    })
public final class ExerciseCommand implements LabCommand {
  private static final int MAX_BYTES = 1 << 20;
  private static final long POLL_MILLIS = 300;

  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("list", "start", "run", "hint", "solution").iterator();
    }
  }

  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return Exercise.CATALOG.names().iterator();
    }
  }

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ACTION",
      completionCandidates = Actions.class,
      description = "list (the default), start, run, hint or solution")
  private String action = "list";

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NAME",
      completionCandidates = Names.class,
      description = "the name of the exercise")
  private @Nullable String name;

  @Option(
      names = "--watch",
      description = "run: repeat whenever you save the file, until it passes or you press Ctrl-C")
  private boolean watch;

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    if (!context.isTrusted()) {
      throw new UsageException(
          "a lesson cannot run an exercise", "type this line at the lab's prompt");
    }
    switch (action) {
      case "list" -> list(context);
      case "start" -> start(context);
      case "run" -> test(context, chosen(context));
      case "hint" -> {
        String hint = chosen(context).hint();
        context.result("exercise", Map.of("hint", hint), hint);
      }
      case "solution" -> {
        Exercise.Mistake mistake = chosen(context).mistake();
        context.result(
            "exercise",
            Map.of("wrong", mistake.wrong(), "right", mistake.right()),
            "the mistake:  " + mistake.wrong(),
            "the node has: " + mistake.right());
      }
      default ->
          throw new UsageException(
              "exercise does not know " + Style.sanitize(action),
              "the actions are " + String.join(", ", new Actions()));
    }
  }

  private static void list(CommandContext context) {
    List<Exercise> all = Exercise.CATALOG.all();
    List<String> text = new ArrayList<>();
    all.forEach(
        e ->
            text.add(
                Style.STRONG.of("%-9s".formatted(e.name()))
                    + "%-30s".formatted(e.description())
                    + Style.DIM.of("after the lesson " + e.lesson())));
    text.add("begin with: " + Style.NODE.of("exercise start read"));
    var fields =
        all.stream()
            .map(
                e ->
                    Map.of(
                        "name",
                        e.name(),
                        "about",
                        e.description(),
                        "file",
                        e.fileName(),
                        "lesson",
                        e.lesson()));
    context.result("exercises", Map.of("exercises", fields.toList()), text);
  }

  private void start(CommandContext context) throws IOException {
    if (name == null) {
      throw new UsageException("NAME is missing", "exercise list shows them");
    }
    Exercise exercise = Exercise.CATALOG.named(name);
    Path file = file(context, exercise);
    if (Files.exists(file)) {
      throw new UsageException(
          exercise.fileName() + " exists already, and stays as it is",
          "exercise run " + exercise.name() + " tests it; delete the file to start again");
    }
    Files.writeString(file, exercise.withMistake(), StandardOpenOption.CREATE_NEW);
    context.result(
        "exercise",
        Map.of("file", file.toString()),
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
        .orElseThrow(
            () ->
                new UsageException(
                    "this folder has no file of an exercise", "exercise start read"));
  }

  private void test(CommandContext context, Exercise exercise)
      throws IOException, InterruptedException {
    Path file = file(context, exercise);
    if (!Files.isRegularFile(file)) {
      throw new UsageException(
          "this folder has no file " + exercise.fileName(), "exercise start " + exercise.name());
    }
    while (true) {
      long saved = savedAt(file);
      context.note("compiling " + exercise.fileName());
      Optional<String> problem =
          new ExerciseRun(context, exercise).judge(TextFile.read(file, MAX_BYTES).text());
      if (problem.isEmpty()) {
        context.result(
            "exercise",
            Map.of("name", exercise.name(), "passed", true),
            Style.GOOD.of("passed")
                + ": under these faults the store served, and all answers are linearizable",
            "Recap: " + exercise.recap(),
            "next: " + Style.NODE.of(nextStep(context)));
        return;
      }
      if (!watch) {
        throw new ExpectationFailedException(problem.get() + "; exercise hint helps");
      }
      context.result(
          "exercise",
          Map.of("name", exercise.name(), "passed", false),
          Style.BAD.of("not yet: ") + problem.get(),
          "waiting until you save " + exercise.fileName() + "; Ctrl-C ends this");
      awaitSave(file, saved);
    }
  }

  /** 0 while the file is missing, as it is for a moment when some editors save. */
  private static long savedAt(Path file) {
    return file.toFile().lastModified();
  }

  /**
   * Polls, because shared folders and WSL report no changes. Returns when a new version has stopped
   * changing.
   */
  private static void awaitSave(Path file, long tested) throws InterruptedException {
    long seen;
    do {
      seen = savedAt(file);
      Thread.sleep(POLL_MILLIS);
    } while (seen == tested || seen == 0 || seen != savedAt(file));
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
