// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.search;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Lists;
import com.google.common.collect.Multiset;
import java.io.IOException;
import java.util.List;
import sandstore.ownraft.contract.ContractReader;
import sandstore.ownraft.contract.ContractWriter;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.wire.part.ProgramException;
import tools.jackson.databind.JsonNode;

/** Detects a program whose answer depends on more than its input. */
final class HiddenState {
  private static final String ADVICE =
      "put all state into saved or memory, and use no global variable, clock or random number";

  private HiddenState() {}

  /**
   * Plays a failed run again in a new process, which gets exactly the steps of that run.
   *
   * @return the new run, with what the program printed in each step
   * @throws ProgramException if the program behaves differently
   */
  static FailedRun confirm(FailedRun failure, RaftProgramFactory launcher)
      throws IOException, InterruptedException {
    RaftProgram fresh = launcher.start();
    try {
      Simulation run =
          new Simulation(fresh, failure.run().start(), RaftProperty.of(failure.stage()));
      for (Simulation.Played first : failure.steps()) {
        Simulation.Played second = run.play(first.move()).orElseThrow();
        if (first.crashed() != second.crashed()) {
          Simulation crashed = first.crashed() ? failure.run() : run;
          throw unrepeatableCrash(
              crashed.violation().orElseThrow().facts(), crashed.crashDetails());
        }
        requireSame(first.request(), first.transition().answer(), second.transition().answer());
      }
      run.fail(failure.violation().property(), failure.violation().facts());
      // State that all nodes of one process share shows only in another order.
      if (!failure.crashed()) {
        for (Simulation.Played step : Lists.reverse(run.steps())) {
          if (step.transition().input().reachesProgram()) {
            repeat(fresh, step.request(), step.transition().answer());
          }
        }
      }
      return new FailedRun(failure.stage(), run, failure.chosenSteps());
    } finally {
      fresh.close();
    }
  }

  /** Asks the program again, and requires its earlier answer. */
  static void repeat(RaftProgram program, RaftProgram.Request request, RaftProgram.Answer known)
      throws InterruptedException {
    try {
      requireSame(request, known, program.step(request));
    } catch (ProgramException e) {
      throw e.endsSearch() ? e : unrepeatableCrash(String.valueOf(e.getMessage()), e.details());
    }
  }

  private static ProgramException unrepeatableCrash(String problem, List<String> details) {
    return ProgramException.ofWholeProgram(
        problem
            + ". At another time it answered the same input, so it may have hidden state; "
            + ADVICE,
        details);
  }

  private static void requireSame(
      RaftProgram.Request request, RaftProgram.Answer first, RaftProgram.Answer second) {
    if (!first.equals(second) && !content(first).equals(content(second))) {
      throw ProgramException.ofWholeProgram(
          "the program has hidden state: it gave two different answers to the same input; "
              + ADVICE,
          List.of(
              "its input: " + ContractWriter.request(request),
              "its first answer: " + ContractWriter.answer(first),
              "its second answer: " + ContractWriter.answer(second)));
    }
  }

  /**
   * In some languages, the order of a map or set changes by itself, and so does the order of
   * fields, names and messages.
   */
  private static List<Object> content(RaftProgram.Answer answer) {
    return List.of(
        answer.state().log(), unordered(ContractReader.parse(ContractWriter.answer(answer))));
  }

  private static Object unordered(JsonNode value) {
    Multiset<Object> parts = HashMultiset.create();
    if (value.isArray()) {
      value.forEach(item -> parts.add(unordered(item)));
    } else {
      value
          .properties()
          .forEach(field -> parts.add(List.of(field.getKey(), unordered(field.getValue()))));
    }
    return value.isContainer() ? parts : value;
  }
}
