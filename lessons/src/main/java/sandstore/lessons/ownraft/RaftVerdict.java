// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.Style;
import sandstore.ownraft.contract.ProgramException;
import sandstore.ownraft.contract.ProgramProcess;
import sandstore.ownraft.contract.Transition;
import sandstore.ownraft.report.FailureText;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftSearch;
import sandstore.ownraft.search.RaftStage;
import sandstore.ownraft.search.RunScript;
import sandstore.ownraft.search.Simulation;

/**
 * One {@code exercise run raft}: it plays the saved failure, searches the stages in order, and
 * reports the first failure.
 */
record RaftVerdict(CommandContext context, RaftOptions options, RaftFolder folder, String command) {
  /** Returns why the program has not passed; empty if it has. */
  Optional<String> judge() throws IOException, InterruptedException {
    List<RaftStage> stages = options.stages();
    Optional<RunScript> saved =
        folder.savedFailure().filter(script -> stages.contains(script.stage()));
    context.note("a search in memory, with " + Style.sanitize(command));
    try (ProgramProcess program = new ProgramProcess(command, folder.path())) {
      RaftSearch search = new RaftSearch(program);
      Optional<FailedRun> failure =
          saved.isPresent() ? replay(search, saved.get()) : Optional.empty();
      if (saved.isPresent()) {
        context.note("the saved run " + (failure.isPresent() ? "still fails" : "passes now"));
      }
      for (int i = 0; i < stages.size() && failure.isEmpty(); i++) {
        failure = search(search, stages.get(i));
      }
      if (failure.isEmpty()) {
        return Optional.empty();
      }
      RaftStage stage = failure.get().stage();
      boolean isNew = stage.number() > saved.map(script -> script.stage().number()).orElse(1);
      if (isNew) {
        RaftExercise.showTask(context, stage);
      }
      report(failure.get(), program);
      folder.save(failure.get());
      if (isNew && failure.get().chosenSteps() == 0) {
        return Optional.of("the stage " + stage + " is your next task; exercise hint helps");
      }
      return Optional.of(
          "the stage "
              + stage
              + " has not passed; exercise walk shows this run, and exercise hint helps");
    } catch (ProgramException e) {
      return Optional.of(report(context, e));
    }
  }

  /** If the run still fails, a failure of an earlier stage is the simpler one to show. */
  private Optional<FailedRun> replay(RaftSearch search, RunScript saved)
      throws InterruptedException {
    Optional<FailedRun> failure = search.replay(saved);
    for (RaftStage stage : options.stages()) {
      if (failure.isPresent() && !stage.includes(failure.get().stage())) {
        failure =
            Optional.of(search.search(stage, 0, 1, steps -> {}).failure().orElse(failure.get()));
      }
    }
    return failure;
  }

  /** Shows the details, and returns the message. */
  static String report(CommandContext context, ProgramException problem) {
    context.result("raft-error", Map.of("details", problem.details()), problem.details());
    return String.valueOf(problem.getMessage());
  }

  private Optional<FailedRun> search(RaftSearch search, RaftStage stage)
      throws InterruptedException {
    int budget = options.stepsOf(stage);
    RaftSearch.Outcome outcome =
        options.search(
            search,
            stage,
            steps ->
                context.progress(stage.toString(), Math.min(steps, budget), budget, "steps", ""));
    if (outcome.failure().isEmpty()) {
      context.result(
          "raft-stage",
          Map.of("stage", stage.toString(), "runs", outcome.runs(), "steps", outcome.steps()),
          RaftTexts.title(stage)
              + ": "
              + Style.GOOD.of("passed")
              + String.format(
                  Locale.ROOT,
                  " %,d runs with %s (%,d steps)",
                  outcome.runs(),
                  RaftTexts.subject(stage),
                  outcome.steps()));
    }
    return outcome.failure();
  }

  /** Repeats the step, to get what the program prints in it. */
  private static List<String> debugOutput(Transition step, ProgramProcess program)
      throws InterruptedException {
    if (!step.input().reachesProgram()) {
      return List.of();
    }
    var unused = step.before().step(program, step.input());
    return program.standardError();
  }

  private void report(FailedRun failure, ProgramProcess program) throws InterruptedException {
    FailureText text = new FailureText(failure);
    List<String> steps = text.steps();
    RunScript script = failure.script();
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(
        RaftTexts.title(failure.stage())
            + ": "
            + (script.moves().isEmpty()
                ? Style.WARN.of("not finished") + "; it does not work yet even without faults"
                : Style.BAD.of("failed")
                    + " on "
                    + script.nodes()
                    + " nodes; undelivered messages are lost"));
    List<String> numbered = numbered(steps);
    for (Simulation.Played step : failure.steps()) {
      List<String> printed = debugOutput(step.transition(), program);
      if (step.number() <= failure.chosenSteps() || !printed.isEmpty()) {
        lines.add(numbered.get(step.number() - 1));
      }
      printed.forEach(line -> lines.add(Style.DIM.of("     stderr: " + Style.sanitize(line))));
      if (step.number() == failure.chosenSteps() && failure.lacksProgress()) {
        lines.add("     The faults end here. exercise walk also shows the steps after them.");
      }
    }
    lines.add(Style.BAD.of(failure.violation().toString()));
    text.leads().forEach(lead -> lines.add(Style.WARN.of("unlike the paper: ") + lead));
    lines.add(
        Style.DIM.of(
            RaftFolder.SCRIPT + " has the JSON of each step; exercise replay uses real processes"));
    context.result(
        "raft-failure",
        Map.of(
            "stage",
            failure.stage().toString(),
            "nodes",
            script.nodes(),
            "property",
            failure.violation().property().title(),
            "facts",
            failure.violation().facts(),
            "moves",
            script.moves().stream().map(String::valueOf).toList(),
            "steps",
            steps,
            "differences",
            text.leads()),
        lines);
  }

  static List<String> numbered(List<String> steps) {
    return IntStream.range(0, steps.size())
        .mapToObj(i -> "%3s  %s".formatted(i + 1, steps.get(i)))
        .toList();
  }
}
