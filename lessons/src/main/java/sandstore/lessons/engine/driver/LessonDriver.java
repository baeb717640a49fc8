// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.driver;

import java.io.IOException;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.event.Subscription;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lessons.catalog.LearnerProgress;
import sandstore.lessons.engine.checks.CheckEvaluator;
import sandstore.lessons.engine.checks.CheckEvent;
import sandstore.lessons.engine.checks.ScreenChecks;
import sandstore.lessons.engine.input.Audience;
import sandstore.lessons.engine.machine.Input;
import sandstore.lessons.engine.machine.Input.Signal;
import sandstore.lessons.engine.machine.LessonMachine;
import sandstore.lessons.engine.machine.LessonState;
import sandstore.lessons.engine.machine.LessonStep;
import sandstore.lessons.engine.machine.LessonSteps;
import sandstore.lessons.engine.machine.Output;
import sandstore.lessons.engine.machine.Phase;
import sandstore.lessons.engine.machine.QuestionVerdict;
import sandstore.lessons.engine.output.CardControls;
import sandstore.lessons.engine.output.CardPrinter;
import sandstore.lessons.engine.output.GivenHints;
import sandstore.lessons.engine.output.LessonCards;
import sandstore.lessons.engine.output.LessonText;
import sandstore.lessons.engine.output.RunValues;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/**
 * Connects the {@link LessonMachine} to the lab: it keeps the state, performs the outputs, and
 * passes their results back. One thread at a time may call {@link #run}. The results of the checks
 * come on the event thread.
 */
final class LessonDriver {
  private static final String NO_NODE_RUNS =
      "no node is running. undo takes back your last fault, and retry restores the task";

  private static final String SEEN = "what the lab saw";

  final Lab lab;
  final Lesson lesson;
  final LessonSteps steps;
  final LessonText texts;
  final Audience audience;
  final LessonFolder folder;
  final RunValues values;
  final ScreenChecks checks;
  final LessonCards cards;
  final GivenHints hints = new GivenHints();
  final ClusterRestore restore;
  private final LearnerProgress progress;
  private volatile LessonState state;

  /** The view when the lesson last began to wait for the learner. */
  private ClusterView restingView = ClusterView.EMPTY;

  /** The first line or prediction of the lesson that did not end as the lesson announces. */
  private volatile Optional<String> surprise = Optional.empty();

  private volatile boolean noNodeRan;

  /**
   * @param screen where the learner begins, from 0
   * @param resumes whether the learner begins at the task of that screen, after reaching it before
   */
  LessonDriver(LessonCluster cluster, Audience audience, int screen, boolean resumes) {
    lab = cluster.lab();
    lesson = cluster.lesson();
    progress = cluster.progress();
    steps = new LessonSteps(lesson);
    this.audience = audience;
    texts = new LessonText(new CardPrinter(lab::columns), lesson.kind());
    folder = new LessonFolder(lab, lesson);
    values = new RunValues(lesson, progress);
    checks = new ScreenChecks(lab, lesson, this::firstAnswer, this::onEvent);
    cards = new LessonCards(lab, lesson, values, checks);
    restore = new ClusterRestore(cluster, steps, folder, checks, values, !audience.isPresent());
    state =
        LessonState.initial(
            steps.placeOf(screen, resumes ? values.reachedTask(screen) : -1),
            values.answers(screen));
  }

  LessonState state() {
    return state;
  }

  Optional<String> surprise() {
    return surprise;
  }

  private synchronized void noteSurprise(String what) {
    surprise = surprise.or(() -> Optional.of(what));
  }

  synchronized List<Output> apply(Input input) {
    LessonMachine.Transition transition = LessonMachine.apply(steps, state, input);
    state = transition.state();
    return transition.outputs();
  }

  /** Passes a command to the machine, and serves the machine until it waits for the learner. */
  void run(CommandContext context, Input.Command command) throws InterruptedException, IOException {
    List<Output> outputs = apply(command);
    boolean moves = state.phase().isBusy();
    try {
      while (state.phase().isBusy()) {
        outputs = serve(context, outputs);
      }
      performAll(context, outputs);
    } finally {
      if (state.phase().isBusy()) {
        apply(Signal.INTERRUPTED);
      }
      if (state.phase() == Phase.NOT_READY) {
        checks.stop();
      }
      if (state.stride() == Input.Stride.INPUT) {
        cards.toLastCard();
      }
      restingView = moves ? lab.view() : restingView;
    }
  }

  /** An error ends the command, unless the machine knows another way. */
  private List<Output> serve(CommandContext context, List<Output> outputs)
      throws InterruptedException, IOException {
    try {
      return apply(performAll(context, outputs) ? Signal.SUCCEEDED : Signal.FAILED);
    } catch (UsageException e) {
      List<Output> next = apply(Signal.FAILED);
      if (next.isEmpty()) {
        throw e;
      }
      if (state.offPlan()) {
        context.note(String.valueOf(e.getMessage()));
      }
      return next;
    }
  }

  private boolean performAll(CommandContext context, List<Output> outputs)
      throws InterruptedException, IOException {
    boolean succeeded = true;
    for (Output output : outputs) {
      succeeded = perform(context, output);
    }
    if (outputs.stream().anyMatch(output -> !output.step().is(LessonStep.Kind.LINE))) {
      checks.awaitResults(); // the machine must know the verdicts before it opens a card
    }
    return succeeded;
  }

  private boolean perform(CommandContext context, Output output)
      throws InterruptedException, IOException {
    LessonStep step = output.step();
    boolean succeeded = true;
    switch (output.action()) {
      case BEGIN_SCREEN -> beginScreen(context, step.screen());
      case OPEN_CARD -> cards.open(step.part());
      case REQUIRE_TEXT_READ -> succeeded = !cards.hasUnreadTextBefore(step.part());
      case RUN_LINE -> runLine(context, checks.filled(step.line().orElseThrow()));
      case SHOW_PART, ASK -> reach(context, step, true);
      case RECORD_ANSWER -> recordAnswer(context, step);
      case BEGIN_TASK -> beginTask(context, step, true);
      case RESUME_TASK -> beginTask(context, step, false);
      case AWAIT_CHECKS -> succeeded = awaitChecks(context, step);
      case REFUSE_OPEN_TASK ->
          throw checks.help(steps.task(step)).notDone(folder.clock().isSubject());
      case AWAIT_VERDICTS -> checks.evaluator().awaitPredictions(steps.task(step));
      case RECORD_VERDICT -> record(output.verdict().orElseThrow());
      case SHOW_VERDICT -> showVerdict(context, output.verdict().orElseThrow());
      case SHOW_SUMMARY -> cards.showSummary(progress);
      case END_SCREEN -> {
        progress.at(lesson.id(), step.screen() + 1);
        texts.printCard(context, LessonText.more(lesson, step.screen()));
      }
      case FINISH -> finish(context, step.screen());
      case TIDY_AFTER_TASK -> succeeded = removal(context).afterTask(steps.task(step));
      case TIDY_AFTER_TEXT -> succeeded = removal(context).afterText(restingView, step.screen());
      case WARN_OFF_PLAN -> texts.print(context, texts.offPlan());
      case UNDO_FAULTS -> succeeded = restore.undoFaults(context);
      case NEW_CLUSTER -> newCluster(context, step);
      case REPLAY -> restore.replay(context, step, state);
      case END_REPLAY -> restore.endReplay(context, state);
      case ABANDON_REPLAY -> checks.begin(step.screen(), restore.savesWork(), false);
      case REPORT_RETRY -> texts.reportRetry(context, state.restore().newCluster());
      case REOPEN_CARD -> cards.reopen(step.screen(), step.part());
      case SOLVE -> succeeded = restore.solveSkipped(context, step);
      case REPORT_SKIP -> texts.print(context, texts.skipped(steps.task(step), state.offPlan()));
    }
    return succeeded;
  }

  private ObstacleRemoval removal(CommandContext context) {
    return new ObstacleRemoval(lab, lesson, checks, state.stride(), line -> type(context, line));
  }

  private void newCluster(CommandContext context, LessonStep from)
      throws InterruptedException, IOException {
    LessonStep target = steps.get(state.place());
    if (state.restore().purpose() == LessonState.Purpose.ARRIVE) {
      cards.begin(target.screen(), 0);
    }
    restore.newCluster(context, from);
  }

  private void beginScreen(CommandContext context, int screen) throws InterruptedException {
    cards.begin(screen, 0);
    folder.clock().resumeUnlessSubject();
    values.begin(screen);
    if (!lesson.isPuzzle()) {
      progress.at(lesson.id(), screen);
    }
    checks.begin(screen, restore.savesWork(), false);
    texts.printCard(context, LessonText.heading(lesson, screen));
  }

  /** Shows a part, and begins its checks. */
  private void reach(CommandContext context, LessonStep step, boolean printed) {
    ScreenPart part = cards.reach(step.part());
    List<CheckEvent> results =
        step.is(LessonStep.Kind.TEXT)
            ? List.of()
            : checks.evaluator().reach(steps.part(step), lab.view());
    if (printed) {
      UnaryOperator<Card> controls = card -> controls(true).addTo(card, false);
      texts.printCard(context, texts.part(part, controls, lab.spec("watch").isPresent()));
    }
    report(context, results);
  }

  /** What the reader can do now, on a card that is drawn or printed. */
  CardControls controls(boolean printed) {
    return new CardControls(lab, steps, state, checks, hints, audience, printed);
  }

  private void runLine(CommandContext context, TypedLine line) throws InterruptedException {
    CommandResult result = type(context, line);
    if (line.allows(result)) {
      return;
    }
    noteSurprise(line.surprise(lesson.file(), result));
    if (result.status() != 0) {
      throw new UsageException(
          "the lesson cannot go on from here",
          "next tries that line again; retry first restores the state that the lesson expects");
    }
  }

  /** Types a line in front of the learner, and reports it if it fails. */
  CommandResult type(CommandContext context, TypedLine line) throws InterruptedException {
    if (line.isShown()) {
      texts.print(context, texts.typed(line));
    }
    Consumer<Reply> replies =
        reply -> {
          if (line.isShown() || (line.quiet() && reply instanceof Reply.Progress)) {
            context.reply(reply);
          }
        };
    CommandResult result = folder.player(replies).play(line);
    if (result.status() != 0 && !(line.quiet() && line.allows(result))) {
      texts.reportFailure(context, line, result);
    }
    return result;
  }

  private void recordAnswer(CommandContext context, LessonStep step) {
    ScreenPart.Question question = (ScreenPart.Question) values.shown(step.screen(), step.part());
    Optional<String> letter = Optional.ofNullable(state.answers().get(question.id()));
    letter.ifPresent(given -> values.keepAnswer(step.screen(), question.id(), given));
    List<CheckEvent> results = checks.evaluator().answer(question.id(), letter);
    if (letter.isPresent() && question.when().isPresent()) {
      List<String> noted = LessonText.noted(question, letter.get(), audience.votes(question));
      if (audience.isPresent()) { // the card of the verdict shows the votes
        texts.printCard(context, noted);
      } else {
        texts.print(context, noted);
      }
    }
    report(context, results);
    if (letter.isPresent() && !results.isEmpty()) {
      texts.printCard(context, List.of("")); // between the verdict and the next part
    }
  }

  private void beginTask(CommandContext context, LessonStep step, boolean printed) {
    ScreenPart.Task task = steps.task(step);
    folder.clock().beginTask(task);
    values.keepTask(step.screen(), task.id());
    values.keepSkipped(step.screen(), task.id(), false);
    restore.beginTask();
    reach(context, step, printed);
    if (!printed) {
      cards.toLastCard();
    }
  }

  private boolean awaitChecks(CommandContext context, LessonStep step) throws InterruptedException {
    ScreenPart.Task task = steps.task(step);
    CheckEvaluator evaluator = checks.evaluator();
    reach(context, step, true);
    if (!evaluator.done(task.id())) {
      folder.clock().resumeUnlessSubject();
    }
    boolean done;
    Subscription guard = folder.clock().keepRunning();
    try (guard) {
      done = evaluator.awaitDone(task, lesson.setup().atPace(task.within()).multipliedBy(2));
    }
    checks.awaitResults();
    cards.reach(step.part());
    if (!done) {
      texts.printCard(context, texts.notYet(evaluator.statuses(task.id())));
    }
    return done;
  }

  private void showVerdict(CommandContext context, QuestionVerdict verdict) {
    cards.showVerdict(verdict.card(), checks.evaluator().momentOfVerdict(verdict.question()));
    if (state.stride() == Input.Stride.CARD) {
      texts.print(context, texts.aside(SEEN, verdict.checked()));
    }
  }

  private void finish(CommandContext context, int screen) {
    checks.save();
    saveFinished();
    texts.printCard(context, texts.summary(lesson, screen, progress));
  }

  private void saveFinished() {
    progress.finished(lesson.id(), hints.hints(), LocalDate.now(ZoneId.systemDefault()));
  }

  private Optional<String> firstAnswer(String question) {
    return progress.predictions(lesson.id()).stream()
        .filter(prediction -> prediction.question().equals(question))
        .map(LearnerProgress.Prediction::said)
        .findFirst()
        .or(() -> progress.sentence(lesson.id(), question));
  }

  /** Prints results of the checks as the reply to a command. */
  private void report(CommandContext context, List<CheckEvent> results) {
    int screen = steps.get(state.place()).screen();
    results.forEach(result -> texts.printCard(context, accept(screen, result)));
  }

  private void onEvent(int screen, List<CheckEvent> results, ClusterView view) {
    results.forEach(result -> lab.broadcast(LessonText.onCard(accept(screen, result))));
    boolean noNodeRuns =
        view.nodes().size() > 1 // a lesson with one node kills it on purpose
            && view.nodes().values().stream().allMatch(n -> n.process() == NodeView.Process.EXITED);
    if (noNodeRuns
        && !noNodeRan
        && steps.restOfScreen(steps.placeOf(screen, -1)).stream().noneMatch(s -> s.runs("wipe"))
        && lab.cluster().filter(c -> !c.recovery().isUnconfirmed()).isPresent()) {
      lab.broadcast(new Reply.Note(NO_NODE_RUNS));
    }
    noNodeRan = noNodeRuns;
  }

  /** Passes a result of the checks to the machine, and returns its text. */
  private List<String> accept(int screen, CheckEvent result) {
    if (result instanceof CheckEvent.Graded graded) {
      ScreenPart.Question question = values.grade(screen, graded.question(), checks::value);
      QuestionVerdict verdict =
          new LessonVerdicts(folder, audience).write(screen, question, graded);
      if (apply(new Input.Graded(verdict)).isEmpty()) {
        return List.of();
      }
      record(verdict);
      if (verdict.offPlan()) {
        noteSurprise(
            "%s:%s: the prediction %s on \"%s\" was not graded, because the run left the plan of its task"
                .formatted(
                    lesson.file(),
                    question.line(),
                    question.id(),
                    lesson.screens().get(screen).title()));
      }
      String tables = graded.offPlan() ? "" : graded.evidence().tables(question);
      return Stream.of(
              texts.printer().lines(verdict.card()),
              texts.aside(SEEN, tables),
              texts.aside(SEEN, verdict.checked()))
          .flatMap(List::stream)
          .toList();
    }
    if (result instanceof CheckEvent.Done done) {
      apply(new Input.TaskDone(done.task().id()));
      if (done.task().guidance().unaided()) {
        saveFinished();
      }
    }
    return texts.result(result);
  }

  private void record(QuestionVerdict verdict) {
    if (verdict.answer().isEmpty() || verdict.offPlan()) {
      return;
    }
    String said = verdict.answer().get();
    ScreenPart.Question question = lesson.question(verdict.question()).orElseThrow();
    if (question.kind() == ScreenPart.Question.Kind.SENTENCE) {
      progress.wrote(lesson.id(), question.id(), said);
    } else {
      // Each number within the tolerance is a right answer.
      String was = question.isRight(said).orElse(false) ? said : verdict.right();
      progress.predicted(lesson.id(), question.id(), said, was);
    }
  }
}
