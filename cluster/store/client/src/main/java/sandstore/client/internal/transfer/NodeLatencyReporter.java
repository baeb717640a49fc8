package sandstore.client.internal.transfer;

import com.google.common.util.concurrent.MoreExecutors;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.FileServiceGrpc;
import sandstore.proto.LatencyReport;
import sandstore.proto.LatencyVerdict;
import sandstore.proto.ProbeRequest;
import sandstore.proto.ReplicaOutcome;
import sandstore.proto.Waited;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.transport.UnaryCall;

/**
 * Reports the latency of each node, a few times a second, to the node that plans uploads. The reply
 * lists the slow nodes. They get no new chunks and few reads, so the client probes them until they
 * recover. It is idle while it has nothing to report. Thread-safe.
 */
public final class NodeLatencyReporter implements AutoCloseable {
  private static final long INTERVAL_MILLIS = 250;
  private static final long PROBE_LIMIT_MILLIS = 2_000;
  private static final int MAX_SAMPLES = 1024;

  private record Sample(Waited.Builder waited, long atNanos) {}

  private final String client;
  private final Channels channels;
  private final Supplier<NodeId> planner;
  private final ScheduledExecutorService timer;
  private final Deque<Sample> samples = new ArrayDeque<>();
  private final Set<NodeId> slow = new HashSet<>();
  private final Set<NodeId> probing = new HashSet<>();
  private boolean scheduled;

  /**
   * @param planner returns the node that currently plans this client's uploads
   */
  public NodeLatencyReporter(String client, Channels channels, Supplier<NodeId> planner) {
    this.client = client;
    this.channels = channels;
    this.planner = planner;
    this.timer = channels.clock().newScheduler("client-waits");
  }

  /** Records how long a replica took to become durable, as it or its predecessor measured. */
  public void recordWrite(ReplicaOutcome outcome) {
    if (outcome.getStored() && outcome.getWaitedMicros() > 0) {
      record(new NodeId(outcome.getNode()), Waited.For.WRITE, outcome.getWaitedMicros());
    }
  }

  public synchronized void record(NodeId node, Waited.For what, long micros) {
    if (!channels.clock().state().isNormal()) {
      return; // the user or the slow motion has caused this latency
    }
    var waited = Waited.newBuilder().setNode(node.name()).setWhat(what).setMicros(micros);
    samples.add(new Sample(waited, channels.clock().nanos()));
    if (samples.size() > MAX_SAMPLES) {
      samples.remove();
    }
    scheduleReport();
  }

  /** Whether the last reply listed the node as slow. */
  public synchronized boolean isSlow(NodeId node) {
    return slow.contains(node);
  }

  private void scheduleReport() {
    if (scheduled) {
      return;
    }
    scheduled = true;
    try {
      var unused = timer.schedule(this::report, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    } catch (RejectedExecutionException closed) {
      // The client is closed, so the report is not needed.
    }
  }

  /** A lost report is not retried, because the next one has similar samples. */
  private void report() {
    LatencyReport report = drain();
    CompletableFuture<LatencyVerdict> answer =
        UnaryCall.start(to ->
            FileServiceGrpc.newStub(channels.to(planner.get()))
                .withDeadlineAfter(PROBE_LIMIT_MILLIS, TimeUnit.MILLISECONDS)
                .reportLatencies(report, to));
    var unused = answer.whenComplete((verdict, failure) -> probeSlowNodes(verdict));
  }

  private synchronized LatencyReport drain() {
    scheduled = false;
    LatencyReport.Builder report = LatencyReport.newBuilder().setClient(client);
    for (Sample sample = samples.poll(); sample != null; sample = samples.poll()) {
      long ago = TimeUnit.NANOSECONDS.toMillis(channels.clock().nanos() - sample.atNanos());
      report.addWaited(sample.waited().setMillisAgo(ago));
    }
    return report.build();
  }

  /**
   * @param verdict null if the report failed
   */
  private void probeSlowNodes(@Nullable LatencyVerdict verdict) {
    Set<NodeId> toProbe = new HashSet<>();
    synchronized (this) {
      if (verdict != null) {
        slow.clear();
        verdict.getSlowList().forEach(n -> slow.add(new NodeId(n)));
      }
      for (NodeId node : slow) {
        if (probing.add(node)) {
          toProbe.add(node);
        }
      }
      if (!slow.isEmpty()) {
        scheduleReport();
      }
    }
    toProbe.forEach(this::probe);
  }

  /** Records the duration even if the probe fails. */
  private void probe(NodeId node) {
    long began = channels.clock().nanos();
    Runnable onDone =
        () -> {
          synchronized (this) {
            probing.remove(node);
          }
          record(
              node,
              Waited.For.WRITE,
              TimeUnit.NANOSECONDS.toMicros(channels.clock().nanos() - began));
        };
    try {
      ChunkServiceGrpc.newFutureStub(channels.to(node))
          .withDeadlineAfter(PROBE_LIMIT_MILLIS, TimeUnit.MILLISECONDS)
          .probe(ProbeRequest.getDefaultInstance())
          .addListener(onDone, MoreExecutors.directExecutor());
    } catch (RuntimeException unreachable) {
      synchronized (this) {
        probing.remove(node);
      }
    }
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
