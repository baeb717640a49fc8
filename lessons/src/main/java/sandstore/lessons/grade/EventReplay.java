package sandstore.lessons.grade;

import static com.google.common.base.Preconditions.checkArgument;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sandstore.lab.card.Card;
import sandstore.lab.condition.ConditionException;
import sandstore.lab.condition.JobState;
import sandstore.lab.event.LabEvent;
import sandstore.lab.record.Recording;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;
import sandstore.lessons.engine.checks.CheckEvaluator;
import sandstore.lessons.engine.checks.CheckEvent;
import sandstore.lessons.engine.machine.Input;
import sandstore.lessons.engine.machine.Input.Verb;
import sandstore.lessons.engine.machine.LessonMachine;
import sandstore.lessons.engine.machine.LessonState;
import sandstore.lessons.engine.machine.LessonSteps;
import sandstore.lessons.engine.machine.Phase;
import sandstore.lessons.engine.machine.QuestionVerdict;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.work.LearnerAction;
import sandstore.lessons.work.PassWriter;
import sandstore.lessons.work.ScreenPass;

/**
 * Plays a screen again from its recording. The recorded events go to the checks, and their results
 * and the learner's recorded actions go to the lesson's machine. So a question counts for the
 * teacher exactly if it counted for the learner. Pure.
 */
final class EventReplay {
  private final Lesson.Screen screen;
  private final ScreenPass pass;
  private final Deque<LearnerAction> marks;
  private final Map<Long, JobState> jobs = new HashMap<>();
  private final Set<String> asked = new HashSet<>();
  private final Set<String> done = new LinkedHashSet<>();
  private final Set<String> broken = new LinkedHashSet<>();
  private final Hasher digest = Hashing.sha256().newHasher();
  private final CheckEvaluator evaluator;
  private final LessonSteps steps;
  private LessonState state;
  private long events;

  private EventReplay(Lesson lesson, ScreenPass pass) throws ConditionException {
    this.screen = lesson.screens().get(pass.screen() - 1);
    this.steps = new LessonSteps(lesson);
    this.state = LessonState.initial(steps.placeOf(pass.screen() - 1, -1), Map.of());
    this.pass = pass;
    this.marks = new ArrayDeque<>(pass.marks());
    Recording first = pass.recordings().get(0);
    ClusterView begin = first.viewAt(first.first() - 1);
    this.evaluator =
        new CheckEvaluator(
            screen, begin, n -> jobs.getOrDefault(n, JobState.NONE), PassWriter.NONE);
  }

  /**
   * @param lesson accepts the edition of the pass
   * @throws IllegalArgumentException if the pass does not fit the lesson, so that no lab wrote it
   */
  static ScreenOutcome evaluate(Lesson lesson, ScreenPass pass) throws InterruptedException {
    if (pass.screen() < 1 || pass.screen() > lesson.screens().size()) {
      throw new IllegalArgumentException("there is no screen " + pass.screen());
    }
    try {
      return new EventReplay(lesson, pass).evaluate();
    } catch (ConditionException | UsageException e) {
      throw new IllegalArgumentException(e);
    }
  }

  private ScreenOutcome evaluate() throws InterruptedException {
    command(Verb.START, "");
    for (int number = 1; number <= pass.recordings().size(); number++) {
      Recording recording = pass.recordings().get(number - 1);
      apply(number, recording.first() - 1);
      for (long order = recording.first(); order <= recording.last(); order++) {
        if (Thread.interrupted()) {
          throw new InterruptedException();
        }
        LabEvent event = recording.event(order).orElseThrow();
        digest.putBytes(event.event().toByteArray());
        events++;
        collect(evaluator.onEvent(event, recording.viewAt(order)));
        apply(number, order);
      }
    }
    if (!marks.isEmpty()) {
      throw new IllegalArgumentException("a mark after the last event");
    }
    return new ScreenOutcome(
        pass.lesson(),
        pass.screen(),
        List.copyOf(done),
        List.copyOf(broken),
        screen.parts(ScreenPart.Question.class).map(this::prediction).toList(),
        pass.help(),
        pass.completed(),
        events == 0 ? "" : digest.hash().toString());
  }

  /** Applies the marks up to this event. */
  private void apply(int recording, long order) {
    while (!marks.isEmpty()
        && marks.peek().recording() == recording
        && marks.peek().after() <= order) {
      apply(marks.remove());
    }
  }

  private void apply(LearnerAction mark) {
    if (mark instanceof LearnerAction.JobSeen seen) {
      jobs.put(seen.number(), seen.state());
    } else if (mark instanceof LearnerAction.Answered answered) {
      answer(answered);
    } else if (mark instanceof LearnerAction.Reached reached) {
      moveTo(part(reached.part()));
      collect(evaluator.reach(part(reached.part()), pass.viewAt(reached)));
    }
  }

  private void answer(LearnerAction.Answered answered) {
    if (moveTo(part(answered.question())) && state.phase() == Phase.ASKING) {
      asked.add(answered.question());
      command(answered.first().isPresent() ? Verb.ANSWER : Verb.SKIP, answered.first().orElse(""));
    }
    collect(evaluator.answer(answered.question(), answered.choice()));
  }

  /** A recording lacks the tasks that were skipped. Returns false if the part is passed already. */
  private boolean moveTo(ScreenPart part) {
    int place = steps.placeOf(pass.screen() - 1, screen.parts().indexOf(part));
    for (int tries = 0; state.place() < place; tries++) {
      checkArgument(tries <= 2 * steps.size(), "the lesson does not reach this part");
      command(state.phase() == Phase.TASK_DONE ? Verb.NEXT : Verb.SKIP, "");
    }
    return state.place() == place;
  }

  /** The recording has the effects of the lesson's lines, so each output counts as performed. */
  private void command(Verb verb, String letter) {
    send(new Input.Command(verb, Input.Stride.INPUT, Input.Change.NONE, letter));
    while (state.phase().isBusy()) {
      send(Input.Signal.SUCCEEDED);
    }
  }

  private void send(Input input) {
    state = LessonMachine.apply(steps, state, input).state();
  }

  private ScreenPart part(String id) {
    return screen.parts().stream()
        .filter(p ->
            p instanceof ScreenPart.Task task && task.id().equals(id)
                || p instanceof ScreenPart.Question question && question.id().equals(id))
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("this screen has no " + id));
  }

  private void collect(List<CheckEvent> results) {
    for (CheckEvent result : results) {
      if (result instanceof CheckEvent.Done d) {
        done.add(d.task().id());
        send(new Input.TaskDone(d.task().id()));
      } else if (result instanceof CheckEvent.Graded g) {
        send(
            new Input.Graded(
                new QuestionVerdict(
                    pass.screen() - 1,
                    g.question().id(),
                    g.answer(),
                    g.right(),
                    g.offPlan(),
                    Card.NONE,
                    "")));
      } else if (result instanceof CheckEvent.Broken b) {
        broken.add(b.check());
      }
    }
  }

  private ScreenOutcome.Prediction prediction(ScreenPart.Question question) {
    String id = question.id();
    Optional<String> said = Optional.ofNullable(state.answers().get(id)).filter(question::accepts);
    Optional<String> was = Optional.ofNullable(state.grades().get(id));
    Optional<Boolean> verdict =
        question.kind() == ScreenPart.Question.Kind.CHOICE
            ? was.flatMap(right -> said.map(right::equals))
            : said.flatMap(question::isRight);
    return new ScreenOutcome.Prediction(id, asked.contains(id), said, verdict, was);
  }
}
