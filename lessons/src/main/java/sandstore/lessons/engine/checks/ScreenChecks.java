// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.checks;

import com.google.common.collect.Iterables;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.condition.ConditionException;
import sandstore.lab.condition.JobState;
import sandstore.lab.event.LabEvent;
import sandstore.lab.event.Subscription;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;
import sandstore.lessons.work.PassRecorder;
import sandstore.lessons.work.PassWriter;
import sandstore.lessons.work.StoredPasses;
import sandstore.lessons.work.WorkHistory;

/** Passes the events of the lab's cluster to the checks of the present screen, and records them. */
public final class ScreenChecks {
  private static final Duration ELECTION_WAIT = Duration.ofSeconds(15);
  private static final Duration RESULTS_WAIT = Duration.ofSeconds(3);

  /** Gets the results of each event, on the event thread. */
  public interface Listener {
    /**
     * Takes the results of one event.
     *
     * @param screen from 0; the last event of a screen may come after the next screen has begun
     */
    void onEvent(int screen, List<CheckEvent> results, ClusterView after);
  }

  private record Running(
      int screen, CheckEvaluator evaluator, Optional<PassRecorder> recorder, Subscription events) {}

  private final Lab lab;
  private final Lesson lesson;
  private final Function<String, Optional<String>> firstAnswer;
  private final Listener listener;
  private volatile Optional<Running> running = Optional.empty();
  private volatile boolean muted;
  private boolean saved;

  /** The order of the last event whose results the listener has handled. Guarded by this object. */
  private long handled;

  /**
   * No checks run before {@link #begin}.
   *
   * @param firstAnswer returns the learner's graded answer to a question in an earlier run
   */
  public ScreenChecks(
      Lab lab, Lesson lesson, Function<String, Optional<String>> firstAnswer, Listener listener) {
    this.lab = lab;
    this.lesson = lesson;
    this.firstAnswer = firstAnswer;
    this.listener = listener;
  }

  /**
   * Ends the checks that run, and begins those of a screen.
   *
   * @param number from 0
   * @param recorded whether the events are saved as the learner's work
   * @param silent whether the listener gets no result until {@link #unmute}
   * @throws UsageException if a condition does not compile
   */
  public void begin(int number, boolean recorded, boolean silent) throws InterruptedException {
    stop();
    muted = silent;
    Lesson.Screen screen = lesson.screens().get(number);
    awaitLeaderIfNeeded(screen);
    CompletableFuture<CheckEvaluator> future = new CompletableFuture<>();
    Subscription events =
        lab.listen((event, view) -> onEvent(number, future.join().onEvent(event, view), view));
    ClusterView begin = lab.view(); // after the subscription, so that no event is missed
    Optional<PassRecorder> recorder =
        recorded && screen.parts().stream().anyMatch(ScreenChecks::isJudged)
            ? StoredPasses.in(lab.home()).begin(lesson, number, begin, firstAnswer)
            : Optional.empty();
    try {
      PassWriter writer = recorder.map(PassWriter.class::cast).orElse(PassWriter.NONE);
      future.complete(new CheckEvaluator(screen, begin, this::job, writer));
    } catch (ConditionException e) {
      future.completeExceptionally(e);
      events.close();
      throw new UsageException(
          lesson.file() + ": " + e.getMessage(), "lesson lint " + lesson.id() + " says where");
    }
    saved = false;
    running = Optional.of(new Running(number, future.join(), recorder, events));
    onHandled(lab.view().order());
  }

  private static boolean isJudged(ScreenPart part) {
    return part instanceof ScreenPart.Task || part instanceof ScreenPart.Question;
  }

  /**
   * If the screen began during an election, a check that names the leader of its start could never
   * be met.
   */
  private void awaitLeaderIfNeeded(Lesson.Screen screen) throws InterruptedException {
    Cluster cluster = lab.cluster().orElse(null);
    if (cluster != null
        && screen
            .parts(ScreenPart.Task.class)
            .flatMap(task -> task.checks().stream())
            .anyMatch(check -> check.condition().contains("start.leader"))) {
      // Without a leader in time, the screen begins as it is, and lesson reset helps.
      var unused =
          cluster.await(
              view -> view.leader().isPresent() || view.running().size() < view.majority(),
              ELECTION_WAIT);
    }
  }

  private JobState job(long number) {
    return lab.jobs()
        .job((int) number)
        .map(job ->
            new JobState(
                job.bytes(), !job.running(), job.result().map(CommandResult::status).orElse(-1)))
        .orElse(JobState.NONE);
  }

  private void onEvent(int number, List<CheckEvent> results, ClusterView view) {
    Optional<PassRecorder> recorder =
        running.filter(now -> now.screen() == number).flatMap(Running::recorder);
    for (CheckEvent.Graded graded : Iterables.filter(results, CheckEvent.Graded.class)) {
      recorder.filter(_ -> !graded.offPlan()).ifPresent(to -> to.tested(graded.question().id()));
    }
    if (!muted) {
      listener.onEvent(number, results, view);
    }
    if (running.filter(now -> now.screen() != number).isEmpty()) {
      onHandled(view.order());
    }
  }

  private synchronized void onHandled(long order) {
    handled = order;
    notifyAll();
  }

  /** Waits up to three seconds until the listener has handled all events so far. */
  public synchronized void awaitResults() throws InterruptedException {
    long wanted = lab.view().order();
    long deadline = System.nanoTime() + RESULTS_WAIT.toNanos();
    while (running.isPresent() && handled < wanted && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
  }

  /** The listener gets the results of all later events. */
  public void unmute() throws InterruptedException {
    awaitResults();
    muted = false;
  }

  /** Ends the checks, and saves their recording. */
  public void stop() {
    running.ifPresent(now -> now.events().close());
    save();
    running = Optional.empty();
  }

  /** Saves the recording. Later events are still evaluated, but not recorded. */
  public void save() {
    Running now = running.orElse(null);
    if (now != null && now.recorder().isPresent() && !saved) {
      saved = true;
      StoredPasses.in(lab.home())
          .end(lesson, now.screen(), now.recorder().get(), now.evaluator().completed());
    }
  }

  /** Where help on this screen is saved; empty if the screen is not recorded. */
  public Optional<WorkHistory> history() {
    return running.flatMap(Running::recorder).map(PassRecorder::history);
  }

  /**
   * The checks that run.
   *
   * @throws UsageException if there are none
   */
  public CheckEvaluator evaluator() {
    return running.orElseThrow(ScreenChecks::notBegun).evaluator();
  }

  /** What the lab can say about a task now; empty unless its checks run. */
  public Optional<TaskHelp> findHelp(ScreenPart.Task task) {
    return running
        .filter(now -> lesson.screens().get(now.screen()).parts().contains(task))
        .map(now -> new TaskHelp(lab, lesson, now.screen(), task, now.evaluator()));
  }

  /**
   * The same for a command of the learner.
   *
   * @throws UsageException unless the checks of the task run
   */
  public TaskHelp help(ScreenPart.Task task) {
    return findHelp(task).orElseThrow(ScreenChecks::notBegun);
  }

  private static UsageException notBegun() {
    return new UsageException("the lesson's screen has not begun", "retry starts it again");
  }

  /** A line that the lesson types, with the present values. */
  public TypedLine filled(TypedLine line) {
    return lesson.format() < 5 ? line : line.filled(this::value);
  }

  /**
   * The present value of an expression in the screen's prose, or of the path in the mark of an
   * entry; empty if it has none.
   */
  public Optional<String> value(String expression) {
    if (expression.startsWith("/")) {
      return lab.cluster()
          .flatMap(cluster ->
              EntryLookup.latest(
                  expression, cluster.events().snapshot().available().map(LabEvent::event)))
          .map(String::valueOf);
    }
    return lab.cluster()
        .flatMap(cluster -> running)
        .flatMap(now -> now.evaluator().value(expression, lab.view()));
  }
}
