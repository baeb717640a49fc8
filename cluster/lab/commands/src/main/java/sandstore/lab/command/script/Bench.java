package sandstore.lab.command.script;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.client.Call;
import sandstore.lab.Allow;
import sandstore.lab.ClockUse;
import sandstore.lab.CommandContext;
import sandstore.lab.ExpectationFailedException;
import sandstore.lab.LabCommand;
import sandstore.lab.ResultFigure;
import sandstore.lab.Rights;
import sandstore.lab.bench.BenchmarkLoad;
import sandstore.lab.bench.BenchmarkResult;
import sandstore.lab.bench.BenchmarkTable;
import sandstore.lab.bench.Measurement;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.command.shared.RemoteFiles;
import sandstore.lab.command.shared.StorageOptions;
import sandstore.lab.command.shared.TimingOptions;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.topology.Needs;
import sandstore.leaderless.ValueLimits;
import sandstore.proto.FileInfo;
import sandstore.proto.Policy;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.settings.TopologyFeature;
import sandstore.wire.text.English;

@AutoService(LabCommand.class)
@Rights
@Allow(
    to = {LESSON, REMOTE},
    options =
        "--threads --size --seconds --warm-up --csv --file --force --processes --copies --hedge-after")
@Command(
    name = "bench",
    headerHeading = "Scripts",
    description = "Measures the cluster under load: rates, latencies, processor time.",
    footer = {
      "WHAT is puts, gets, creates (of empty files), stats (linearizable reads of metadata), or",
      "mixed (5 stats, 3 gets and 2 puts in every ten operations). The command works in its own",
      "folder, /bench-.., and removes it at the end, even after Ctrl-C. Its operations are not",
      "recorded in the history for the command check. The folder has the policy of /. The line",
      "\"promised\" says how the measured puts stored their chunks, and what unsafe has changed.",
      "",
      "By default, nodes use only the JVM's quick compiler (C1), so that they start fast. To",
      "measure a long-running server, use up --lasting, and a warm-up of some minutes.",
      "To vary a setting and repeat the measurement, see help experiment.",
      "",
      "  bench puts --size 64MiB --threads 4",
      "  bench creates --threads 16 --seconds 20s",
      "  bench gets --file /photo --threads 1",
      "  bench puts --size 4KiB --copies 2",
      "  bench mixed --csv figures.csv",
      "  up raft --lasting; bench creates --threads 16 --warm-up 150s",
      "",
      "Related words: benchmark, speed, stress, load."
    })
public final class Bench implements LabCommand {
  private static final int MAX_THREADS = 1024;

  @Parameters(index = "0", paramLabel = "WHAT", description = "puts, gets, creates, stats or mixed")
  private BenchmarkLoad.Work work = BenchmarkLoad.Work.PUTS;

  @Option(
      names = "--threads",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description =
          "the number of clients; each runs one operation at a time (default: ${DEFAULT-VALUE})")
  private int threads = 4;

  @Option(
      names = "--processes",
      description = "also list the processor time and memory of each process")
  private boolean processes;

  @Option(
      names = "--size",
      paramLabel = "SIZE",
      defaultValue = "16MiB",
      converter = Quantities.AsSize.class,
      description =
          "the size of each file for puts and gets (default: ${DEFAULT-VALUE}; 4KiB in leaderless)")
  private long size;

  @Option(
      names = "--seconds",
      paramLabel = "DURATION",
      defaultValue = "10s",
      converter = Seconds.class,
      description =
          "how long to measure (default: ${DEFAULT-VALUE}); operations in progress are completed")
  private Duration time = Duration.ZERO;

  @Option(
      names = "--warm-up",
      paramLabel = "DURATION",
      defaultValue = "5s",
      converter = Seconds.class,
      description = "how long to run the load before measuring (default: ${DEFAULT-VALUE})")
  private Duration warmUp = Duration.ZERO;

  @Option(
      names = "--csv",
      paramLabel = "FILE",
      description = "append a line for each kind of operation to this local file")
  private @Nullable String csv;

  @Needs(TopologyFeature.CHUNKS)
  @Option(
      names = "--file",
      paramLabel = "PATH",
      description = "for gets: read this stored file, instead of new ones")
  private @Nullable String stored;

  @Needs(TopologyFeature.CHUNKS)
  @Option(
      names = "--copies",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "store each chunk of its files on this many nodes (default: the policy of /)")
  private @Nullable Integer copies;

  @Mixin private TimingOptions.OfReads reads = new TimingOptions.OfReads();

  @Option(names = "--force", description = "let --csv replace an unrelated file")
  private boolean force;

  @Override
  public ClockUse clockUse(CommandContext context) {
    return ClockUse.FULL_SPEED;
  }

  @Override
  public List<ResultFigure> figures() {
    return BenchmarkResult.FIGURES;
  }

  @Override
  public void checkArguments(List<String> typed) {
    if (threads > MAX_THREADS) {
      throw new UsageException("at most " + MAX_THREADS + " threads", "bench stats --threads 64");
    }
    if (time.isZero()) {
      throw new UsageException("--seconds 0 measures nothing", "bench puts --seconds 10s");
    }
    if (copies != null && (stored != null || !work.movesBytes())) {
      throw new UsageException(
          "--copies is only for files that the benchmark writes", "bench puts --copies 2");
    }
    var unused = reads.chosen();
  }

  @Override
  public void run(CommandContext context) throws InterruptedException, IOException {
    Cluster cluster = context.cluster();
    checkArguments(context.typed());
    if (cluster.spec().has(TopologyFeature.QUORUMS) && size > ValueLimits.VALUE_BYTES) {
      if (context.typed().stream().anyMatch(word -> word.startsWith("--size"))) {
        throw new UsageException("a value of leaderless has at most 1 MiB", "--size 4KiB");
      }
      size = 4 << 10;
    }
    Policy policy =
        copies == null ? Policy.getDefaultInstance() : StorageOptions.ofCopies(copies, cluster);
    Path table = csv == null ? null : context.local(csv);
    if (table != null) {
      var _ = BenchmarkTable.file(table, force); // before the work, and again after it
    }
    String source = stored == null ? "" : RemoteFiles.path(context.remote(stored));
    if (stored != null) {
      if (work != BenchmarkLoad.Work.GETS) {
        throw new UsageException("--file is only for gets", "bench gets --file /photo");
      }
      FileInfo info = context.client().stat(source, Call.DEFAULT).getInfo();
      if (info.getFolder()) {
        throw new UsageException(
            Style.sanitize(source) + " is a folder", "bench gets --file /photo");
      }
      size = info.getLength();
    }
    if (copies != null) {
      cluster.format().require(StoragePolicy.FORMAT);
    }
    BenchmarkLoad load =
        new BenchmarkLoad(work, threads, size, time, warmUp, policy, reads.chosen());
    long lag = cluster.clock().lagNanos();
    BenchmarkResult result =
        new Measurement(cluster, load, source, new ProgressReport(context)).run();
    if (cluster.clock().lagNanos() > lag) {
      throw new ExpectationFailedException(
          "the benchmark has run, but has no result: the clock was stopped or slow meanwhile");
    }
    if (table != null) {
      BenchmarkTable.append(
          BenchmarkTable.file(table, force), result, BenchmarkTable.settings(cluster, load));
    }
    List<String> text = new ArrayList<>();
    String warmUpSeconds =
        BigDecimal.valueOf(warmUp.toMillis(), 3).stripTrailingZeros().toPlainString();
    text.add(
        String.format(
            Locale.ROOT,
            "%s on %s, %s%s, %.1f s%s",
            work.word(),
            cluster.spec().describe(),
            English.count(threads, "thread"),
            work.movesBytes() ? ", files of " + ByteSizes.of(size) : "",
            result.seconds(),
            warmUp.isZero() ? "" : " after a warm-up of " + warmUpSeconds + " s"));
    text.addAll(result.describe());
    if (processes) {
      text.addAll(result.describeProcesses());
    }
    context.result(result.fields(), text);
  }

  private record ProgressReport(CommandContext context) implements Measurement.Watcher {
    @Override
    public void progress(String task, long seconds, long of, String rates) {
      context.progress(task, seconds, of, "s", rates);
    }

    @Override
    public void note(String text) {
      context.note(text);
    }
  }

  /** A duration; a number without a unit is in seconds. */
  public static final class Seconds implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String value) {
      String duration = value.matches("[0-9]+") ? value + "s" : value;
      return Quantities.convert(duration, Quantities::duration);
    }
  }
}
