package sandstore.benchmarks.figures;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.wire.settings.TopologyKind;

/** Measures the start of the prompt and of clusters. */
@AutoService(BenchmarkSuite.class)
public final class StartSuite implements BenchmarkSuite {
  private static final long TIMEOUT_SECONDS = 60;

  @Override
  public String name() {
    return "start";
  }

  @Override
  public int order() {
    return 10;
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    List<MeasuredFigure> figures = new ArrayList<>();
    figures.add(prompt(bed));
    figures.addAll(up(bed, 3, 1.3));
    figures.addAll(up(bed, 5, 1.7));
    figures.addAll(up(bed, 15, 12));
    return figures;
  }

  /** The time from the start of the launcher until the prompt accepts input. */
  private static MeasuredFigure prompt(TestBed bed) throws IOException, InterruptedException {
    List<Double> samples = new ArrayList<>();
    for (int i = 0; i < bed.times(); i++) {
      bed.progress().accept("starting the prompt, " + (i + 1) + " of " + bed.times());
      long started = System.nanoTime();
      try (PromptProcess prompt = PromptProcess.start(bed.settings().home()).orElse(null)) {
        if (prompt != null) {
          samples.add(TestBed.secondsSince(started));
        }
      }
    }
    return new MeasuredFigure("lab: prompt usable", samples, "s", 0.66);
  }

  /**
   * Measures {@code up} twice: until the view shows the first applied entry, and until all nodes
   * run and the command returns.
   *
   * @param goalSeconds the goal for both times
   */
  private static List<MeasuredFigure> up(TestBed bed, int nodes, double goalSeconds)
      throws IOException, InterruptedException {
    List<Double> applied = new ArrayList<>();
    List<Double> all = new ArrayList<>();
    for (int i = 0; i < bed.times(); i++) {
      bed.progress().accept("starting " + nodes + " nodes, " + (i + 1) + " of " + bed.times());
      try (Lab lab = new LocalLab(bed.settings())) {
        lab.lifecycle().reset();
        BlockingQueue<Long> firstApplied = new ArrayBlockingQueue<>(1);
        long started = System.nanoTime();
        Long appliedNanos =
            TestBed.withListener(
                lab,
                (event, view) -> {
                  if (event.event().hasApplied()) {
                    var unused = firstApplied.offer(System.nanoTime());
                  }
                },
                () -> {
                  lab.lifecycle()
                      .up(
                          ClusterSpec.withDefaults(TopologyKind.RAFT, nodes),
                          (done, total, what) -> {});
                  all.add(TestBed.secondsSince(started));
                  // The command can return before the event arrives.
                  return firstApplied.poll(TIMEOUT_SECONDS, TimeUnit.SECONDS);
                });
        if (appliedNanos == null) {
          throw new IOException("no node applied an entry within " + TIMEOUT_SECONDS + " s");
        }
        applied.add((appliedNanos - started) / 1e9);
      }
    }
    return List.of(
        new MeasuredFigure("up raft, " + nodes + " nodes: first entry", applied, "s", goalSeconds),
        new MeasuredFigure("up raft, " + nodes + " nodes: all there", all, "s", goalSeconds));
  }
}
