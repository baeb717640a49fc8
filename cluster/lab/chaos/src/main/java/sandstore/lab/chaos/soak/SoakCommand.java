package sandstore.lab.chaos.soak;

import com.google.auto.service.AutoService;
import com.google.common.collect.Iterables;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.Rights;
import sandstore.lab.chaos.nemesis.Nemesis;
import sandstore.lab.chaos.nemesis.ScriptedSchedules;
import sandstore.lab.command.shared.CallerPaths;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.topology.TopologyGate;
import sandstore.lab.view.SafetySetting;
import sandstore.wire.settings.TopologyFeature;
import sandstore.wire.settings.TopologyKind;

/** Runs many trials, and reports a bound on the failure rate. */
@AutoService(LabCommand.class)
@Rights
@Command(
    name = "soak",
    headerHeading = "Proving",
    description = "Runs many trials, each with a new cluster and seed, and reports the result.",
    footer = {
      "A trial runs all workloads under three or four kinds of faults, and then checks all",
      "invariants. On raft, every fourth seed also adds, drains and removes nodes, and counts the",
      "intact replicas.",
      "The output folder holds one result for each seed, report.md and report.html. Seeds that",
      "already have a result are skipped, so you can resume an interrupted soak. The lab's home",
      "must not contain a cluster.",
      "Exit status: 0 if no invariant was violated, 1 if one was, 3 if some trials could not have",
      "found a bug or could not be checked.",
      "",
      "  soak --seeds 20",
      "  soak --hours 8 --folder night",
      "  soak --seed 17 --seeds 1 --folder again",
      "  soak --nemesis clock,partitions,kills --lease-reads",
      "  soak --scripted --times 3 --topology replicated"
    })
public final class SoakCommand implements ImmediateCommand {
  private static final int DEFAULT_SEEDS = 20;
  private static final int NOT_JUDGED = 3;

  /** The files of this many trials are tested before the first one runs. */
  private static final int CHECKED_TRIALS = 2000;

  private static final double MIN_SECONDS = 5;
  private static final double MAX_SECONDS = 3600;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "the number of trials (default: 20)")
  private @Nullable Integer seeds;

  @Option(names = "--hours", paramLabel = "H", description = "start new trials for H hours")
  private @Nullable Double hours;

  @Option(
      names = "--seconds",
      paramLabel = "S",
      description = "how many seconds each trial injects faults (default: 15)")
  private double seconds = 15;

  @Option(
      names = "--topology",
      paramLabel = "T",
      description = "raft or replicated (default: raft)")
  private String topology = "raft";

  @Option(
      names = "--nodes",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "nodes in each cluster, 3 to 5 (default: 5 for raft, 3 for replicated)")
  private @Nullable Integer nodes;

  @Option(names = "--seed", paramLabel = "S", description = "the first seed (default: 1)")
  private long seed = 1;

  @Option(
      names = "--rate",
      paramLabel = "R",
      description = "operations per second of each workload; 0 means no limit (default: 60)")
  private double rate = 60;

  @Option(
      names = "--nemesis",
      paramLabel = "NAME",
      split = ",",
      description = "use only these nemeses; otherwise the seed chooses four")
  private List<String> nemeses = List.of();

  @Option(
      names = "--lease-reads",
      description = "let the leader answer reads alone, as after unsafe readindex off")
  private boolean leaseReads;

  @Option(
      names = "--scripted",
      description = "run four fixed schedules that break a store without consensus")
  private boolean scripted;

  @Option(
      names = "--times",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "with --scripted: how often to run each schedule (default: 3)")
  private int times = 3;

  @Option(
      names = "--slack",
      paramLabel = "X",
      description = "multiply the time limits by this factor, for a busy machine (default: 1)")
  private double slack = 1;

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      description = "the output folder for the results and the report (default: soak)")
  private String folder = "soak";

  @Option(
      names = "--force",
      description = "replace unrelated or edited files that have the names of the results")
  private boolean force;

  /**
   * @param acknowledged acknowledged writes
   * @param during writes that were acknowledged during a fault
   * @param lost a lower bound for the acknowledged writes that were lost
   * @param unknown operations with an unknown outcome
   * @param compared operations compared with the reference model
   * @param broken trials that violated an invariant
   * @param vain trials that could not have found a bug
   * @param notJudged trials without a verdict
   * @param bound the bound on the failure rate, in words
   */
  @ResultKind("soak")
  record Totals(
      int trials,
      long acknowledged,
      long during,
      long lost,
      long unknown,
      long compared,
      long faults,
      int broken,
      int vain,
      int notJudged,
      String bound,
      Path report) {}

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    validate(context);
    SoakFolder to =
        new SoakFolder(
            new OutputFolder(context.local(folder), force, CallerPaths.of(context)),
            context.lab().home());
    to.checkReports();
    for (TrialPlan plan : Iterables.limit(plans(), CHECKED_TRIALS)) {
      to.check(leaseReads ? plan.withLeaseReads() : plan);
    }
    Soak soak =
        new Soak(
            context,
            to,
            topology().has(TopologyFeature.CONSENSUS) && !scripted && nemeses.isEmpty());
    long started = System.nanoTime();
    try {
      for (TrialPlan plan : plans()) {
        if (hours != null && System.nanoTime() - started > hours * 3600e9) {
          break;
        }
        soak.run(leaseReads ? plan.withLeaseReads() : plan);
      }
    } finally {
      if (!soak.results().isEmpty()) {
        to.write(new SoakReport(soak.results()));
      }
    }
    printSummary(
        context, new SoakSummary(soak.results()), to.folder().path().resolve(SoakFolder.PAGE));
  }

  private void validate(CommandContext context) {
    if (context.lab().cluster().isPresent() || context.lab().lifecycle().stored().isPresent()) {
      throw new UsageException(
          "there is a cluster in " + context.lab().home() + ", and a soak makes its own",
          "lab --home OTHER soak, or down; reset");
    }
    TopologyGate gate = TopologyGate.of(topology());
    for (String name : nemeses) {
      gate.require(Nemesis.CATALOG.named(name), "the nemesis " + name, "soak --nemesis " + name);
    }
    if (scripted) {
      gate.require(TopologyFeature.LEADER, "--scripted", "omit --scripted");
    }
    if (leaseReads) {
      gate.require(SafetySetting.READINDEX, "--lease-reads", "soak --lease-reads");
    }
    if (nodes() < 3 || nodes() > 5) {
      throw new UsageException("a soak needs 3 to 5 nodes", "--nodes 5");
    }
    if (!(seconds >= MIN_SECONDS && seconds <= MAX_SECONDS)) {
      throw new UsageException(
          "the faults of a trial must last between 5 s and 1 hour", "--seconds 15");
    }
    if (hours != null && seeds != null) {
      throw new UsageException("use either --seeds or --hours", "soak --hours 8");
    }
    if ((hours != null && !(hours > 0 && hours < 1000)) || !(slack >= 1 && slack <= 100)) {
      throw new UsageException(
          "--hours must be between 0 and 1000, and --slack between 1 and 100",
          "soak --hours 8 --slack 3");
    }
  }

  private TopologyKind topology() {
    return TopologyKind.named(topology)
        .filter(kind -> kind.maxNodes() > 1)
        .orElseThrow(() ->
            new UsageException(
                "there is nothing to break in " + Style.sanitize(topology),
                "raft, replicated or leaderless"));
  }

  private int nodes() {
    return nodes != null ? nodes : topology().has(TopologyFeature.BACKUPS) ? 3 : 5;
  }

  /** The trials to run; endless with {@code --hours}. */
  private Iterable<TrialPlan> plans() {
    if (scripted) {
      List<TrialPlan> plans = new ArrayList<>();
      for (int time = 0; time < times; time++) {
        for (int script = 0; script < ScriptedSchedules.all(seed, topology()).size(); script++) {
          plans.add(TrialPlan.scripted(script, seed + time, topology(), rate, slack));
        }
      }
      return plans;
    }
    long last = hours != null ? Long.MAX_VALUE : seed + (seeds == null ? DEFAULT_SEEDS : seeds) - 1;
    return () ->
        LongStream.rangeClosed(seed, last)
            .mapToObj(s -> TrialPlan.seeded(s, topology(), nodes(), seconds, rate, slack, nemeses))
            .iterator();
  }

  private static void printSummary(CommandContext context, SoakSummary summary, Path report) {
    var totals =
        new Totals(
            summary.all().size(),
            summary.sum(TrialResult::acknowledged),
            summary.sum(TrialResult::during),
            summary.sum(TrialResult::lost),
            summary.sum(TrialResult::unknown),
            summary.sum(TrialResult::compared),
            summary.faults(),
            summary.violated().size(),
            summary.vacuous().size(),
            summary.inconclusive().size(),
            summary.bound(),
            report);
    String where = Style.DIM.of("the report is " + report);
    context.result(totals, summary.describe(), summary.bound(), where);
    if (!summary.violated().isEmpty()) {
      throw new ExpectationFailedException(
          "an invariant was broken in " + summary.violated().size() + " trials");
    }
    if (!summary.vacuous().isEmpty() || !summary.inconclusive().isEmpty()) {
      context.propagateFailure(
          new CommandResult(NOT_JUDGED, "some trials prove nothing", "report.md says why"));
    }
  }
}
