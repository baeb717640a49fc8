// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.machine;

import static com.google.common.base.Preconditions.checkState;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.engine.machine.Input.Change;
import sandstore.lessons.engine.machine.Input.Signal;
import sandstore.lessons.engine.machine.Input.Stride;
import sandstore.lessons.engine.machine.LessonState.Purpose;
import sandstore.lessons.engine.machine.LessonState.Restore;
import sandstore.lessons.engine.machine.LessonStep.Kind;
import sandstore.lessons.engine.machine.Output.Action;

/**
 * Decides what a lesson does next. {@link #apply} is a pure function: it reads no clock, no cluster
 * and no file. An instance holds the changing copy of the state during one call.
 */
public final class LessonMachine {
  /** On a busy machine, a line that is replayed on a new cluster can miss its timeout. */
  private static final int MAX_REPLAYS = 2;

  /**
   * The result of one input. If the new phase is busy, the driver must perform the outputs, and
   * then pass their result as the next input.
   */
  public record Transition(LessonState state, List<Output> outputs) {}

  private final LessonSteps steps;
  private final List<Output> outputs = new ArrayList<>();
  private final Map<String, String> answers;
  private final Map<String, String> grades;
  private final List<QuestionVerdict> verdicts;
  private Phase phase;
  private int place;
  private Stride stride;
  private boolean unread;
  private boolean offPlan;
  private Restore restore;
  private boolean summaryWaits;

  private LessonMachine(LessonSteps steps, LessonState state) {
    this.steps = steps;
    answers = new HashMap<>(state.answers());
    grades = new HashMap<>(state.grades());
    verdicts = new ArrayList<>(state.verdicts());
    phase = state.phase();
    place = state.place();
    stride = state.stride();
    unread = state.unread();
    offPlan = state.offPlan();
    restore = state.restore();
    summaryWaits = state.summaryWaits();
  }

  /**
   * Returns the state after an input, and what the driver must do.
   *
   * @throws UsageException if a command does not apply in this state
   * @throws IllegalStateException for a command in a busy state, and for a result in another one
   */
  public static Transition apply(LessonSteps steps, LessonState state, Input input) {
    LessonMachine machine = new LessonMachine(steps, state);
    if (input instanceof Input.Command command) {
      machine.onCommand(command);
    } else if (input instanceof Input.TaskDone done) {
      machine.onTaskDone(done.task());
    } else if (input instanceof Input.Graded graded) {
      machine.onVerdict(graded.verdict());
    } else {
      machine.onSignal((Signal) input);
    }
    return new Transition(machine.state(), List.copyOf(machine.outputs));
  }

  private LessonState state() {
    return new LessonState(
        phase,
        place,
        stride,
        unread,
        offPlan,
        restore,
        Map.copyOf(answers),
        Map.copyOf(grades),
        List.copyOf(verdicts),
        summaryWaits);
  }

  private LessonStep step() {
    return steps.get(place);
  }

  private void emit(Action action) {
    outputs.add(new Output(action, step(), Optional.empty()));
  }

  private void enter(Phase next, Action action) {
    phase = next;
    emit(action);
  }

  // ---- the learner's commands

  private void onCommand(Input.Command command) {
    checkState(!phase.isBusy(), "a command in the phase %s", phase);
    stride = command.stride();
    unread = false;
    switch (command.verb()) {
      case START -> restore(Purpose.ARRIVE, place, Change.OTHER);
      case NEXT -> next();
      case TURN_PAGE -> {
        if (phase == Phase.READING && step().is(Kind.BLOCK)) {
          play(place);
        }
      }
      case ANSWER -> answer(command.letter());
      case SKIP -> skip(command.change());
      case RETRY -> retry(command.change());
      case RESET -> reset();
    }
  }

  private void next() {
    switch (phase) {
      case READING -> tidyAfterText();
      case WORKING -> emit(Action.REFUSE_OPEN_TASK);
      case TASK_DONE -> enter(Phase.GRADING, Action.AWAIT_VERDICTS);
      case LINE_FAILED, NOT_YET -> play(place);
      case SCREEN_END, FINISHED -> leaveScreen();
      default -> throw refusal();
    }
  }

  private void leaveScreen() {
    if (stopsAtWaitingCard()) {
      return;
    }
    if (phase == Phase.FINISHED) {
      throw new UsageException(
          "this lesson is over", "lesson list shows the others; lesson quit ends it");
    }
    place++;
    if (steps.clusterStart(place) == place) {
      restore(Purpose.ARRIVE, place, Change.OTHER);
    } else {
      tidyAfterText();
    }
  }

  private void answer(String letter) {
    if (phase != Phase.ASKING) {
      throw new UsageException("there is no question here", "task shows what to do");
    }
    answers.put(steps.question(step()).id(), letter);
    unread = stride == Stride.INPUT;
    enter(Phase.PLAYING, Action.RECORD_ANSWER);
  }

  private void skip(Change change) {
    if (steps.lesson().isPuzzle()) {
      throw new UsageException(
          "a puzzle has nothing to skip", "solution shows one way; puzzle quit ends it");
    }
    switch (phase) {
      case ASKING -> enter(Phase.PLAYING, Action.RECORD_ANSWER);
      case TASK_DONE -> play(place + 1);
      case LINE_FAILED -> play(steps.endOfBlock(place));
      case WORKING, NOT_YET -> {
        if (steps.isSolvable(step())) {
          restore(Purpose.SKIP, place, change);
        } else {
          leaveUndone();
        }
      }
      case READING, SCREEN_END, FINISHED ->
          throw new UsageException(
              "there is nothing to skip", phase == Phase.FINISHED ? "lesson list" : "next goes on");
      default -> throw refusal();
    }
  }

  private void retry(Change change) {
    int partStart = steps.placeOf(step().screen(), step().part());
    switch (phase) {
      // If nothing has changed since the task began, the trouble began before the task.
      case WORKING, TASK_DONE ->
          restore(
              Purpose.RETRY,
              place,
              step().is(Kind.TASK) && change == Change.FAULTS ? change : Change.OTHER);
      case LINE_FAILED, NOT_YET -> restore(Purpose.RETRY, partStart, Change.OTHER);
      case NOT_READY, STOPPED -> {
        if (step().is(Kind.TASK, Kind.EXPECT, Kind.BLOCK, Kind.LINE)) {
          restore(Purpose.RETRY, partStart, Change.OTHER);
        } else {
          reset();
        }
      }
      case ASKING -> throw refusal();
      default ->
          throw new UsageException(
              "there is no task to try again", steps.lesson().kind() + " reset starts again");
    }
  }

  private void reset() {
    int screen = phase == Phase.FINISHED ? 0 : step().screen();
    restore(Purpose.ARRIVE, steps.placeOf(screen, -1), Change.OTHER);
  }

  private UsageException refusal() {
    return phase == Phase.ASKING
        ? new UsageException("answer first, or skip", "answer " + steps.question(step()).letters())
        : new UsageException("the lesson's screen has not begun", "retry starts it again");
  }

  // ---- the results of the checks

  private void onTaskDone(String task) {
    if ((phase == Phase.WORKING || phase == Phase.NOT_YET)
        && steps.task(step()).id().equals(task)) {
      phase = Phase.TASK_DONE;
    }
  }

  /** After a retry, the cluster decides the question again. The same verdict is not repeated. */
  private void onVerdict(QuestionVerdict verdict) {
    if (!verdict.right().equals(grades.get(verdict.question()))) {
      if (!verdict.offPlan()) {
        grades.put(verdict.question(), verdict.right());
      }
      verdicts.add(verdict);
      outputs.add(new Output(Action.RECORD_VERDICT, step(), Optional.of(verdict)));
    }
  }

  // ---- the results of outputs

  private void onSignal(Signal signal) {
    checkState(phase.isBusy() != (signal == Signal.IDLE_SHUTDOWN), "%s in %s", signal, phase);
    switch (signal) {
      case SUCCEEDED -> onSuccess();
      case FAILED -> onFailure();
      case INTERRUPTED -> halt();
      case IDLE_SHUTDOWN -> phase = phase == Phase.FINISHED ? phase : Phase.STOPPED;
    }
  }

  private void onSuccess() {
    switch (phase) {
      case PLAYING -> play(place + 1);
      case GRADING -> leaveTask();
      case TIDYING -> play(place);
      case RESTORING, REPLAYING -> replay();
      default -> {
        emit(Action.REPORT_SKIP);
        play(place + 1);
      }
    }
  }

  private void onFailure() {
    switch (phase) {
      case TIDYING -> {
        if (stride == Stride.CARD) {
          restore(Purpose.TIDY, place, Change.OTHER);
        } else { // a script may have left the plan on purpose
          continueOffPlan();
        }
      }
      case RESTORING, REPLAYING, SOLVING -> {
        if (restore.newClusters() < (phase == Phase.REPLAYING ? MAX_REPLAYS : 1)) {
          startNewCluster(restore.purpose(), restore.newClusters() + 1);
        } else if (phase == Phase.SOLVING) {
          leaveUndone();
        } else {
          abandonRestore();
        }
      }
      default -> halt();
    }
  }

  /** Waits for the learner where the lesson has got to. */
  private void halt() {
    if (phase == Phase.GRADING) {
      phase = Phase.TASK_DONE;
    } else if (phase == Phase.TIDYING && step().is(Kind.SCREEN)) {
      place--;
      phase = Phase.SCREEN_END;
    } else if (phase == Phase.TIDYING) {
      phase = Phase.READING;
    } else if (phase == Phase.PLAYING && step().is(Kind.QUESTION)) {
      place++; // the answer stands
      phase = Phase.READING;
    } else if (phase == Phase.PLAYING) {
      phase =
          switch (step().kind()) {
            case SCREEN -> Phase.NOT_READY;
            case LINE -> Phase.LINE_FAILED;
            case EXPECT -> Phase.NOT_YET;
            default -> Phase.READING;
          };
    } else {
      phase = Phase.NOT_READY;
    }
  }

  // ---- playing

  private void play(int next) {
    place = next;
    if (step().is(Kind.CARD) && ((unread && stride == Stride.CARD) || stopsAtWaitingCard())) {
      phase = Phase.READING;
      return;
    }
    if (step().is(Kind.SCREEN_END)) {
      endScreen();
      return;
    }
    unread = step().hasText() || stride == Stride.INPUT;
    switch (step().kind()) {
      case SCREEN -> beginScreen();
      case CARD -> enter(Phase.PLAYING, Action.OPEN_CARD);
      case BLOCK -> {
        phase = Phase.PLAYING;
        if (unread && stride == Stride.CARD) {
          emit(Action.REQUIRE_TEXT_READ);
        }
      }
      case LINE -> enter(Phase.PLAYING, Action.RUN_LINE);
      case QUESTION -> enter(Phase.ASKING, Action.ASK);
      case TASK -> enter(Phase.WORKING, Action.BEGIN_TASK);
      case EXPECT -> enter(Phase.PLAYING, Action.AWAIT_CHECKS);
      default -> enter(Phase.PLAYING, Action.SHOW_PART);
    }
  }

  private void beginScreen() {
    answers.clear();
    grades.clear();
    verdicts.removeIf(verdict -> verdict.screen() >= step().screen());
    summaryWaits = false;
    enter(Phase.PLAYING, Action.BEGIN_SCREEN);
  }

  /** If the last command has shown nothing on this screen, the next screen begins at once. */
  private void endScreen() {
    summaryWaits = steps.hasSummary(step().screen());
    phase = place + 1 == steps.size() ? Phase.FINISHED : Phase.SCREEN_END;
    boolean waits = summaryWaits || unread || (stride == Stride.CARD && !verdicts.isEmpty());
    if (waits) {
      emit(summaryWaits ? Action.FINISH : Action.END_SCREEN);
    }
    if ((!unread || stride == Stride.INPUT) && !stopsAtWaitingCard() && !waits) {
      play(place + 1);
    }
  }

  /**
   * Shows the oldest waiting verdict, or else the summary, and returns true. With the stride {@code
   * INPUT}, it passes them all, because the prompt has printed them.
   */
  private boolean stopsAtWaitingCard() {
    while (!verdicts.isEmpty() || summaryWaits) {
      if (verdicts.isEmpty()) {
        summaryWaits = false;
        emit(Action.SHOW_SUMMARY);
      } else {
        outputs.add(new Output(Action.SHOW_VERDICT, step(), Optional.of(verdicts.remove(0))));
      }
      if (stride == Stride.CARD) {
        return true;
      }
    }
    return false;
  }

  /** The task stays open during its verdict, so that a retry can test the prediction again. */
  private void leaveTask() {
    if (stopsAtWaitingCard()) {
      phase = Phase.TASK_DONE;
    } else if (steps.isUnaided(step())) {
      play(place + 1);
    } else {
      enter(Phase.TIDYING, Action.TIDY_AFTER_TASK);
      place++;
    }
  }

  /** Only a recap follows an unaided task, and a replay would solve that task. */
  private void tidyAfterText() {
    if (steps.lesson().format() < 3
        || steps.screenBefore(place).stream().anyMatch(steps::isUnaided)) {
      play(place);
    } else {
      enter(Phase.TIDYING, Action.TIDY_AFTER_TEXT);
    }
  }

  private void continueOffPlan() {
    offPlan = true;
    emit(Action.WARN_OFF_PLAN);
    play(place);
  }

  private void leaveUndone() {
    offPlan |= !steps.isUnaided(step());
    emit(Action.REPORT_SKIP);
    play(place + 1);
  }

  // ---- the way back

  /** Brings the cluster to the state in which a first arrival finds the target. */
  private void restore(Purpose purpose, int target, Change change) {
    place = target;
    if (change == Change.NONE && !offPlan) {
      restore = new Restore(purpose, target, target, 0);
      arrive();
    } else if (change == Change.FAULTS && !offPlan && steps.canRestartChecksAt(target)) {
      restore = new Restore(purpose, target, steps.placeOf(step().screen(), -1), 0);
      enter(Phase.RESTORING, Action.UNDO_FAULTS);
    } else {
      startNewCluster(purpose, 1);
    }
  }

  private void startNewCluster(Purpose purpose, int number) {
    restore = new Restore(purpose, steps.replayStart(place), steps.clusterStart(place), number);
    phase = Phase.RESTORING;
    outputs.add(new Output(Action.NEW_CLUSTER, steps.get(restore.from()), Optional.empty()));
  }

  private void replay() {
    for (int cursor = restore.cursor(); cursor < place; cursor++) {
      if (restore.replays(steps, cursor)) {
        restore = restore.at(cursor + 1);
        phase = Phase.REPLAYING;
        outputs.add(new Output(Action.REPLAY, steps.get(cursor), Optional.empty()));
        return;
      }
    }
    if (restore.cursor() <= place) {
      restore = restore.at(place + 1);
      enter(Phase.REPLAYING, Action.END_REPLAY);
      return;
    }
    offPlan = false;
    verdicts.removeIf(QuestionVerdict::offPlan);
    arrive();
  }

  private void arrive() {
    Purpose purpose = restore.purpose();
    if (purpose == Purpose.RETRY) {
      emit(Action.REPORT_RETRY);
    }
    if (purpose == Purpose.TIDY || step().is(Kind.SCREEN)) {
      play(place);
      return;
    }
    emit(Action.REOPEN_CARD);
    if (step().is(Kind.TASK)) {
      enter(Phase.WORKING, Action.RESUME_TASK);
    } else {
      play(place);
    }
    if (purpose == Purpose.SKIP) {
      enter(Phase.SOLVING, Action.SOLVE);
    }
  }

  /** A learner who only wants to go on can do so on the cluster as it is. */
  private void abandonRestore() {
    switch (restore.purpose()) {
      case SKIP -> {
        emit(Action.ABANDON_REPLAY);
        leaveUndone();
      }
      case TIDY -> {
        emit(Action.ABANDON_REPLAY);
        continueOffPlan();
      }
      default -> phase = Phase.NOT_READY;
    }
  }
}
