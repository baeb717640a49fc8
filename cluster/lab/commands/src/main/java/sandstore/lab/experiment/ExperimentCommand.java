// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.experiment;

import com.google.auto.service.AutoService;
import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Allow;
import sandstore.lab.ClockUse;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.consent.ProgramConsent;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;

/** Lists, creates, runs and shows experiments. */
@AutoService(LabCommand.class)
@Rights
@Allow(to = Allow.Caller.LESSON, options = "--trials --seed --again --csv --svg --html --force")
@Allow(to = Allow.Caller.READ_ONLY, actions = "list show")
@Allow(to = Allow.Caller.REMOTE, actions = "list")
@Command(
    name = "experiment",
    headerHeading = "Scripts",
    description =
        "Varies one or two settings, repeats a trial for each value, and draws the result.",
    footer = {
      "An experiment is a script. It runs on clusters of its own, and never touches yours. new",
      "writes a commented example, or a copy of the lab's experiment with that name. Ctrl-C keeps",
      "the finished trials, and the same line continues. show repeats the last result.",
      "Before another person's script starts a program, the lab names the program and asks once.",
      "",
      "  vary NAME VALUE...      each value in turn replaces $$NAME; one or two such lines",
      "  up raft ...             the lines above trials prepare each new cluster",
      "  trials N                the lines below are one trial; N of them for each variant",
      "  measure NAME: COMMANDS  how long they take, by the times of their events",
      "  measure NAME = VALUE    an expression as in wait, such as term - start.term, or a figure:",
      "      bench.p50, .p90, .p99, .p999, .max, .perSecond, .bytesPerSecond, .failed, .hedged",
      "      users.attempts, .ok, .okPerSecond, .time",
      "      risk.percent, .fatal, .meanChunks, .expectedChunks, .worstChunks, .fullest",
      "      freshness.fresh",
      "      rebalance.moved, .percent",
      "      events.PeerSuspected, or another kind: their number in this trial",
      "",
      "The limits are 24 variants, 1000 trials of each, and 8 measures.",
      "",
      "  experiment list",
      "  experiment new mine",
      "  experiment run mine --csv mine.csv --html mine.html",
      "  experiment run election-timeouts --trials 30",
      "  experiment show mine --svg mine.svg",
      "",
      "Related words: vary, sweep, trials, homework, plot, chart, curve, paper, reproduce."
    })
public final class ExperimentCommand implements LabCommand {
  /**
   * The experiments that {@code experiment run} finds by name.
   *
   * @param own the scripts in the working folder
   */
  @ResultKind("experiments")
  record Listed(List<Shipped> shipped, List<String> own) {}

  record Shipped(String name, String title) {}

  /** {@code experiment new}. */
  @ResultKind("experiment-script")
  record Created(Path file) {}

  /** For completion. */
  static final class Actions implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return List.of("list", "new", "run", "show").iterator();
    }
  }

  /** For completion. */
  static final class Names implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return ExperimentScripts.SHIPPED.iterator();
    }
  }

  @Parameters(
      index = "0",
      paramLabel = "ACTION",
      arity = "0..1",
      completionCandidates = Actions.class,
      description = "list (the default), new, run or show")
  private String action = "list";

  @Parameters(
      index = "1",
      paramLabel = "LOCAL",
      arity = "0..1",
      completionCandidates = Names.class,
      description = "the name of an experiment, or its file; for show, also a .rec of a submission")
  private String name = "";

  @Option(
      names = "--trials",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "the trials of each variant (default: as in the script)")
  private @Nullable Integer trials;

  @Option(
      names = "--seed",
      paramLabel = "S",
      description =
          "decides the order of the trials, and their random faults (default: 1, or yours in an assignment)")
  private @Nullable Integer seed;

  @Option(
      names = "--again",
      description = "discard an unfinished run, or replace the finished run of an assignment")
  private boolean again;

  @Option(
      names = ProgramConsent.OPTION,
      description = "agree to the programs that the script starts, without a question")
  private boolean runPrograms;

  @Mixin private ResultFiles files = new ResultFiles();

  @Override
  public ClockUse clockUse(CommandContext context) {
    return ClockUse.IMMEDIATE;
  }

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    checkArguments(context.typed());
    switch (action) {
      case "list" -> list(context);
      case "new" -> create(context);
      case "show" -> show(context);
      default -> runTrials(context);
    }
  }

  private static Optional<AssignedRuns> assignments() {
    return ServiceLoader.load(AssignedRuns.class, AssignedRuns.class.getClassLoader()).findFirst();
  }

  /** The run that the student's assignment asks for under this name. */
  private Optional<SeededRun> assigned(CommandContext context) throws IOException {
    Optional<AssignedRuns> runs = assignments().filter(_ -> context.mayRunPrograms());
    return runs.isEmpty()
        ? Optional.empty()
        : runs.get().assigned(context, ExperimentScripts.nameOf(context.local(name)));
  }

  /** A student who got a packed assignment has no file of its script. */
  private Experiment find(CommandContext context, Optional<SeededRun> assigned) throws IOException {
    return assigned.isPresent() && ExperimentScripts.fileOf(context, name).isEmpty()
        ? assigned.get().experiment()
        : ExperimentScripts.find(context, name);
  }

  private void show(CommandContext context) throws IOException {
    if (name.endsWith(".rec") && assignments().isPresent()) {
      ExperimentResult run = assignments().orElseThrow().handedIn(context, context.local(name));
      session(context, run.experiment()).show(run);
    } else {
      session(context, find(context, assigned(context))).showLast();
    }
  }

  private void runTrials(CommandContext context) throws IOException, InterruptedException {
    Optional<SeededRun> assigned = assigned(context);
    Experiment experiment = find(context, assigned);
    ExperimentSession session = session(context, experiment);
    ExperimentScripts.requireConsent(context.agreeingIf(runPrograms), name, experiment);
    Optional<SeededRun> counting =
        assigned.filter(run ->
            run.isRunOf(experiment, trials == null ? experiment.trials() : trials)
                && (seed == null || run.seed() == seed));
    if (counting.isEmpty()) {
      assigned.ifPresent(_ ->
          context.note(
              "this run does not count for your assignment, because its script, trials or seed"
                  + " differ; assignment open runs the one that counts"));
      var _ = session.run(trials, seed == null ? 1 : seed, again);
      return;
    }
    SeededRun run = counting.get();
    Optional<ExperimentResult> finished = run.read(run.linesIn(context.lab().home()));
    if (finished.isPresent() && !again) { // her answers are about its medians
      context.note("this is the finished run of your assignment; --again replaces it");
      session.show(finished.get());
    } else {
      context.note(
          "this run counts for your assignment"
              + (finished.isPresent() ? "; compare your answers with its new medians" : ""));
      var _ = session.run(null, run.seed(), again);
    }
  }

  private ExperimentSession session(CommandContext context, Experiment experiment)
      throws IOException {
    return new ExperimentSession(
        context, experiment, files, Style.sanitize(CommandLineParser.quoted(name)));
  }

  @Override
  public void checkArguments(List<String> typed) {
    if (!Iterables.contains(new Actions(), action)) {
      throw new UsageException(
          "experiment does not know " + Style.sanitize(action),
          name.isEmpty()
              ? "experiment run " + Style.sanitize(action)
              : "use list, new, run or show");
    }
    if (name.isEmpty() != action.equals("list")) {
      throw new UsageException(
          "experiment " + action + (name.isEmpty() ? " needs a name" : " takes no name"),
          "experiment list");
    }
    if (!action.equals("run")
        && (trials != null
            || seed != null
            || again
            || runPrograms
            || !(files.isEmpty() || action.equals("show")))) {
      throw new UsageException(
          "these options do not apply to experiment " + action, "they belong to experiment run");
    }
  }

  private static void list(CommandContext context) throws IOException {
    List<Shipped> shipped =
        ExperimentScripts.SHIPPED.stream()
            .map(name -> new Shipped(name, ExperimentScripts.shipped(name).title()))
            .toList();
    List<String> own = ExperimentScripts.in(context.local("."));
    List<String> text = new ArrayList<>();
    shipped.forEach(
        each -> text.add(Style.STRONG.of(TextTable.pad(each.name(), 19)) + each.title()));
    if (!own.isEmpty()) {
      text.add("in this folder: " + Style.sanitize(String.join(", ", own)));
    }
    text.add(Style.DIM.of("experiment run NAME runs one; experiment new NAME begins your own"));
    context.result(new Listed(shipped, own), text);
  }

  private void create(CommandContext context) throws IOException {
    Path file = context.local(ExperimentScripts.withExtension(name));
    if (Files.exists(file)) {
      throw new UsageException(
          Style.sanitize(ExperimentScripts.withExtension(name))
              + " exists already, and was not changed",
          "give another name");
    }
    OutputFile.of(file, OutputKind.NONE)
        .write(ExperimentScripts.starter(ExperimentScripts.nameOf(file)));
    if (context.mayRunPrograms()) { // a lesson's file is not the user's work
      context.consent().rememberOwn(file);
    }
    context.result(
        new Created(file),
        "wrote " + Style.sanitize(file.toString()),
        Style.DIM.of(
            "edit it, and then: experiment run " + Style.sanitize(CommandLineParser.quoted(name))));
  }
}
