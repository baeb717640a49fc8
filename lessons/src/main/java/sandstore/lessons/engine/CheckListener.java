package sandstore.lessons.engine;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.function.Function;
import sandstore.lab.Job;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.condition.ConditionException;
import sandstore.lab.condition.JobState;
import sandstore.lab.condition.JobStates;
import sandstore.lab.view.ClusterView;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.work.PassWriter;

/** Passes the events of a lab's cluster to a {@link CheckEvaluator} until it is closed. */
record CheckListener(CheckEvaluator evaluator, AutoCloseable subscription)
    implements AutoCloseable {
  private static final Duration ELECTION_WAIT = Duration.ofSeconds(15);

  /**
   * @param passWriters makes the writer that records this screen, from the view at its beginning
   * @param onResults gets the results of each event, on the event thread
   * @throws ConditionException if a condition of the screen does not compile
   */
  static CheckListener at(
      Lab lab,
      Lesson.Screen screen,
      Function<ClusterView, PassWriter> passWriters,
      BiConsumer<List<CheckEvent>, ClusterView> onResults)
      throws ConditionException {
    awaitLeaderIfNeeded(lab, screen);
    CompletableFuture<CheckEvaluator> future = new CompletableFuture<>();
    AutoCloseable subscription =
        lab.listen((event, view) -> onResults.accept(future.join().onEvent(event, view), view));
    // Subscribe first, then take the view: so no event is missed.
    ClusterView begin = lab.view();
    CheckEvaluator evaluator =
        new CheckEvaluator(screen, begin, jobs(lab), passWriters.apply(begin));
    future.complete(evaluator);
    return new CheckListener(evaluator, subscription);
  }

  /**
   * If the screen began during an election, a check that names the leader of its start could never
   * be met.
   */
  private static void awaitLeaderIfNeeded(Lab lab, Lesson.Screen screen) {
    Cluster cluster = lab.cluster().orElse(null);
    boolean needed =
        screen
            .parts(ScreenPart.Task.class)
            .flatMap(task -> task.checks().stream())
            .anyMatch(check -> check.condition().contains("start.leader"));
    if (needed && cluster != null) {
      try {
        // Without a leader in time, the screen begins as it is, and lesson reset helps.
        var unused =
            cluster.await(
                view -> view.leader().isPresent() || view.running().size() < view.majority(),
                ELECTION_WAIT);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private static JobStates jobs(Lab lab) {
    return number -> lab.jobs().job((int) number).map(CheckListener::state).orElse(JobState.NONE);
  }

  private static JobState state(Job job) {
    return new JobState(job.bytes(), !job.running(), job.result().map(e -> e.status()).orElse(-1));
  }

  @Override
  public void close() {
    try {
      subscription.close();
    } catch (Exception e) {
      throw new IllegalStateException("failed to close a subscription", e);
    }
  }
}
