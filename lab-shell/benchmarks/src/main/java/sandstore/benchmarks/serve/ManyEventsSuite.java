// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.serve;

import com.google.auto.service.AutoService;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sandstore.benchmarks.figures.BenchmarkSuite;
import sandstore.benchmarks.figures.MeasuredFigure;
import sandstore.benchmarks.figures.TestBed;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.serve.RunningServer;

/** Compares the time of repeated questions after 100,000 events with that on a new cluster. */
@AutoService(BenchmarkSuite.class)
public final class ManyEventsSuite extends BenchmarkSuite {
  private static final int EVENTS = 100_000;
  private static final int CALLS = 41;
  private static final Duration UNTIL_QUIET = Duration.ofSeconds(5);

  public ManyEventsSuite() {
    super("many-events", 92, Runs.ON_REQUEST);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    ListMultimap<String, Double> ratios = LinkedListMultimap.create();
    for (int round = 0; round <= bed.times(); round++) {
      bed.progress().accept(round == 0 ? "warming up" : "cluster " + round + " of " + bed.times());
      Map<String, Double> measured = bed.onRaftCluster(5, ManyEventsSuite::ratios);
      if (round > 0) {
        measured.forEach(ratios::put);
      }
    }
    return ratios.keySet().stream()
        .map(n -> new MeasuredFigure(n + ", many events : few", ratios.get(n), "x", 1.5))
        .toList();
  }

  private static Map<String, Double> ratios(Lab lab, Cluster cluster)
      throws IOException, InterruptedException {
    TestBed.run(lab, "serve metrics --port 0; put --text hello /greeting");
    Map<String, Double> few = millis(lab);
    while (cluster.events().last() < EVENTS) {
      TestBed.run(lab, "bench creates --warm-up 100ms --seconds 3s");
    }
    Map<String, Double> many = millis(lab);
    many.replaceAll((name, time) -> time / few.getOrDefault(name, Double.NaN));
    return many;
  }

  private static Map<String, Double> millis(Lab lab) throws IOException, InterruptedException {
    Thread.sleep(UNTIL_QUIET.toMillis());
    RunningServer server = RunningServer.of(lab).orElseThrow();
    Map<String, Double> medians = new LinkedHashMap<>();
    for (String line : List.of("why", "watch --once all")) {
      medians.put(
          line, ServerCostSuite.millis(line, CALLS, 0, i -> TestBed.run(lab, line)).median());
    }
    medians.put(
        "/metrics",
        ServerCostSuite.millis("", CALLS, 0, i -> ServerCostSuite.scrape(server)).median());
    return medians;
  }
}
