// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.ownraft;

import com.google.common.collect.Maps;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.command.shared.CallerPaths;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lessons.work.PracticeProgress;
import sandstore.ownraft.contract.ProgramProcess;
import sandstore.ownraft.paper.PaperRule;
import sandstore.ownraft.report.FailureText;
import sandstore.ownraft.report.RepeatedSteps;
import sandstore.ownraft.report.StepSentences;
import sandstore.ownraft.search.FailedRun;
import sandstore.ownraft.search.RaftSearch;
import sandstore.ownraft.search.RaftStage;
import sandstore.ownraft.search.RunScript;
import sandstore.ownraft.search.RunStart;
import sandstore.ownraft.search.Simulation;
import sandstore.ownraft.search.WriteTraffic;
import sandstore.wire.part.ProgramException;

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
    try (RaftSearch search =
        new RaftSearch(() ->
            new ProgramProcess(context.lab().settings().programs(), command, folder.path()))) {
      Optional<FailedRun> failure =
          saved.isPresent() ? replay(search, saved.get()) : Optional.empty();
      if (saved.isPresent()) {
        context.note("the saved run " + (failure.isPresent() ? "still fails" : "passes now"));
      }
      Map<PaperRule, RaftSearch.Warning> warnings = new EnumMap<>(PaperRule.class);
      for (int i = 0; i < stages.size() && failure.isEmpty(); i++) {
        RaftSearch.Outcome outcome = search(search, stages.get(i));
        outcome
            .warnings()
            .forEach(warning -> warnings.putIfAbsent(warning.difference().rule(), warning));
        failure = outcome.failure();
      }
      if (failure.isEmpty()) {
        if (stages.getLast().includes(RaftStage.COMMIT)) {
          search.traffic().ifPresent(this::showTraffic);
        }
        warn(warnings.values());
        return Optional.empty();
      }
      RaftStage stage = failure.get().stage();
      boolean isNew = stage.number() > saved.map(script -> script.stage().number()).orElse(1);
      if (isNew) {
        RaftExercise.showTask(context, stage);
      }
      if (keepsFailure()) {
        OutputFolder output =
            new OutputFolder(folder.path(), options.force, CallerPaths.of(context));
        folder.save(failure.get(), output, context.lab().home());
      }
      report(failure.get());
      if (!keepsFailure()) {
        return Optional.of("the stage " + stage + " has not passed");
      }
      if (isNew && failure.get().hasNoFaults()) {
        return Optional.of("the stage " + stage + " is your next task; exercise hint helps");
      }
      return Optional.of(
          "the stage "
              + stage
              + " has not passed; exercise walk shows this run, and exercise hint helps");
    } catch (ProgramException e) {
      if (saved.isPresent() && keepsFailure()) {
        context.note("no run was saved this time; exercise walk still shows the earlier failure");
      }
      return Optional.of(report(context, e));
    }
  }

  /** A confined run works in a temporary copy, so no later command can find its files. */
  private boolean keepsFailure() {
    return !context.lab().settings().programs().isConfined();
  }

  /** The search found no failure in a stage of a learner's Raft. */
  @ResultKind("raft-stage")
  record Passed(long runs, String stage, long steps) {}

  /**
   * What a program that has passed sends for each write, on three nodes without faults.
   *
   * @param bytesPerWrite of the messages as JSON
   * @param messagesPerWrite requests and replies
   * @param referenceBytesPerWrite of the lab's own program
   * @param referenceMessagesPerWrite of the lab's own program
   */
  @ResultKind("raft-traffic")
  record Traffic(
      long bytesPerWrite,
      double messagesPerWrite,
      long referenceBytesPerWrite,
      double referenceMessagesPerWrite) {}

  /**
   * The search found a failure.
   *
   * @param differences where the steps differ from the paper
   * @param moves the saved moves
   * @param property for a crash it is {@code The contract}, and a {@code raft-error} follows
   * @param start sentences for the saved states and the last commit; empty if the nodes are new
   * @param steps a sentence for each step
   */
  @ResultKind("raft-failure")
  record Failed(
      List<String> differences,
      String facts,
      List<String> moves,
      int nodes,
      String property,
      String stage,
      List<String> start,
      List<String> steps) {}

  /**
   * The program passed, but broke rules of Figure 2.
   *
   * @param warnings an example for each rule
   */
  @ResultKind("raft-warnings")
  record Warnings(List<String> warnings) {}

  /**
   * The program broke the contract.
   *
   * @param details its input, output and standard error
   */
  @ResultKind("raft-error")
  record BrokenContract(List<String> details) {}

  /** If the run still fails, a failure of an earlier stage is the simpler one to show. */
  private Optional<FailedRun> replay(RaftSearch search, RunScript saved)
      throws IOException, InterruptedException {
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
    showDetails(context, problem.details());
    return String.valueOf(problem.getMessage());
  }

  private static void showDetails(CommandContext context, List<String> details) {
    context.result(new BrokenContract(details), details);
  }

  private RaftSearch.Outcome search(RaftSearch search, RaftStage stage)
      throws IOException, InterruptedException {
    int budget = options.stepsOf(stage);
    RaftSearch.Outcome outcome =
        options.search(
            search,
            stage,
            steps ->
                context.progress(stage.toString(), Math.min(steps, budget), budget, "steps", ""));
    if (outcome.failure().isEmpty()) {
      if (budget >= stage.defaultSteps()) {
        new PracticeProgress(context.lab().home()).finish(RaftExercise.progressName(stage));
      }
      context.result(
          new Passed(outcome.runs(), stage.toString(), outcome.steps()),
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
    return outcome;
  }

  private void showTraffic(WriteTraffic traffic) {
    WriteTraffic reference = WriteTraffic.REFERENCE;
    context.result(
        new Traffic(traffic.bytes(), traffic.messages(), reference.bytes(), reference.messages()),
        "a write on 3 nodes without faults takes " + traffic,
        Style.DIM.of("     the lab's own program takes " + reference));
  }

  private void warn(Collection<RaftSearch.Warning> warnings) {
    if (warnings.isEmpty()) {
      return;
    }
    List<String> lines = new ArrayList<>();
    for (RaftSearch.Warning warning : warnings) {
      lines.add(Style.WARN.of("warning, unlike the paper: ") + warning.difference());
      lines.add(Style.DIM.of("     " + StepSentences.of(warning.step().transition())));
    }
    lines.add(
        warnings.stream()
                .anyMatch(
                    warning -> warning.difference().rule().severity() == PaperRule.Severity.UNSAFE)
            ? "The proof of Raft forbids such a step, although a search for its harm found none."
            : "The search found no run in which such a step does harm.");
    context.result(
        new Warnings(warnings.stream().map(warning -> warning.difference().toString()).toList()),
        lines);
  }

  /** Every step has a line, or is named in the line of a repetition. */
  private static List<String> stepLines(FailedRun failure, FailureText text) {
    List<String> lines = new ArrayList<>(startLines(failure.run().start()));
    List<String> numbered = numbered(text.steps());
    Map<Integer, RepeatedSteps> repeated =
        Maps.uniqueIndex(RepeatedSteps.in(text.steps(), text::cites), RepeatedSteps::first);
    for (int number = 1; number <= numbered.size(); number++) {
      RepeatedSteps skipped = repeated.get(number);
      if (skipped != null) {
        lines.add("     " + Style.DIM.of(skipped.toString()));
        number = skipped.last();
        continue;
      }
      Simulation.Played step = failure.steps().get(number - 1);
      lines.add(numbered.get(number - 1));
      if (!step.crashed()) {
        step.printed()
            .forEach(line -> lines.add(Style.DIM.of("     stderr: " + Style.sanitize(line))));
      }
    }
    if (numbered.size() < failure.steps().size()) {
      lines.add(
          "     The run continues without progress until step " + failure.steps().size() + ".");
    }
    return lines;
  }

  /** The lines before the first step. */
  static List<String> startLines(RunStart start) {
    return start.isEmpty()
        ? List.of()
        : Stream.concat(
                Stream.of(FailureText.START),
                StepSentences.ofStart(start).stream().map(state -> "     " + state))
            .toList();
  }

  private void report(FailedRun failure) {
    FailureText text = new FailureText(failure);
    List<String> steps = text.steps();
    RunScript script = failure.script();
    List<String> lines = new ArrayList<>();
    lines.add("");
    lines.add(
        RaftTexts.title(failure.stage())
            + ": "
            + (failure.hasNoFaults()
                ? Style.WARN.of("not finished") + "; it does not work yet even without faults"
                : Style.BAD.of("failed")
                    + " on "
                    + script.start().size()
                    + " nodes; undelivered messages are lost"));
    lines.addAll(stepLines(failure, text));
    lines.add(Style.BAD.of(failure.violation().toString()));
    text.leads().forEach(lead -> lines.add(Style.WARN.of("unlike the paper: ") + lead));
    if (text.leads().isEmpty() && !failure.crashed()) {
      lines.add(
          "No step breaks a rule that the lab can check"
              + (keepsFailure() ? ", so follow your own variables in exercise walk." : "."));
    }
    lines.add(
        Style.DIM.of(
            keepsFailure()
                ? folder.script()
                    + " has the JSON of each step; exercise replay uses real processes"
                : "a confined run saves no file; the same command shows these steps again"));
    context.result(
        new Failed(
            text.leads(),
            failure.violation().facts(),
            script.moves().stream().map(String::valueOf).toList(),
            script.start().size(),
            failure.violation().property().title(),
            failure.stage().toString(),
            StepSentences.ofStart(script.start()),
            steps),
        lines);
    if (failure.crashed()) {
      showDetails(context, failure.run().crashDetails());
    }
  }

  static List<String> numbered(List<String> steps) {
    return IntStream.range(0, steps.size())
        .mapToObj(i -> TextTable.row("%3s  %s", i + 1, steps.get(i)))
        .toList();
  }
}
