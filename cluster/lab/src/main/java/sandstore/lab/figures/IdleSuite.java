package sandstore.lab.figures;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;

/** Measures the memory of idle nodes, and the delay of their events. */
@AutoService(BenchmarkSuite.class)
public final class IdleSuite implements BenchmarkSuite {
  private static final Duration IDLE = Duration.ofSeconds(10);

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
