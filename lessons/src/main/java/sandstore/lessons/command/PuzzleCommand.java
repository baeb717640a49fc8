// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.command;

import static sandstore.lab.Allow.Caller.PAGE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.LocalPatterns;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.Course;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.catalog.PuzzleText;
import sandstore.lessons.engine.driver.LessonSession;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.LessonException;
import sandstore.lessons.script.Puzzle;
import sandstore.lessons.work.Student;

/** Plays, tests and grades puzzles. They run on the engine of lessons. */
@AutoService(LabCommand.class)
@Rights
@Allow(to = PAGE, actions = "list start check reset quit", options = "--seed")
@Command(
    name = "puzzle",
    headerHeading = "Lessons",
    description = "Puzzles: you get a cluster in some state and a goal, and you find the commands.",
    footer = {
      "Each start picks a random seed, which varies the names of nodes and files. After",
      "assignment start, your student id selects the seed. During a",
      "puzzle, task shows the goal beside the current state, hint gives a hint, and solution",
      "shows one way to the goal. The action reset restarts the puzzle with the same seed, and",
      "quit ends it.",
      "For teachers: new, lint, test, pack, submit and grade work as in the command lesson.",
      "",
      "  puzzle list",
      "  puzzle start no-leader",
      "  puzzle start no-leader --seed 7",
      "  puzzle new my-puzzle; puzzle test my-puzzle.md --times 3",
      "  puzzle pack class.zip --puzzles mine",
      "  puzzle grade downloads --puzzles mine --report grades.csv",
      "",
      "Related words: challenge, game."
    })
public final class PuzzleCommand implements ImmediateCommand {

  /** {@code puzzle list}. */
  @ResultKind("lessons")
  record Puzzles(List<Course.LessonFields> puzzles) {}

  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of(
              "list", "start", "check", "reset", "quit", "new", "lint", "test", "pack", "submit",
              "grade")
          .iterator();
    }
  }

  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return LessonCatalog.puzzles().all().stream().map(Lesson::id).iterator();
    }
  }

  @Parameters(
      index = "0",
      arity = "0..1",
      paramLabel = "ACTION",
      completionCandidates = Actions.class,
      description = "list (the default), start, check, reset, quit ..")
  private String action = "list";

  @Parameters(
      index = "1..*",
      paramLabel = "PUZZLE",
      completionCandidates = Names.class,
      description = "an id, or a file whose name ends in .md; lint and test default to all")
  private List<String> names = List.of();

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "start: 1 to 99, or 0 for the names in the puzzle's file (default: random)")
  private @Nullable Integer seed;

  @Option(
      names = "--times",
      paramLabel = "N",
      description = "test: run each puzzle N times, with the seeds 1 to N")
  private int times = 1;

  @Option(names = "--solutions", description = "test: play only the solution, not the near misses")
  private boolean solutions;

  @Option(
      names = "--report",
      paramLabel = "FILE",
      description = "test, grade: write the results to this file")
  private @Nullable String report;

  @Option(
      names = "--puzzles",
      paramLabel = "PATH",
      description = "use the puzzles in this folder or zip file")
  private @Nullable String source;

  @Option(
      names = "--force",
      description = "replace an unrelated or edited file with the one that the action writes")
  private boolean force;

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    if (context.isRemote() && names.stream().anyMatch(LessonCatalog::isFile)) {
      throw new UsageException(
          "the page can only play the lab's own puzzles", "type this line at the lab's prompt");
    }
    try {
      runAction(
          context,
          source == null
              ? LessonCatalog.puzzles()
              : LessonCatalog.at(context.local(source), source, context::note));
    } catch (LessonException e) {
      throw AuthorActions.refusal(e, "puzzle");
    }
  }

  private void runAction(CommandContext context, LessonCatalog catalog)
      throws InterruptedException, IOException, LessonException {
    AuthorActions author = new AuthorActions(context, catalog);
    LearnerProgress progress = LearnerProgress.in(context.lab().home());
    LessonOutput output = new LessonOutput(context, force);
    switch (action) {
      case "list" ->
          context.result(
              new ScreenResult.LongText(),
              new Puzzles(Course.fields(catalog.all(), progress)),
              PuzzleText.list(catalog.all(), progress));
      case "start" ->
          start(
              context,
              author.checked(
                  names.isEmpty() ? next(catalog, progress) : one("no-leader"), source != null));
      case "check" -> session(context).check(context);
      case "reset" -> session(context).reset(context);
      case "quit" -> session(context).quit(context);
      case "new" -> AuthorActions.skeleton(output, "puzzle", one("my-puzzle"));
      case "lint" -> author.lint(namedOrAll(context, catalog));
      case "test" ->
          author.test(
              namedOrAll(context, catalog),
              new AuthorActions.TestOptions(
                  times, 2, !solutions, report, null, OptionalLong.empty(), Duration.ZERO),
              output);
      case "pack" -> TeacherActions.pack(output, catalog, one("class.zip"));
      case "submit" -> SubmissionActions.submit(output, names);
      case "grade" ->
          SubmissionActions.grade(
              output,
              "puzzle",
              source == null ? LessonCatalog.graded() : catalog.all(),
              names,
              report);
      default ->
          throw new UsageException(
              "puzzle does not know " + Style.sanitize(action),
              "puzzle start NAME plays one; the actions are " + String.join(", ", new Actions()));
    }
  }

  private void start(CommandContext context, Lesson puzzle)
      throws InterruptedException, IOException {
    Student student = Student.in(context.lab().home());
    int usual =
        student.isKnown()
            ? student.variant(puzzle.id(), Puzzle.MAX_SEED)
            : 1 + ThreadLocalRandom.current().nextInt(Puzzle.MAX_SEED);
    int chosen = seed == null ? usual : seed;
    if (chosen < 0 || chosen > Puzzle.MAX_SEED) {
      throw new UsageException("a seed is 0 to " + Puzzle.MAX_SEED, "--seed 7");
    }
    if (!student.hasVariant(puzzle, chosen)) {
      context.note("in an assignment, only your own variant counts: leave out --seed");
    }
    LessonSession.start(context, puzzle.withSeed(chosen), true, false, Optional.empty());
  }

  private static LessonSession session(CommandContext context) {
    if (context.lab().extension().active().isEmpty()) {
      throw new UsageException("no puzzle is being played", "puzzle list shows them");
    }
    return LessonSession.in(context.lab());
  }

  private static String next(LessonCatalog catalog, LearnerProgress progress) {
    return PuzzleText.next(catalog.all(), progress)
        .orElseThrow(() ->
            new UsageException("all puzzles are solved", "name one to play it with another seed"))
        .id();
  }

  private String one(String example) {
    if (names.size() != 1) {
      throw new UsageException("name one puzzle or file", "puzzle " + action + " " + example);
    }
    return names.get(0);
  }

  private List<String> namedOrAll(CommandContext context, LessonCatalog catalog)
      throws IOException {
    return names.isEmpty()
        ? catalog.all().stream().map(Lesson::id).toList()
        : LocalPatterns.expand(context, names);
  }
}
