// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.report;

import com.google.common.collect.Iterables;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import sandstore.ownraft.contract.ContractWriter;
import sandstore.ownraft.contract.Transition;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.Simulation;
import sandstore.proto.Event;

/** The texts of a failed run. Pure. */
public record FailureText(FailedRun failure) {
  private static final int MAX_LEADS = 3;

  /** One sentence for each step. */
  public List<String> steps() {
    Set<RaftMove> played = new HashSet<>();
    List<String> sentences = new ArrayList<>();
    for (Simulation.Played step : failure.steps()) {
      boolean duplicate = !played.add(step.move()) && step.delivered() != null;
      boolean recovers = step.number() == failure.chosenSteps() + 1 && step.number() > 1;
      sentences.add(
          (duplicate ? "(a duplicate) " : recovers ? "(the faults end) " : "")
              + StepSentences.of(step.transition()));
    }
    return sentences;
  }

  /**
   * The first steps that differ from the paper, such as {@code at step 6, node2 voted although
   * ...}.
   */
  public List<String> leads() {
    Set<String> kinds = new HashSet<>();
    List<String> leads = new ArrayList<>();
    PaperComparison.differences(failure.steps())
        .forEach(
            (step, clause) -> {
              if (kinds.add(clause.replaceAll("[0-9]+", "")) && leads.size() < MAX_LEADS) {
                leads.add("at step " + step + ", " + clause);
              }
            });
    return leads;
  }

  /**
   * The run as events. The first line of a note describes its step, and further lines say what is
   * wrong.
   */
  public List<Event> events() {
    List<String> notes = new ArrayList<>(steps());
    notes.add(
        0, "A search in memory found this run of your Raft. At its end, " + failure.violation());
    PaperComparison.differences(failure.steps())
        .forEach((step, clause) -> notes.set(step, notes.get(step) + "\n" + clause));
    notes.set(notes.size() - 1, Iterables.getLast(notes) + "\n" + failure.violation());
    List<Simulation.Played> all = failure.run().steps();
    List<Simulation.Sent> deliveredLater =
        all.subList(failure.steps().size(), all.size()).stream()
            .flatMap(step -> Stream.ofNullable(step.delivered()))
            .toList();
    return new RunEvents(failure.run().names(), failure.steps(), deliveredLater, notes).events();
  }

  /** The text that {@link RunScript#parse} reads. Its comments have the JSON of each step. */
  public List<String> script() {
    List<String> lines =
        new ArrayList<>(List.of("# " + failure.violation(), failure.script().header()));
    List<String> sentences = steps();
    for (Simulation.Played step : failure.steps()) {
      Transition transition = step.transition();
      lines.add("");
      lines.add("# step " + step.number() + ": " + sentences.get(step.number() - 1));
      if (step.number() <= failure.chosenSteps()) {
        lines.add(step.move().toString());
      }
      if (transition.input().reachesProgram()) {
        lines.add(
            "# in:  " + ContractWriter.request(transition.before().request(transition.input())));
        lines.add("# out: " + ContractWriter.answer(transition.answer()));
      }
    }
    return lines;
  }
}
