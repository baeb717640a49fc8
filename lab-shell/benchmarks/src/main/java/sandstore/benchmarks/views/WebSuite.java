// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.views;

import com.google.auto.service.AutoService;
import com.google.common.io.ByteStreams;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import sandstore.benchmarks.figures.BenchmarkSuite;
import sandstore.benchmarks.figures.MeasuredFigure;
import sandstore.benchmarks.figures.TestBed;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.wire.transport.DaemonThreads;

/**
 * Measures what viewers of the page cost the lab and five nodes. The viewers are threads that read
 * the stream; their time counts, too.
 */
@AutoService(BenchmarkSuite.class)
public final class WebSuite extends BenchmarkSuite {
  private static final int NODES = 5;
  private static final int CLASS = 30;
  private static final Duration PERIOD = Duration.ofSeconds(6);

  /** After this time without a viewer, nodes defer their events. */
  private static final Duration UNTIL_DEFERRED = Duration.ofSeconds(7);

  private static final Duration UNTIL_STEADY = Duration.ofSeconds(2);
  private static final String PUTS =
      "bench puts --size 8MiB --threads 2 --warm-up 300ms --seconds 2s";

  /** The rate of puts varies more than the page costs, so it needs many short rounds. */
  private static final int PUT_ROUNDS = 5;

  public WebSuite() {
    super("web", 61, Runs.ON_REQUEST);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    return bed.onRaftCluster(
        NODES,
        (lab, cluster) -> {
          List<Double> one = new ArrayList<>();
          List<Double> thirty = new ArrayList<>();
          List<Double> puts = new ArrayList<>();
          TestBed.Action<Double> idle = () -> idlePercent(cluster, UNTIL_STEADY);
          // Or the compiler's first work would count as the cost without the page.
          watched(lab, CLASS, () -> idlePercent(cluster, PERIOD));
          for (int i = 1; i <= bed.times(); i++) {
            bed.progress().accept("idle nodes, " + i + " of " + bed.times());
            double alone = idlePercent(cluster, UNTIL_DEFERRED);
            one.add(watched(lab, 1, idle) - alone);
            thirty.add(watched(lab, CLASS, idle) - alone);
          }
          TestBed.Action<Double> rate = () -> TestBed.rate(lab, PUTS);
          watched(lab, CLASS, rate); // warms up
          double before = rate.run();
          int rounds = PUT_ROUNDS * bed.times();
          for (int i = 1; i <= rounds; i++) {
            bed.progress().accept("puts, " + i + " of " + rounds);
            double with = watched(lab, CLASS, rate);
            double after = rate.run();
            puts.add(2 * with / (before + after));
            before = after;
          }
          return List.of(
              new MeasuredFigure("one viewer: more of one core", one, "%", 10),
              new MeasuredFigure("30 viewers: more of one core", thirty, "%", 15),
              new MeasuredFigure("puts with 30 viewers : without the page", puts, "", 0.95));
        });
  }

  private static double idlePercent(Cluster cluster, Duration delay) throws InterruptedException {
    Thread.sleep(delay.toMillis());
    double before = TestBed.cpuSeconds(cluster);
    Thread.sleep(PERIOD.toMillis());
    return 100 * (TestBed.cpuSeconds(cluster) - before) / PERIOD.toSeconds();
  }

  private static double watched(Lab lab, int viewers, TestBed.Action<Double> measurement)
      throws IOException, InterruptedException {
    URI page =
        URI.create(
            TestBed.run(lab, "serve web").text().stream()
                .filter(line -> line.startsWith("http"))
                .findFirst()
                .orElseThrow());
    ExecutorService readers = Executors.newFixedThreadPool(viewers, new DaemonThreads("viewer"));
    try {
      for (int i = 0; i < viewers; i++) {
        var connection =
            page.resolve("/web/frames").toURL().openConnection(java.net.Proxy.NO_PROXY);
        connection.setRequestProperty(
            "authorization", page.getFragment().replace("key=", "Bearer "));
        InputStream frames = connection.getInputStream();
        var unused =
            readers.submit(() -> {
              try (frames) {
                return ByteStreams.exhaust(frames);
              }
            });
      }
      return measurement.run();
    } finally {
      readers.shutdown();
      TestBed.run(lab, "serve stop");
    }
  }
}
