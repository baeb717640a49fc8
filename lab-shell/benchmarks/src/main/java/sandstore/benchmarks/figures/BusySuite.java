package sandstore.benchmarks.figures;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Starts five nodes beside eight busy processes for each processor, and counts the elections of a
 * minute.
 */
@AutoService(BenchmarkSuite.class)
public final class BusySuite extends BenchmarkSuite {
  private static final int LOOPS_PER_PROCESSOR = 8;

  public BusySuite() {
    super("busy", 80, Runs.ON_REQUEST);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    List<Double> seconds = new ArrayList<>();
    List<Double> elections = new ArrayList<>();
    List<Process> load = new ArrayList<>();
    try {
      for (int i = 0; i < LOOPS_PER_PROCESSOR * Runtime.getRuntime().availableProcessors(); i++) {
        // The loop also ends if this process is killed.
        load.add(new ProcessBuilder("sh", "-c", "while kill -0 $PPID; do :; done").start());
      }
      for (int i = 0; i < bed.times(); i++) {
        bed.progress().accept("a minute on a busy machine, " + (i + 1) + " of " + bed.times());
        long started = System.nanoTime();
        elections.add(
            bed.onRaftCluster(
                5,
                (lab, cluster) -> {
                  seconds.add(TestBed.secondsSince(started));
                  cluster.await(
                      view -> false, Duration.ofMinutes(1).minusNanos(System.nanoTime() - started));
                  return cluster.view().term() - 1.0;
                }));
      }
    } finally {
      load.forEach(Process::destroyForcibly);
    }
    double disturbed = (double) elections.stream().filter(count -> count > 0).count();
    return List.of(
        new MeasuredFigure("up raft, 5 nodes, busy machine", seconds, "s", 20),
        MeasuredFigure.of(
            "starts with a second election, of " + bed.times(), "", bed.times() / 10.0, disturbed));
  }
}
