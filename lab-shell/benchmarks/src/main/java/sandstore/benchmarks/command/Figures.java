package sandstore.benchmarks.command;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import sandstore.benchmarks.figures.BenchmarkSuite;
import sandstore.benchmarks.figures.MeasuredFigure;
import sandstore.benchmarks.figures.TestBed;
import sandstore.lab.CommandContext;
import sandstore.lab.ImmediateCommand;
import sandstore.lab.LabCommand;
import sandstore.lab.LabSettings;
import sandstore.lab.Rights;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.process.LabHome;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

@AutoService(LabCommand.class)
@Rights
@Command(
    name = "figures",
    headerHeading = "Scripts",
    description = "Measures the lab on this machine: start, memory, failover, rates, views.",
    footer = {
      "The suites start their own clusters, and take several minutes. A running cluster would",
      "distort the figures, so stop it with down first.",
      "",
      "  lab -c figures",
      "  lab -c 'figures --times 3 --json'",
      "  lab -c 'figures --only failover'",
      "  lab -c 'figures --only memory'      (by itself: three copies of 4 GiB, 12 GiB of disk)"
    })
public final class Figures implements ImmediateCommand {

  @ResultKind("figures")
  record Measured(List<MeasuredFigure.Fields> figures) {}

  @Option(
      names = "--times",
      paramLabel = "N",
      description = "how often each start and transfer is repeated (${DEFAULT-VALUE})")
  private int times = 5;

  @Option(
      names = "--only",
      paramLabel = "SUITE",
      completionCandidates = SuiteNames.class,
      description = "run only this suite: ${COMPLETION-CANDIDATES}")
  private @Nullable String only;

  @Option(
      names = "--files",
      paramLabel = "N",
      description =
          "the most files or chunks in the suites scale and repair-small (${DEFAULT-VALUE})")
  private int files = 20_000;

  @Option(
      names = "--warm-up",
      paramLabel = "DURATION",
      defaultValue = "5m",
      converter = Quantities.AsDuration.class,
      description = "the longest warm-up for each task of the suite s3-small (${DEFAULT-VALUE})")
  private Duration maxWarmUp = Duration.ZERO;

  /** For completion. */
  static final class SuiteNames implements Iterable<String> {
    @Override
    public Iterator<String> iterator() {
      return BenchmarkSuite.all().stream().map(BenchmarkSuite::name).iterator();
    }
  }

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    context.requireRightToRunPrograms();
    List<BenchmarkSuite> suites =
        BenchmarkSuite.all().stream()
            .filter(s -> only == null ? s.runsByDefault() : s.name().equals(only))
            .toList();
    if (suites.isEmpty()) {
      throw new UsageException(
          "there is no suite " + Style.sanitize(String.valueOf(only)),
          "one of " + String.join(", ", new SuiteNames()));
    }
    LabSettings settings = settings(context, "figures");
    TestBed bed =
        new TestBed(settings, Math.max(1, times), Math.max(1, files), maxWarmUp, context::note);
    List<MeasuredFigure> figures = new ArrayList<>();
    for (BenchmarkSuite suite : suites) {
      try {
        figures.addAll(suite.measure(bed));
      } finally {
        bed.deleteCluster();
      }
    }
    context.result(
        new Measured(figures.stream().map(MeasuredFigure::fields).toList()),
        figures.stream().map(MeasuredFigure::describe).toList());
  }

  /** Settings of a second lab, whose home is a temporary folder in the home of this one. */
  static LabSettings settings(CommandContext context, String folder) {
    LabSettings own = context.lab().settings();
    return own.withFolders(LabHome.trials(own.home()).resolve(folder), own.workingFolder());
  }
}
