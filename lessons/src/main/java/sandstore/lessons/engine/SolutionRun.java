package sandstore.lessons.engine;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.condition.ConditionException;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;
import sandstore.lessons.engine.TaskWatch.CheckStatus;
import sandstore.lessons.script.CardSpan;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.Puzzle;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;
import sandstore.lessons.work.PassWriter;

/** Plays a lesson by its solutions, without a learner, on the cluster that is up. */
final class SolutionRun {
  /** Tests run on busy machines, so tasks may take this many times longer than the lesson says. */
  private static final int SLACK = 3;

  private static final int MAX_STEPS = 20;
  private static final Duration GRADED = Duration.ofSeconds(5 * SLACK);

  private final Lab lab;
  private final Lesson lesson;
  private final LessonFolder folder;

  private final Map<String, String> answers = new LinkedHashMap<>();

  /**
   * @param folder runs the lesson's lines
   */
  SolutionRun(Lab lab, Lesson lesson, LessonFolder folder) {
    this.lab = lab;
    this.lesson = lesson;
    this.folder = folder;
  }

  /** The right choice of each question that was played. */
  Map<String, String> answers() {
    return answers;
  }

  /** Runs the hidden lines of a puzzle. Their events do not count for its checks. */
  void prepare(IntConsumer onLine) throws TrialException, InterruptedException {
    List<TypedLine> lines = lesson.puzzle().map(Puzzle::setup).orElse(List.of());
    for (int i = 0; i < lines.size(); i++) {
      type(List.of(lines.get(i)));
      onLine.accept(i + 1);
    }
    if (!lines.isEmpty()) {
      lab.cluster().ifPresent(Cluster::settle);
    }
  }

  /** Fails if this line alone solves the puzzle. */
  void requireUnsolvedBy(String line, Runnable onIdle) throws TrialException, InterruptedException {
    ScreenPart.Task goal = lesson.tasks().findFirst().orElseThrow();
    try (CheckListener listener = listen(lesson.screens().get(0))) {
      CheckEvaluator evaluator = listener.evaluator();
      evaluator.reach(goal, lab.view());
      var unused = folder.run(line, reply -> {});
      onIdle.run();
      BooleanSupplier decided =
          () ->
              evaluator.done(goal.id())
                  || evaluator.gradedStatuses(goal.id()).stream().anyMatch(CheckStatus::broken);
      if (evaluator.await(decided, lesson.setup().atPace(goal.within()))
          && evaluator.done(goal.id())) {
        throw new TrialException("`" + line + "` solves it");
      }
    }
  }

  /** Plays the first screens. */
  void screens(int count) throws TrialException, InterruptedException {
    for (Lesson.Screen screen : lesson.screens().subList(0, count)) {
      if (screen.unaided() && !lesson.isPuzzle()) {
        replaceCluster();
      }
      try (CheckListener listener = listen(screen)) {
        parts(screen.parts(), listener.evaluator());
        for (var question : screen.parts(ScreenPart.Question.class).toList()) {
          answers.put(question.id(), awaitGrade(lesson, question.id(), listener.evaluator()));
        }
        awaitMoments(screen, listener.evaluator());
      }
    }
  }

  private void awaitMoments(Lesson.Screen screen, CheckEvaluator evaluator)
      throws TrialException, InterruptedException {
    for (CardSpan card : screen.cards()) {
      if (card.moment().isPresent()
          && !evaluator.await(() -> evaluator.moment(card) > 0, lesson.setup().atPace(GRADED))) {
        throw new TrialException(
            "%s:%s: the condition of this moment never became true"
                .formatted(lesson.file(), card.moment().get().line()));
      }
    }
  }

  /**
   * Plays from a place to the start of a screen, and takes checkpoints on its way. Returns the
   * place on that screen at which to continue.
   */
  LessonPlace upToScreen(LessonPlace from, int screen) throws TrialException, InterruptedException {
    LessonPlace place = from;
    Checkpoints.take(lab, place);
    if (place.equals(LessonPlace.PUZZLE_SETUP)) {
      prepare(line -> {});
      place = new LessonPlace(0, 0, 0);
    }
    for (; place.screen() < screen; place = new LessonPlace(place.screen() + 1, 0, 0)) {
      Lesson.Screen played = lesson.screens().get(place.screen());
      try (CheckListener listener = listen(played)) {
        partsBetween(
            place, played.parts().size(), listener.evaluator(), question -> Optional.empty());
      }
    }
    return place;
  }

  /**
   * Plays one screen from a place up to, but without, a part. The function gives the answer to each
   * question, also to the earlier ones.
   */
  void partsBetween(
      LessonPlace from,
      int end,
      CheckEvaluator evaluator,
      Function<ScreenPart.Question, Optional<String>> answerTo)
      throws TrialException, InterruptedException {
    Checkpoints.take(lab, from);
    for (int index = 0; index < end; index++) {
      ScreenPart part = lesson.screens().get(from.screen()).parts().get(index);
      if (part instanceof ScreenPart.Question question) {
        evaluator.reach(question, lab.view());
        evaluator.answer(question.id(), answerTo.apply(question));
      } else if (index >= from.part() && part instanceof ScreenPart.Typing typing) {
        for (int line = index == from.part() ? from.line() : 0;
            line < typing.lines().size();
            line++) {
          type(typing.lines().subList(line, line + 1));
          if (typing.lines().get(line).startsCluster()) {
            Checkpoints.take(lab, new LessonPlace(from.screen(), index, line + 1));
          }
        }
      } else if (index >= from.part()) {
        parts(List.of(part), evaluator);
      }
    }
  }

  private void replaceCluster() throws TrialException, InterruptedException {
    Optional<String> up = lesson.setup().up();
    if (up.isPresent()) {
      type(List.of(new TypedLine("down; reset; " + up.get(), false, 0)));
    }
  }

  private CheckListener listen(Lesson.Screen screen) throws TrialException {
    try {
      return CheckListener.at(lab, screen, begin -> PassWriter.NONE, (results, view) -> {});
    } catch (ConditionException e) {
      throw new TrialException(String.valueOf(e.getMessage()));
    }
  }

  /**
   * Plays the parts before a task, and then a wrong path, which must not complete the task.
   *
   * @param onIdle runs when all lines were typed and only time has to pass
   */
  void wrong(Lesson.Way way, Runnable onIdle) throws TrialException, InterruptedException {
    ScreenPart.Task task =
        lesson.tasks().filter(t -> t.id().equals(way.of())).findFirst().orElseThrow();
    int number = 0;
    while (!lesson.screens().get(number).parts().contains(task)) {
      number++;
    }
    screens(task.guidance().unaided() ? 0 : number);
    Lesson.Screen screen = lesson.screens().get(number);
    try (CheckListener listener = listen(screen)) {
      CheckEvaluator evaluator = listener.evaluator();
      parts(screen.parts().subList(0, screen.parts().indexOf(task)), evaluator);
      evaluator.reach(task, lab.view());
      type(way.lines());
      onIdle.run();
      requireFailedChecks(task, way, evaluator);
    }
  }

  private void parts(List<ScreenPart> parts, CheckEvaluator evaluator)
      throws TrialException, InterruptedException {
    for (ScreenPart part : parts) {
      if (part instanceof ScreenPart.Typing typing) {
        type(typing.lines());
      } else if (part instanceof ScreenPart.Question question) {
        evaluator.reach(question, lab.view());
        evaluator.answer(question.id(), Optional.of(question.choices().firstKey()));
      } else if (part instanceof ScreenPart.Task task) {
        evaluator.reach(task, lab.view());
        solve(task, evaluator);
      }
    }
  }

  /** Completes a task that was just reached. A lesson pack has no solutions, but it has steps. */
  void solve(ScreenPart.Task task, CheckEvaluator evaluator)
      throws TrialException, InterruptedException {
    if (lesson.ways().isEmpty() && !task.guidance().steps().isEmpty()) {
      followSteps(task, evaluator);
    } else if (task.byLearner()) {
      type(solution(lesson, task, evaluator));
    }
    awaitDone(lesson, task, evaluator);
  }

  /** Types the lines that the hints name, until they name none. */
  private void followSteps(ScreenPart.Task task, CheckEvaluator evaluator)
      throws InterruptedException {
    HintedLines hinted =
        new HintedLines(
            evaluator,
            task,
            () -> {
              evaluator.catchUp(lab.view().order());
              String line = evaluator.advice(task.id(), false).next();
              return line.endsWith("&") && lab.jobs().running() ? "" : line;
            });
    String line = hinted.await("");
    for (int step = 0;
        step < MAX_STEPS && !line.isEmpty() && !line.equals(Obstacle.RETRY);
        step++) {
      // A step may be meant to fail, so only the checks judge it.
      var unused = folder.run(line, reply -> {});
      line = hinted.await(line);
    }
  }

  /**
   * The lines that complete a task.
   *
   * @throws TrialException if there are none, or a check is met before they run
   */
  static List<TypedLine> solution(Lesson lesson, ScreenPart.Task task, CheckEvaluator evaluator)
      throws TrialException {
    for (CheckStatus s : evaluator.gradedStatuses(task.id())) {
      if (s.check().kind() == NamedCondition.Kind.CHECK && s.met()) {
        throw new TrialException(
            task.id() + ": " + s.check().name() + " is true before anything was done");
      }
    }
    var solution = lesson.solutionOf(task.id());
    return solution.orElseThrow(() -> new TrialException(task.id() + " has no solution")).lines();
  }

  /** Waits until the task is done. */
  static void awaitDone(Lesson lesson, ScreenPart.Task task, CheckEvaluator evaluator)
      throws TrialException, InterruptedException {
    Duration timeout = lesson.setup().atPace(task.within()).multipliedBy(SLACK);
    if (!evaluator.await(() -> evaluator.done(task.id()), timeout)) {
      throw new TrialException(
          "%s was not met within %s ms: %s"
              .formatted(task.id(), timeout.toMillis(), openChecks(task, evaluator)));
    }
    Optional<String> mistake = evaluator.stuck(task.id());
    if (mistake.isPresent()) {
      throw new TrialException(task.id() + ": the solution is called stuck: " + mistake.get());
    }
  }

  /** The checks that are not met, and what each sees. */
  static String openChecks(ScreenPart.Task task, CheckEvaluator evaluator) {
    return evaluator.gradedStatuses(task.id()).stream()
        .filter(s -> !s.met())
        .map(s -> s.check().name() + (s.broken() ? " came true" : " saw " + s.saw()))
        .collect(Collectors.joining("; "));
  }

  /** Waits until the question is graded, and returns its right choice. */
  static String awaitGrade(Lesson lesson, String id, CheckEvaluator evaluator)
      throws TrialException, InterruptedException {
    if (!evaluator.await(
        () -> evaluator.correctChoice(id).isPresent(), lesson.setup().atPace(GRADED))) {
      throw new TrialException(id + " cannot be graded: none or several of its choices are right");
    }
    return evaluator.correctChoice(id).orElseThrow();
  }

  private void type(List<TypedLine> lines) throws TrialException, InterruptedException {
    for (TypedLine line : lines) {
      CommandResult outcome = folder.run(line.text(), reply -> {});
      if (Thread.interrupted()) {
        throw new InterruptedException();
      }
      requireExpectedOutcome(lesson, line, outcome);
    }
  }

  /**
   * @throws TrialException unless the line succeeded, or failed where the lesson says so
   */
  static void requireExpectedOutcome(Lesson lesson, TypedLine line, CommandResult outcome)
      throws TrialException {
    if (line.fails() ? !failedAsExpected(outcome) : outcome.status() != 0) {
      String where = "%s:%s: `%s`".formatted(lesson.file(), line.line(), line.text());
      String result = outcome.outcome() + " " + Style.strip(outcome.message());
      throw new TrialException(where + (line.fails() ? " was expected to fail: " : ": ") + result);
    }
  }

  /** True if the outcome is a failure or unknown. A refused line was never tried. */
  static boolean failedAsExpected(CommandResult outcome) {
    return outcome.status() == 1 || outcome.status() == 3;
  }

  /** Requires that exactly the checks fail that the wrong path names. */
  private void requireFailedChecks(ScreenPart.Task task, Lesson.Way way, CheckEvaluator evaluator)
      throws TrialException, InterruptedException {
    Set<String> fails = Set.copyOf(way.fails());
    BooleanSupplier decided =
        () ->
            evaluator.gradedStatuses(task.id()).stream()
                .allMatch(s -> fails.contains(s.check().name()) ? s.broken() : s.met());
    BooleanSupplier wrong =
        () ->
            evaluator.gradedStatuses(task.id()).stream()
                .filter(s -> s.check().kind() == NamedCondition.Kind.CHECK)
                .anyMatch(s -> fails.contains(s.check().name()) && s.met());
    Duration timeout = lesson.setup().atPace(task.within());
    // The loop below judges each check, whether the wait has timed out or not.
    var unused = evaluator.await(() -> decided.getAsBoolean() || wrong.getAsBoolean(), timeout);
    for (CheckStatus s : evaluator.gradedStatuses(task.id())) {
      String name = s.check().name();
      if (s.met() == fails.contains(name)) {
        String what = s.met() ? " meets " + name : " fails " + name + " as well, saw " + s.saw();
        throw new TrialException("the wrong path for " + task.id() + what);
      }
    }
  }
}
