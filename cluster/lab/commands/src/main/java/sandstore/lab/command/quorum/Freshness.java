// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.quorum;

import static sandstore.lab.Allow.Caller.LESSON;
import static sandstore.lab.Allow.Caller.REMOTE;

import com.google.auto.service.AutoService;
import com.google.protobuf.ByteString;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import sandstore.client.Call;
import sandstore.lab.Allow;
import sandstore.lab.ClockUse;
import sandstore.lab.CommandContext;
import sandstore.lab.LabCommand;
import sandstore.lab.ResultFigure;
import sandstore.lab.Rights;
import sandstore.lab.chart.ChartUnit;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.cluster.StoreNames;
import sandstore.lab.cluster.clients.UnrecordedClient;
import sandstore.lab.cluster.clients.ValueCall;
import sandstore.lab.cluster.clients.ValueClient;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.topology.Needs;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.RingState;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.error.Failures;
import sandstore.wire.settings.TopologyFeature;
import sandstore.wire.text.English;
import sandstore.wire.transport.DaemonThreads;

/** Measures the t-visibility of Bailis and others (2012). */
@AutoService(LabCommand.class)
@Needs(TopologyFeature.QUORUMS)
@Rights(effect = Rights.Effect.WRITES_FILES)
@Allow(
    to = {LESSON, REMOTE},
    options = "--after --count")
@Command(
    name = "freshness",
    headerHeading = "Proving",
    description = "Measures how many reads see a write, some time after its acknowledgement.",
    footer = {
      "Each sample writes a key through a random node, waits, and reads it through another random",
      "node, with the cluster's R and W. The command removes its keys afterwards. On fast links",
      "nearly all reads are fresh, so slow the links first. The experiment staleness plots it.",
      "",
      "  freshness",
      "  freshness --after 20ms --count 200",
      "",
      "Related words: stale, staleness, eventual, visibility."
    })
public final class Freshness implements LabCommand {
  private static final int CLIENTS = 16;
  private static final int MAX_COUNT = 10_000;
  private static final Duration TIMEOUT = Duration.ofSeconds(15);

  @Option(
      names = "--after",
      paramLabel = "DURATION",
      converter = Quantities.AsDuration.class,
      description = "from the acknowledgement to the start of the read (default: 0ms)")
  private Duration after = Duration.ZERO;

  @Option(
      names = "--count",
      paramLabel = "N",
      converter = Quantities.AsCount.class,
      description = "the number of samples, up to 10000 (default: ${DEFAULT-VALUE})")
  private int count = 100;

  /**
   * The result of {@code freshness}.
   *
   * @param fresh the reads that have returned the write
   */
  @ResultKind("freshness")
  record FreshReads(int reads, int fresh, long afterMillis) {}

  @Override
  public ClockUse clockUse(CommandContext context) {
    return ClockUse.FULL_SPEED;
  }

  @Override
  public List<ResultFigure> figures() {
    return List.of(
        ResultFigure.of(
            "fresh", ChartUnit.PERCENT, FreshReads.class, r -> 100.0 * r.fresh() / r.reads()));
  }

  @Override
  public void checkArguments(List<String> typed) {
    if (count > MAX_COUNT) {
      throw new UsageException("at most " + MAX_COUNT + " samples", "freshness --count 1000");
    }
  }

  @Override
  public void run(CommandContext context) throws InterruptedException {
    checkArguments(context.typed());
    Cluster cluster = context.cluster();
    int fresh = 0;
    try (UnrecordedClient client = cluster.openClient("freshness")) {
      String folder =
          StoreNames.of(cluster).claimFolder(cluster, client, "/freshness", Call.DEFAULT) + "/";
      ExecutorService threads =
          Executors.newFixedThreadPool(CLIENTS, new DaemonThreads("freshness"));
      try {
        List<Future<Boolean>> samples =
            IntStream.range(0, count)
                .mapToObj(i -> threads.submit(() -> sample(cluster, client.values(), folder + i)))
                .toList();
        for (int done = 0; done < count; done++) {
          context.progress("freshness", done, count, "samples", "");
          fresh += samples.get(done).get() ? 1 : 0;
        }
      } catch (ExecutionException e) {
        throw Failures.fromStatus(Objects.requireNonNullElse(e.getCause(), e), true);
      } finally {
        threads.shutdownNow();
        threads.close();
        clear(context, client.values(), folder);
      }
    }
    context.result(
        new FreshReads(count, fresh, after.toMillis()),
        "%s of %s returned the write, %s ms after its acknowledgement (%s)"
            .formatted(
                fresh,
                English.count(count, "read"),
                after.toMillis(),
                new RingState(context.view()).quorums()));
  }

  private boolean sample(Cluster cluster, ValueClient client, String key)
      throws InterruptedException {
    String value = "new";
    cluster.typedTexts().add(value);
    var _ = client.put(key, ByteString.copyFromUtf8(value), throughAny(cluster));
    cluster.clock().sleep(after);
    try {
      var _ = client.get(key, true, throughAny(cluster));
      return true;
    } catch (DefiniteFailure e) {
      if (e.code() != Failure.Code.NOT_FOUND) {
        throw e;
      }
      return false;
    }
  }

  private static ValueCall throughAny(Cluster cluster) {
    List<NodeId> running = cluster.view().nodeIds(NodeView::alive);
    int any = ThreadLocalRandom.current().nextInt(Math.max(1, running.size()));
    return new ValueCall(running.stream().skip(any).findFirst(), 0, 0, "sampler", TIMEOUT);
  }

  /** The listing asks all replicas, because R of them may not have the last keys yet. */
  private static void clear(CommandContext context, ValueClient client, String folder)
      throws InterruptedException {
    try {
      client.removeAll(
          folder, new ValueCall(Optional.empty(), context.spec().replicas(), 0, "", TIMEOUT));
    } catch (StoreException e) {
      context.note("keys below " + folder + " may be left: " + e.failure().getMessage());
    }
  }
}
