package sandstore.lessons.engine;

import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.lab.CommandContext;
import sandstore.lab.Lab;
import sandstore.lab.condition.ConditionException;
import sandstore.lab.event.LabEvent;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.work.PassRecorder;
import sandstore.lessons.work.PassWriter;
import sandstore.lessons.work.StoredPasses;

/**
 * Runs the checks of the screen that is being played. It shows their results to the learner and
 * saves graded predictions.
 */
final class ScreenChecks {
  private final Lab lab;
  private final Lesson lesson;

  private final LessonVerdicts verdicts;

  /** The order of the last event whose results were handled. Guarded by this object. */
  private long handled;

  private final LearnerProgress progress;
  private final LessonText texts;
  private final RunValues values;

  /** The graded predictions of this screen. */
  private final List<CheckEvent.Graded> graded = new CopyOnWriteArrayList<>();

  /** Gets a permit when the listener has printed the last tick of a task. */
  private final Semaphore printed = new Semaphore(0);

  private final StoredPasses passes;
  private final boolean savesWork;
  private final GivenHints hints;

  private volatile @Nullable CheckListener listener;
  private volatile @Nullable PassRecorder recorder;
  private volatile int screen;
  private volatile boolean muted;
  private volatile ClusterView viewAtEnd = ClusterView.EMPTY;

  /** Only the listener's thread uses it. */
  private volatile boolean reportedNoNode;

  /**
   * @param savesWork false in a lesson that is presented to a class
   */
  ScreenChecks(
      LessonFolder folder,
      LearnerProgress progress,
      LessonText texts,
      RunValues values,
      boolean savesWork,
      GivenHints hints) {
    this.hints = hints;

    this.lab = folder.lab();
    this.lesson = folder.lesson();
    this.progress = progress;
    this.texts = texts;
    this.verdicts = new LessonVerdicts(folder, texts);
    this.values = values;
    this.passes = StoredPasses.in(lab.home());
    this.savesWork = savesWork;
  }

  /**
   * Starts the checks of a screen.
   *
   * @param number of the screen, from 0
   */
  void begin(int number) {
    stop();
    graded.clear();
    verdicts.forgetFrom(number);
    muted = false;
    listen(number);
  }

  /** Starts the checks again. They print nothing until {@link #unmute}, and repeat no verdict. */
  void beginAgain(int number) {
    stop();
    verdicts.forgetOffPlan();
    muted = true;
    listen(number);
  }

  void unmute() throws InterruptedException {
    evaluator().catchUp(lab.view().order());
    muted = false;
  }

  private void listen(int number) {
    screen = number;

    try {
      Lesson.Screen begun = lesson.screens().get(number);
      listener =
          CheckListener.at(lab, begun, this::writer, (all, view) -> onEvent(number, all, view));
      onHandled(lab.view().order());
    } catch (ConditionException e) {
      throw new UsageException(
          lesson.file() + ": " + e.getMessage(), "lesson lint " + lesson.id() + " says where");
    }
  }

  private PassWriter writer(ClusterView begin) {
    if (!savesWork
        || lesson.screens().get(screen).parts().stream().noneMatch(ScreenChecks::isJudged)) {
      return PassWriter.NONE;
    }
    Optional<PassRecorder> begun = passes.begin(lesson, screen, begin, this::firstAnswer);
    recorder = begun.orElse(null);
    return begun.isPresent() ? begun.get() : PassWriter.NONE;
  }

  private static boolean isJudged(ScreenPart part) {
    return part instanceof ScreenPart.Task || part instanceof ScreenPart.Question;
  }

  private Optional<String> firstAnswer(String question) {
    return progress.predictions(lesson.id()).stream()
        .filter(p -> p.question().equals(question))
        .map(LearnerProgress.Prediction::said)
        .findFirst();
  }

  void stop() {
    CheckListener there = listener;
    listener = null;
    if (there != null) {
      there.close();
      keep(there.evaluator());
    }
  }

  /** All parts of the screen were shown. */
  void markEnd() {
    viewAtEnd = lab.view();
  }

  ClusterView viewAtEnd() {
    return viewAtEnd;
  }

  /** The lesson is done: later events are still evaluated, but not recorded. */
  void finish() {
    present().ifPresent(this::keep);
  }

  private void keep(CheckEvaluator evaluator) {
    PassRecorder open = recorder;
    recorder = null;
    if (open != null) {
      passes.end(lesson, screen, open, evaluator.completed());
    }
  }

  CheckEvaluator evaluator() {
    String hint = "retry starts it again";
    return present()
        .orElseThrow(() -> new UsageException("the lesson's screen has not begun", hint));
  }

  /** Empty before the first screen has begun. */
  private Optional<CheckEvaluator> present() {
    return Optional.ofNullable(listener).map(CheckListener::evaluator);
  }

  /**
   * The checks of the screen at this position. Empty while the screen changes, because the position
   * changes before the checks.
   */
  Optional<CheckEvaluator> at(LessonPosition position) {
    return present().filter(evaluator -> evaluator.screen().equals(position.now()));
  }

  /** Waits a moment for the ticks of a task that events have completed. */
  void awaitTicks() throws InterruptedException {
    // A timeout affects only the order of the output: the ticks are printed later.
    var unused = printed.tryAcquire(200, TimeUnit.MILLISECONDS);
  }

  LessonVerdicts verdicts() {
    return verdicts;
  }

  /** Waits up to three seconds for the verdicts and moments of the events so far. */
  synchronized void awaitResults() throws InterruptedException {
    long wanted = lab.view().order();
    long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(3);
    while (listener != null && handled < wanted && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
  }

  private synchronized void onHandled(long order) {
    handled = order;
    notifyAll();
  }

  private void onEvent(int number, List<CheckEvent> results, ClusterView view) {
    onResults(number, results, view);
    if (number == screen) {
      onHandled(view.order());
    }
  }

  /** Prints results as the reply to a command. */
  void report(CommandContext context, List<CheckEvent> results) {
    results.forEach(result -> texts.printCard(context, accept(screen, result)));
  }

  /** Keeps a result, and returns its text. A verdict that the learner has read before has none. */
  private List<String> accept(int number, CheckEvent result) {
    CheckEvent event = read(number, result);
    if (!(event instanceof CheckEvent.Graded verdict)) {
      keep(number, event);
      return texts.result(event);
    }
    if (graded.stream()
        .anyMatch(
            old ->
                old.question().id().equals(verdict.question().id())
                    && old.right().equals(verdict.right()))) {
      return List.of();
    }
    if (!verdict.offPlan()) {
      keep(number, event);
    }
    return verdicts.add(number, verdict);
  }

  /**
   * Prints results of events. The listener's thread may still report the last event of a screen
   * when the next screen has begun.
   */
  private void onResults(int number, List<CheckEvent> results, ClusterView view) {
    if (muted) {
      return;
    }
    for (CheckEvent event : results) {
      List<String> text = accept(number, event);
      lab.broadcast(
          new Reply.Result(
              "lesson",
              LessonText.cardFields(text),
              text,
              false,
              new ScreenResult.LessonProse(true)));
      if (event instanceof CheckEvent.Done done && !done.task().byLearner()) {
        printed.release();
      }
    }
    boolean noNodeRuns =
        view.nodes().size() > 1 // a lesson with one node kills it on purpose
            && view.nodes().values().stream().allMatch(n -> n.process() == NodeView.Process.EXITED);
    if (noNodeRuns
        && !reportedNoNode
        && !wipesANode(number)
        && lab.cluster().filter(c -> !c.recovery().isUnconfirmed()).isPresent()) {
      lab.broadcast(new Reply.Note(LessonText.NO_NODE_RUNS));
    }
    reportedNoNode = noNodeRuns;
  }

  private boolean wipesANode(int number) {
    return lesson
        .screens()
        .get(number)
        .parts(ScreenPart.Typing.class)
        .flatMap(typing -> typing.lines().stream())
        .anyMatch(line -> line.text().startsWith("wipe "));
  }

  /**
   * The present value of an expression in the screen's prose, or of the path in the mark of an
   * entry; empty if it has none.
   */
  Optional<String> value(String expression) {
    if (expression.startsWith("/")) {
      return lab.cluster()
          .flatMap(
              cluster ->
                  EntryLookup.latest(
                      expression, cluster.events().snapshot().available().map(LabEvent::event)))
          .map(String::valueOf);
    }
    return lab.cluster()
        .flatMap(cluster -> present())
        .flatMap(evaluator -> evaluator.value(expression, lab.view()));
  }

  /** Fills in the values in the reason of a question. */
  private CheckEvent read(int number, CheckEvent event) {
    return event instanceof CheckEvent.Graded g
        ? new CheckEvent.Graded(
            values.grade(number, g.question(), this::value),
            g.answer(),
            g.right(),
            g.evidence(),
            g.offPlan())
        : event;
  }

  private void keep(int number, CheckEvent event) {
    if (event instanceof CheckEvent.Done done && done.task().guidance().unaided()) {
      progress.finished(lesson.id(), hints.hints(), LocalDate.now(ZoneId.systemDefault()));
    }
    if (event instanceof CheckEvent.Graded g) {
      if (number == screen) {
        graded.add(g);
      }
      g.answer().ifPresent(a -> progress.predicted(lesson.id(), g.question().id(), a, g.right()));
    }
  }
}
