package sandstore.lab.figures;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;

/** Measures the processor time and the memory of idle nodes, and the delay of their events. */
@AutoService(BenchmarkSuite.class)
public final class IdleSuite implements BenchmarkSuite {
  private static final Duration IDLE = Duration.ofSeconds(10);

  /** After a start, nodes register. */
  private static final Duration SETTLE = Duration.ofSeconds(30);

  /**
   * The JVM compiles a method after 200 to 256 calls. For the code of a heartbeat, that takes a
   * minute or more.
   */
  private static final Duration COMPILE = Duration.ofSeconds(60);

  @Override
  public String name() {
    return "idle";
  }

  @Override
  public int order() {
    return 20;
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    List<MeasuredFigure> figures = new ArrayList<>(cost(bed, 3, 5));
    figures.addAll(cost(bed, 5, 8));
    figures.addAll(cost(bed, 15, 30));
    figures.addAll(watched(bed));
    return figures;
  }

  private static List<MeasuredFigure> cost(TestBed bed, int nodes, double goalPercent)
      throws IOException, InterruptedException {
    return bed.onRaftCluster(
        nodes,
        (lab, cluster) -> {
          long seconds = SETTLE.plus(COMPILE).plus(IDLE.multipliedBy(2L * bed.times())).toSeconds();
          bed.progress().accept("leaving " + nodes + " nodes idle for " + seconds + " s");
          cluster.await(view -> false, SETTLE);
          List<Double> early = percent(bed, cluster);
          cluster.await(view -> false, COMPILE);
          List<Double> later = percent(bed, cluster);
          double memory = 0;
          for (long pid : TestBed.pids(cluster)) {
            memory += ProcessMeter.proportionalMiB(pid);
          }
          String name = nodes + " idle nodes and the lab: ";
          return List.of(
              new MeasuredFigure(name + "of one core", early, "%", goalPercent),
              new MeasuredFigure(name + "a minute later", later, "%", goalPercent),
              MeasuredFigure.of(name + "memory (PSS)", "MiB", Double.NaN, memory));
        });
  }

  private static List<Double> percent(TestBed bed, Cluster cluster) throws InterruptedException {
    List<Double> percent = new ArrayList<>();
    for (int i = 0; i < bed.times(); i++) {
      double before = TestBed.cpuSeconds(cluster);
      cluster.await(view -> false, IDLE);
      percent.add(100 * (TestBed.cpuSeconds(cluster) - before) / IDLE.toSeconds());
    }
    return percent;
  }

  private static List<MeasuredFigure> watched(TestBed bed)
      throws IOException, InterruptedException {
    return bed.onRaftCluster(
        3,
        (lab, cluster) -> {
          bed.progress().accept("watching 3 idle nodes for " + IDLE.toSeconds() + " s");
          ConcurrentLinkedQueue<Double> delays = new ConcurrentLinkedQueue<>();
          long from = lab.lifecycle().requireCluster().events().last();
          TestBed.withListener(
              lab,
              (event, view) -> recordDelay(event, from, delays),
              () -> cluster.await(v -> false, IDLE));
          List<Double> memory = new ArrayList<>();
          for (NodeView node : cluster.view().nodes().values()) {
            memory.add(ProcessMeter.residentMiB(node.pid()));
          }
          return List.of(
              new MeasuredFigure("memory of an idle node", memory, "MiB", 130),
              new MeasuredFigure(
                  "event on a node -> in the view, idle", List.copyOf(delays), "ms", 50));
        });
  }

  /** All processes on one machine share the monotonic clock. */
  private static void recordDelay(LabEvent event, long from, ConcurrentLinkedQueue<Double> delays) {
    boolean ofNode = new NodeId(event.event().getNode()).isNode();
    if (event.order() > from && ofNode && !event.event().hasNodeState()) {
      delays.add((event.receivedNanos() - event.event().getNanos()) / 1e6);
    }
  }
}
