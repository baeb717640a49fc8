package sandstore.benchmarks.figures;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import sandstore.lab.event.LabEvent;
import sandstore.lab.figures.ProcessMeter;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;

/** Measures the processor time and the memory of idle nodes, and the delay of their events. */
@AutoService(BenchmarkSuite.class)
public final class IdleSuite extends BenchmarkSuite {
  private static final Duration IDLE = Duration.ofSeconds(10);

  /** After a start, nodes register. */
  private static final Duration SETTLE = Duration.ofSeconds(30);

  /**
   * The JVM compiles a method after 200 to 256 calls. For the code of a heartbeat, that takes a
   * minute or more.
   */
  private static final Duration COMPILE = Duration.ofSeconds(60);

  public IdleSuite() {
    super("idle", 20, Runs.BY_DEFAULT);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    List<MeasuredFigure> figures = new ArrayList<>(cost(bed, 3, 5));
    figures.addAll(cost(bed, 5, 8));
    figures.addAll(cost(bed, 15, 30));
    figures.addAll(watched(bed));
    return figures;
  }

  /** A prompt costs more than a script: it has a status line, and it prepares the first write. */
  private static List<MeasuredFigure> cost(TestBed bed, int nodes, double goalPercent)
      throws IOException, InterruptedException {
    long seconds = SETTLE.plus(COMPILE).plus(IDLE.multipliedBy(2L * bed.times())).toSeconds();
    bed.progress().accept("leaving " + nodes + " nodes idle for " + seconds + " s");
    bed.deleteCluster();
    try (PromptProcess prompt = PromptProcess.start(bed.settings().home()).orElse(null)) {
      if (prompt != null) {
        prompt.up(nodes);
        return cost(bed, nodes, goalPercent, prompt.pids());
      }
    }
    bed.progress().accept("no prompt could be started, so these figures leave out its cost");
    return bed.onRaftCluster(
        nodes, (lab, cluster) -> cost(bed, nodes, goalPercent, TestBed.pids(cluster)));
  }

  private static List<MeasuredFigure> cost(
      TestBed bed, int nodes, double goalPercent, List<Long> pids)
      throws IOException, InterruptedException {
    Thread.sleep(SETTLE.toMillis());
    List<Double> early = percent(bed, pids);
    Thread.sleep(COMPILE.toMillis());
    List<Double> later = percent(bed, pids);
    String name = nodes + " idle nodes and the lab: ";
    return List.of(
        new MeasuredFigure(name + "of one core", early, "%", goalPercent),
        new MeasuredFigure(name + "a minute later", later, "%", goalPercent),
        MeasuredFigure.of(
            name + "memory (PSS)", "MiB", Double.NaN, ProcessMeter.proportionalMiB(pids)));
  }

  private static List<Double> percent(TestBed bed, List<Long> pids) throws InterruptedException {
    List<Double> percent = new ArrayList<>();
    for (int i = 0; i < bed.times(); i++) {
      double before = ProcessMeter.cpuSeconds(pids);
      Thread.sleep(IDLE.toMillis());
      percent.add(100 * (ProcessMeter.cpuSeconds(pids) - before) / IDLE.toSeconds());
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
