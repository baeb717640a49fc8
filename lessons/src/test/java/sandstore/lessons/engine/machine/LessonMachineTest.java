// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.machine;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.card.Card;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.catalog.LessonCatalog;
import sandstore.lessons.engine.machine.Input.Change;
import sandstore.lessons.engine.machine.Input.Signal;
import sandstore.lessons.engine.machine.Input.Stride;
import sandstore.lessons.engine.machine.Input.Verb;
import sandstore.lessons.engine.machine.Output.Action;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.TypedLine;

/** The machine plays the lessons of the course, without a cluster. */
final class LessonMachineTest {
  private static final int INPUTS = 100_000;
  private static final int INPUTS_PER_RUN = 250;

  /** Stands in for the driver. It keeps the outputs, and checks each of them. */
  private static final class Run {
    final LessonSteps steps;
    final List<Output> outputs = new ArrayList<>();
    final Map<String, Optional<String>> firstAnswers = new HashMap<>();
    LessonState state;
    int inputs;

    Run(Lesson lesson, int screen) {
      steps = new LessonSteps(lesson);
      state = LessonState.initial(steps.placeOf(screen, -1), Map.of());
    }

    LessonStep step() {
      return steps.get(state.place());
    }

    void apply(Input input) {
      inputs++;
      LessonMachine.Transition transition;
      try {
        transition = LessonMachine.apply(steps, state, input);
      } catch (UsageException e) {
        assertThat(input).isInstanceOf(Input.Command.class);
        return;
      }
      assertThat(LessonMachine.apply(steps, state, input)).as("it is pure").isEqualTo(transition);
      state = transition.state();
      transition.outputs().forEach(this::check);
      outputs.addAll(transition.outputs());
    }

    /** Until its screen begins again, a question is asked once, and the checks get one answer. */
    private void check(Output output) {
      if (output.action() == Action.BEGIN_SCREEN) {
        firstAnswers.clear();
      } else if (output.step().is(LessonStep.Kind.QUESTION)
          && output.step().screen() == step().screen()) {
        String id = steps.question(output.step()).id();
        Optional<String> answer = Optional.ofNullable(state.answers().get(id));
        switch (output.action()) {
          case ASK -> assertThat(firstAnswers).doesNotContainKey(id);
          case RECORD_ANSWER -> assertThat(firstAnswers.put(id, answer)).isNull();
          case REPLAY -> assertThat(answer).isEqualTo(firstAnswers.getOrDefault(id, answer));
          default -> {}
        }
      }
    }

    /** Gives a command, and lets all its outputs succeed. Returns the outputs. */
    List<Output> command(Verb verb, Stride stride, Change change) {
      outputs.clear();
      apply(new Input.Command(verb, stride, change, "a"));
      settle(() -> Signal.SUCCEEDED);
      return List.copyOf(outputs);
    }

    /**
     * A restore may fail in place, and on two new clusters, so a command passes each step a few
     * times.
     */
    void settle(Supplier<Signal> results) {
      for (int left = 5 * steps.size(); state.phase().isBusy(); left--) {
        assertThat(left).as("%s stays busy", state).isPositive();
        apply(results.get());
      }
    }

    /** Does what the card offers, until the condition is true. */
    void goOnUntil(Stride stride, BooleanSupplier reached) {
      for (int left = 3 * steps.size(); !reached.getAsBoolean(); left--) {
        assertThat(left).as("%s is stuck", state).isPositive();
        switch (state.phase()) {
          case ASKING -> command(Verb.ANSWER, stride, Change.OTHER);
          case WORKING -> apply(new Input.TaskDone(steps.task(step()).id()));
          case NOT_READY, STOPPED -> command(Verb.RETRY, stride, Change.OTHER);
          default -> command(Verb.NEXT, stride, Change.OTHER);
        }
      }
    }
  }

  @Test
  void noInputsLeaveItStuckOrChangeAnAnswer() {
    SplittableRandom random = new SplittableRandom(85);
    Set<Phase> phases = EnumSet.noneOf(Phase.class);
    Set<Action> actions = EnumSet.noneOf(Action.class);
    for (int inputs = 0; inputs < INPUTS; ) {
      Lesson lesson = any(random, LessonCatalog.graded());
      Run run = new Run(lesson, random.nextInt(lesson.screens().size()));
      run.command(Verb.START, Stride.CARD, Change.OTHER);
      for (run.inputs = 0; run.inputs < INPUTS_PER_RUN; ) {
        run.apply(anyInput(random, run));
        run.settle(() -> {
          phases.add(run.state.phase());
          int draw = random.nextInt(40);
          return draw > 2 ? Signal.SUCCEEDED : draw > 0 ? Signal.FAILED : Signal.INTERRUPTED;
        });
        phases.add(run.state.phase());
      }
      inputs += run.inputs;
      run.outputs.forEach(output -> actions.add(output.action()));
      run.goOnUntil(
          any(random, List.of(Stride.values())), () -> run.state.phase() == Phase.FINISHED);
    }
    assertThat(phases).containsExactly(Phase.values());
    assertThat(actions).containsExactly(Action.values());
  }

  private static Input anyInput(SplittableRandom random, Run run) {
    int draw = random.nextInt(40);
    List<String> questions = List.copyOf(new TreeSet<>(run.firstAnswers.keySet()));
    if (draw == 0) {
      return Signal.IDLE_SHUTDOWN;
    }
    if (draw < 8) {
      return new Input.TaskDone(any(random, run.steps.lesson().tasks().toList()).id());
    }
    if (draw < 12 && !questions.isEmpty()) {
      String id = any(random, questions);
      return new Input.Graded(
          new QuestionVerdict(
              run.step().screen(),
              id,
              run.firstAnswers.get(id),
              "b",
              random.nextBoolean(),
              Card.NONE,
              ""));
    }
    List<Verb> verbs =
        draw < 14
            ? List.of(Verb.RESET, Verb.TURN_PAGE)
            : List.of(Verb.NEXT, Verb.NEXT, Verb.NEXT, Verb.ANSWER, Verb.SKIP, Verb.RETRY);
    return new Input.Command(
        any(random, verbs),
        any(random, List.of(Stride.values())),
        any(random, List.of(Change.values())),
        any(random, List.of("a", "b")));
  }

  private static <T> T any(SplittableRandom random, List<T> all) {
    return all.get(random.nextInt(all.size()));
  }

  private static Run at(String lesson, String task) {
    Run run =
        new Run(
            LessonCatalog.graded().stream()
                .filter(one -> one.id().equals(lesson))
                .findFirst()
                .orElseThrow(),
            0);
    run.command(Verb.START, Stride.INPUT, Change.OTHER);
    run.goOnUntil(
        Stride.INPUT,
        () -> run.state.phase() == Phase.WORKING && run.steps.task(run.step()).id().equals(task));
    return run;
  }

  private static List<String> replayed(List<Output> outputs) {
    return outputs.stream()
        .filter(output -> output.action() == Action.REPLAY)
        .flatMap(output -> output.step().line().stream())
        .map(TypedLine::text)
        .toList();
  }

  @Test
  void aReplayBeginsWhereTheLessonLastStartsACluster() {
    Run run = at("placement", "power-out-again");
    assertThat(replayed(run.command(Verb.RETRY, Stride.INPUT, Change.OTHER)))
        .containsExactly(
            "up raft --nodes 6 --zones 3 --replicas 2", "repeat --quiet 60 put --text x /g$i");
    assertThat(replayed(run.command(Verb.RESET, Stride.INPUT, Change.OTHER))).isEmpty();
  }

  @Test
  void onlyFaultsAreTakenBackInPlace() {
    Run run = at("majority-copy", "node5-leads");
    assertThat(run.command(Verb.RETRY, Stride.CARD, Change.FAULTS))
        .map(Output::action)
        .containsExactly(
            Action.UNDO_FAULTS,
            Action.REPLAY,
            Action.END_REPLAY,
            Action.REPORT_RETRY,
            Action.REOPEN_CARD,
            Action.RESUME_TASK);
    for (Change change : List.of(Change.OTHER, Change.NONE)) {
      assertThat(run.command(Verb.RETRY, Stride.CARD, change))
          .map(Output::action)
          .startsWith(Action.NEW_CLUSTER)
          .endsWith(Action.RESUME_TASK);
    }
  }

  @ParameterizedTest
  @CsvSource({"1, WORKING", "2, NOT_READY"})
  void aReplayThatFailsRunsOnceMore(int failures, Phase end) {
    Run run = at("retry-storms", "cause-ends");
    run.outputs.clear();
    AtomicInteger left = new AtomicInteger(failures);

    run.apply(new Input.Command(Verb.RETRY, Stride.CARD, Change.OTHER, ""));
    run.settle(() ->
        run.state.phase() == Phase.REPLAYING && left.getAndDecrement() > 0
            ? Signal.FAILED
            : Signal.SUCCEEDED);

    assertThat(run.state.phase()).isEqualTo(end);
    assertThat(run.outputs).filteredOn(output -> output.action() == Action.NEW_CLUSTER).hasSize(2);
  }
}
