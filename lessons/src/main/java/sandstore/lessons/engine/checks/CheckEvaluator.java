package sandstore.lessons.engine.checks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;
import sandstore.lab.condition.ConditionException;
import sandstore.lab.condition.JobState;
import sandstore.lab.condition.JobStates;
import sandstore.lab.condition.ValueExpression;
import sandstore.lab.condition.ValueWatch;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lessons.engine.checks.TaskWatch.CheckStatus;
import sandstore.lessons.script.CardSpan;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;
import sandstore.lessons.work.PassWriter;

/**
 * Evaluates the checks and questions of one screen. It reads no clock and calls no other component:
 * the caller passes the events in order. All methods may be called from any thread.
 */
public final class CheckEvaluator {
  private final Map<String, TaskWatch> tasks = new LinkedHashMap<>();
  private final Map<String, QuestionWatch> questions = new LinkedHashMap<>();

  /** The expressions in the screen's prose. */
  private final Map<String, ValueWatch> values = new LinkedHashMap<>();

  /** For each card with a moment, the order of the first event that met its condition. */
  private final Map<CardSpan, Long> moments = new HashMap<>();

  private final Lesson.Screen screen;
  private final JobStates jobs;
  private final PassWriter writer;
  private ClusterView latest;
  private long order;

  /** Order of the last event that was evaluated completely. */
  private long evaluated;

  /**
   * @param writer gets the same calls as this object, and the job states that conditions read
   * @throws ConditionException if a condition of the screen does not compile
   */
  public CheckEvaluator(Lesson.Screen screen, ClusterView begin, JobStates jobs, PassWriter writer)
      throws ConditionException {
    this.jobs = n -> recorded(n, jobs.job(n));
    this.screen = screen;
    this.writer = writer;
    this.latest = begin;
    this.order = begin.order();
    this.evaluated = order;
    for (ScreenPart part : screen.parts()) {
      if (part instanceof ScreenPart.Task task) {
        tasks.put(task.id(), new TaskWatch(task, begin));
      } else if (part instanceof ScreenPart.Question question) {
        questions.put(question.id(), new QuestionWatch(question, begin));
      }
    }
    for (String expression : screen.values()) {
      try {
        values.put(expression, new ValueWatch(ValueExpression.compile(expression), begin));
      } catch (ConditionException e) {
        continue; // the linter reports it; the text reads as it does without a cluster
      }
    }
  }

  private JobState recorded(long number, JobState state) {
    writer.job(evaluated, number, state);
    return state;
  }

  /** The learner has reached this task or question. */
  public synchronized List<CheckEvent> reach(ScreenPart part, ClusterView now) {
    latest = now;
    values.values().forEach(v -> v.setStart(now));
    if (part instanceof ScreenPart.Task task) {
      TaskWatch watch = task(task.id());
      if (!watch.isSkipped()) {
        writer.reached(order, task.id(), now);
      }
      Map<String, String> present = new HashMap<>();
      values.keySet().forEach(name -> value(name, now).ifPresent(text -> present.put(name, text)));
      watch.reach(now, present);
      return publish(watch.judge(now, jobs, order));
    }
    if (part instanceof ScreenPart.Question question) {
      question(question.id()).reach(now);
      writer.reached(order, question.id(), now);
    }
    return List.of();
  }

  /**
   * Records the answer to a question. A question is answered once.
   *
   * @param choice empty if the learner skipped it
   */
  public synchronized List<CheckEvent> answer(String question, Optional<String> choice) {
    QuestionWatch watch = question(question);
    writer.answered(order, question, choice);
    watch.answered(choice);
    return publish(watch.judge(latest, jobs));
  }

  /** Takes the next event. Events from before the screen began are ignored. */
  public synchronized List<CheckEvent> onEvent(LabEvent event, ClusterView after) {
    if (event.order() == 1 && order > 0) {
      tasks.values().forEach(TaskWatch::onNewCluster);
      questions.values().forEach(QuestionWatch::onNewCluster);
      evaluated = 0;
    } else if (event.order() <= order) {
      return List.of();
    }
    order = event.order();
    writer.onEvent(event, after);
    values.values().forEach(v -> v.observe(event.event()));
    tasks.values().forEach(t -> t.onEvent(event.event(), order));
    questions.values().forEach(q -> q.onEvent(event.event()));
    latest = after;
    for (CardSpan card : screen.cards()) {
      if (card.moment().isPresent()
          && moment(card) == 0
          && card.momentExpression().flatMap(met -> value(met, after)).isPresent()) {
        moments.put(card, order);
      }
    }
    List<CheckEvent> results = new ArrayList<>();
    // Questions first: the learner reads the prediction's result before "done".
    questions.values().forEach(q -> results.addAll(q.judge(after, jobs)));
    tasks.values().forEach(t -> results.addAll(t.judge(after, jobs, order)));
    if (!results.isEmpty() && tasks.values().stream().anyMatch(TaskWatch::isOffPlan)) {
      results.replaceAll(result ->
          result instanceof CheckEvent.Graded graded && hasSeveralOutcomes(graded.question())
              ? graded.afterSlip()
              : result);
    }
    evaluated = order;
    return publish(results);
  }

  private List<CheckEvent> publish(List<CheckEvent> results) {
    notifyAll();
    return results;
  }

  /** The present value of an expression in the screen's prose; empty if it has none. */
  public synchronized Optional<String> value(String expression, ClusterView now) {
    return Optional.ofNullable(values.get(expression)).flatMap(v -> v.value(now, JobStates.NONE));
  }

  /** The order of the event that a card's moment names; 0 if there is none yet. */
  public synchronized long moment(CardSpan card) {
    return moments.getOrDefault(card, 0L);
  }

  /** The moment of a question's card, if it came after the question; otherwise 0. */
  public synchronized long momentOfVerdict(String question) {
    QuestionWatch watch = questions.get(question);
    return moments.entrySet().stream()
        .filter(moment ->
            screen.parts().get(moment.getKey().end() - 1) instanceof ScreenPart.Question asked
                && asked.id().equals(question))
        .mapToLong(Map.Entry::getValue)
        .filter(order -> watch != null && watch.wasAskedBefore(order))
        .findAny()
        .orElse(0);
  }

  public synchronized Optional<String> correctChoice(String question) {
    return question(question).graded();
  }

  /** The learner's choice; empty if there is none, or the question is of another screen. */
  public synchronized Optional<String> answerTo(String question) {
    return Optional.ofNullable(questions.get(question)).flatMap(QuestionWatch::answer);
  }

  /**
   * Waits briefly for the open predictions, if only text follows this finished task. The event that
   * decides a prediction can come just after the task's last tick, and the next screen would miss
   * it.
   */
  public synchronized void awaitPredictions(ScreenPart.Task task) throws InterruptedException {
    if (screen.parts().stream()
        .skip(screen.parts().indexOf(task) + 1L)
        .allMatch(ScreenPart.Prose.class::isInstance)) {
      // A learner who took another way may never cause that event.
      var unused =
          await(
              () ->
                  questions.values().stream()
                      .allMatch(q -> q.answer().isEmpty() || q.graded().isPresent()),
              Duration.ofSeconds(3));
    }
  }

  public synchronized boolean done(String task) {
    return task(task).done();
  }

  /** Waits until the task is done; returns false after the timeout. */
  public boolean awaitDone(ScreenPart.Task task, Duration timeout) throws InterruptedException {
    return await(() -> done(task.id()), timeout);
  }

  /** A command of a task, with the values that the run had when the task began. */
  public synchronized TypedLine filled(String task, TypedLine line) {
    return task(task).filled(line);
  }

  /** The mistake after which the learner should start the screen again, if there was one. */
  public synchronized Optional<String> stuck(String task) {
    return task(task).stuck();
  }

  public synchronized TaskGuide.Advice advice(String task, boolean chosenLeader) {
    return task(task).advice(latest, chosenLeader);
  }

  /** How many tasks are done and questions answered. */
  synchronized int completed() {
    return (int)
        (tasks.values().stream().filter(t -> t.done() && !t.isSkipped()).count()
            + questions.values().stream().filter(q -> !q.open()).count());
  }

  /** From now on, the task reports nothing and earns no credit, because the lab does it. */
  public synchronized void skip(String task) {
    task(task).skip();
    writer.skipped(task);
  }

  /** Whether no check of the task is ticked, and the learner has made no mistake in it. */
  public synchronized boolean isUntouched(String task) {
    return task(task).isUntouched();
  }

  /** The checks as they count for the goal: a check that was true once stays met. */
  public synchronized List<CheckStatus> gradedStatuses(String task) {
    return task(task).statuses();
  }

  /** The checks as the learner sees them: a step that was undone is open again. */
  public synchronized List<CheckStatus> statuses(String task) {
    return task(task).shownStatuses();
  }

  /**
   * Waits until the condition is true; returns false after the timeout.
   *
   * @param condition reads only this object; it is tested again after each event and answer
   */
  public synchronized boolean await(BooleanSupplier condition, Duration timeout)
      throws InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!condition.getAsBoolean() && deadline - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, deadline - System.nanoTime());
    }
    return condition.getAsBoolean();
  }

  private TaskWatch task(String id) {
    return known(tasks.get(id), id);
  }

  private QuestionWatch question(String id) {
    return known(questions.get(id), id);
  }

  private static <T> T known(@Nullable T watch, String id) {
    if (watch == null) {
      throw new IllegalArgumentException("this screen has no " + id);
    }
    return watch;
  }

  private static boolean hasSeveralOutcomes(ScreenPart.Question question) {
    return question.right().values().stream()
            .filter(choice -> !choice.condition().strip().equals("false"))
            .count()
        > 1;
  }
}
