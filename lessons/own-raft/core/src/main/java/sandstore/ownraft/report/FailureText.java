// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.report;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.RaftStage;
import sandstore.ownraft.search.Simulation;
import sandstore.proto.Event;

/** The texts of a failed run. Pure. */
public final class FailureText {
  /** A cluster that makes no progress repeats itself. So many steps show that. */
  private static final int REPEATED_STEPS = 8;

  /** A variable can change for ever without progress, so the steps have a limit, too. */
  private static final int RECOVERY_STEPS = 80;

  private static final int RECOVERY_STEPS_PER_ENTRY = 8;

  /** Introduces the saved states of a run that does not begin with new nodes. */
  public static final String START =
      "The nodes restart with saved states that a correct Raft can reach.";

  private final FailedRun failure;
  private final List<FailureCause> causes;
  private final List<Simulation.Played> shown;

  /** Looks for the causes of the failure. */
  public FailureText(FailedRun failure) {
    this.failure = failure;
    causes = FailureCause.of(failure);
    int last =
        causes.stream().mapToInt(FailureCause::step).reduce(lastStepOfInterest(failure), Math::max);
    shown = failure.steps().stream().limit(last).toList();
  }

  private static int lastStepOfInterest(FailedRun failure) {
    Set<HostedNode> states = new HashSet<>();
    int lastChange = failure.chosenSteps();
    int limit = lastChange + RECOVERY_STEPS + RECOVERY_STEPS_PER_ENTRY * failure.run().longestLog();
    for (Simulation.Played step : Iterables.limit(failure.steps(), limit)) {
      if (states.add(step.transition().after()) || step.move().kind() == RaftMove.Kind.PROPOSE) {
        lastChange = Math.max(lastChange, step.number());
      }
    }
    return lastChange + REPEATED_STEPS;
  }

  /** One sentence for each step, up to at least the last one that a lead cites. */
  public List<String> steps() {
    List<String> sentences = sentences(shown);
    int chosen = failure.chosenSteps();
    if (chosen > 0 && chosen < sentences.size()) {
      sentences.set(chosen, "(the faults end) " + sentences.get(chosen));
    }
    return sentences;
  }

  private static List<String> sentences(List<Simulation.Played> steps) {
    Set<RaftMove> played = new HashSet<>();
    List<String> sentences = new ArrayList<>();
    for (Simulation.Played step : steps) {
      boolean duplicate = !played.add(step.move()) && step.delivered() != null;
      boolean preVote = step.observed().startsPreVote() || step.observed().receivesPreVote();
      sentences.add(
          (duplicate ? "(a duplicate) " : "")
              + (preVote ? "(pre-vote) " : "")
              + (step.crashed()
                  ? StepSentences.ofCrash(step.transition())
                  : StepSentences.of(step.transition())));
    }
    return sentences;
  }

  /**
   * For each step of any run: its sentence, and a further line for each difference from the paper.
   */
  public static List<String> notes(List<Simulation.Played> steps, RaftStage stage) {
    return withDifferences(sentences(steps), steps, stage, List.of());
  }

  private static List<String> withDifferences(
      List<String> sentences,
      List<Simulation.Played> steps,
      RaftStage stage,
      List<FailureCause> causes) {
    return steps.stream()
        .map(step ->
            sentences.get(step.number() - 1)
                + Stream.concat(
                        step.differences(stage).stream(),
                        causes.stream()
                            .filter(cause -> cause.step() == step.number())
                            .map(FailureCause::difference))
                    .distinct()
                    .map(difference -> "\n" + difference)
                    .collect(Collectors.joining()))
        .toList();
  }

  /** The likely causes, such as {@code at step 6, node2 voted although ...}. */
  public List<String> leads() {
    return causes.stream().map(FailureCause::toString).toList();
  }

  /** Whether a lead names this step. */
  public boolean cites(int step) {
    return causes.stream().anyMatch(cause -> cause.citedSteps().contains(step));
  }

  /**
   * The run as events. The first line of a note describes its step, and further lines say what is
   * wrong.
   */
  public List<Event> events() {
    List<String> notes = new ArrayList<>(withDifferences(steps(), shown, failure.stage(), causes));
    List<String> start = StepSentences.ofStart(failure.run().start());
    notes.add(
        0,
        "A search in memory found this run of your Raft. "
            + (start.isEmpty() ? "" : START + " " + String.join(". ", start) + ". ")
            + failure.violation());
    List<Simulation.Played> later = failure.steps().subList(shown.size(), failure.steps().size());
    notes.set(
        notes.size() - 1,
        Iterables.getLast(notes)
            + "\n"
            + (later.isEmpty() ? "" : "The run ends at step " + failure.steps().size() + ". ")
            + failure.violation());
    List<Simulation.Sent> deliveredLater =
        later.stream().flatMap(step -> Stream.ofNullable(step.delivered())).distinct().toList();
    return new RunEvents(failure.run().start(), shown, deliveredLater, notes).events();
  }

  /** The text that {@link RunScript#parse} and {@link SavedRun#parse} read. */
  public List<String> script() {
    List<String> lines = new ArrayList<>(List.of("# " + failure.violation()));
    lines.addAll(failure.script().header());
    List<String> sentences = steps();
    for (Simulation.Played step : shown) {
      lines.addAll(
          SavedRun.linesOf(
              step, sentences.get(step.number() - 1), step.number() <= failure.chosenSteps()));
    }
    return lines;
  }
}
