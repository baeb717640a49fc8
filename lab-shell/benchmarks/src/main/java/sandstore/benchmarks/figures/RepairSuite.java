package sandstore.benchmarks.figures;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.LabEvent;
import sandstore.lab.figures.RandomBytes;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.wire.NodeId;

/** Kills a node that has 1 GiB, and measures the time until every chunk has three replicas. */
@AutoService(BenchmarkSuite.class)
public final class RepairSuite extends BenchmarkSuite {
  private static final int NODES = 5;
  private static final long FILE_BYTES = 128L << 20;
  private static final long BYTES_ON_NODE = 1L << 30;
  private static final Duration TIMEOUT = Duration.ofMinutes(3);
  private static final double GOAL_SECONDS = 15;
  private static final double MEBI = 1 << 20;

  private final AtomicLong killedNanos = new AtomicLong();
  private final AtomicLong begunNanos = new AtomicLong();
  private final AtomicLong repairedNanos = new AtomicLong();
  private final AtomicLong bytes = new AtomicLong();

  public RepairSuite() {
    super("repair", 50, Runs.BY_DEFAULT);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    return bed.onRaftCluster(NODES, (lab, cluster) -> loseNode(lab, cluster, bed.progress()));
  }

  private List<MeasuredFigure> loseNode(Lab lab, Cluster cluster, Consumer<String> progress)
      throws IOException, InterruptedException {
    NodeId leader = cluster.view().leader().orElseThrow().id();
    var nodes = cluster.view().nodes().keySet();
    NodeId victim = nodes.stream().filter(n -> !n.equals(leader)).findFirst().orElseThrow();
    fill(cluster, victim, progress);
    double before = TestBed.cpuSeconds(cluster);
    progress.accept("killing " + victim + ", and waiting until all chunks have 3 copies");
    TestBed.withListener(
        lab,
        (event, view) -> onEvent(event),
        () -> {
          killedNanos.set(System.nanoTime());
          cluster.processes().kill(victim);
          return cluster.await(view -> repairedNanos.get() != 0, TIMEOUT);
        });
    return figures(TestBed.cpuSeconds(cluster) - before);
  }

  private static void fill(Cluster cluster, NodeId victim, Consumer<String> progress)
      throws IOException, InterruptedException {
    Call call = new Call(Optional.empty(), TIMEOUT, false);
    for (int i = 0; bytesOn(cluster, victim) < BYTES_ON_NODE; i++) {
      long mebibytes = bytesOn(cluster, victim) >> 20;
      progress.accept("storing until " + victim + " has 1 GiB: " + mebibytes + " MiB");
      RandomBytes randomBytes = new RandomBytes(FILE_BYTES);
      cluster.client().put(randomBytes, FILE_BYTES, "/file" + i, null, call, Progress.NONE);
    }
    cluster.await(view -> view.underReplicated().orElse(1) == 0, TIMEOUT);
  }

  private static long bytesOn(Cluster cluster, NodeId node) {
    return cluster.view().node(node).map(NodeView::chunkBytes).orElse(0L);
  }

  private void onEvent(LabEvent received) {
    Event event = received.event();
    if (killedNanos.get() == 0 || repairedNanos.get() != 0) {
      return;
    }
    if (event.hasRepairQueued()) {
      begunNanos.compareAndSet(0, received.receivedNanos());
    } else if (event.hasRepairDone()) {
      bytes.addAndGet(event.getRepairDone().getBytes());
    } else if (event.hasReplicationCounted()
        && begunNanos.get() != 0
        && event.getReplicationCounted().getUnderReplicated() == 0) {
      repairedNanos.set(received.receivedNanos());
    }
  }

  private List<MeasuredFigure> figures(double cpuSeconds) {
    double begun =
        begunNanos.get() == 0 ? Double.NaN : (begunNanos.get() - killedNanos.get()) / 1e9;
    double took =
        repairedNanos.get() == 0 ? Double.NaN : (repairedNanos.get() - begunNanos.get()) / 1e9;
    return List.of(
        MeasuredFigure.of("node killed -> repair begins (grace 10 s)", "s", Double.NaN, begun),
        MeasuredFigure.of("1 GiB lost -> all chunks have 3 copies", "s", GOAL_SECONDS, took),
        MeasuredFigure.of("copied", "MiB", Double.NaN, bytes.get() / MEBI),
        MeasuredFigure.of(
            "copied a second, of 128 allowed", "MiB/s", Double.NaN, bytes.get() / MEBI / took),
        MeasuredFigure.of(
            "processor time, kill to whole, all processes", "s", Double.NaN, cpuSeconds));
  }
}
