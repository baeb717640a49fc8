package sandstore.benchmarks.figures;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import sandstore.client.Call;
import sandstore.lab.cluster.Cluster;
import sandstore.wire.NodeId;

/** Measures the time from killing the leader to the next acknowledged write. */
@AutoService(BenchmarkSuite.class)
public final class FailoverSuite extends BenchmarkSuite {
  private static final int KILLS_PER_TIME = 6;
  private static final Duration TIMEOUT = Duration.ofSeconds(60);

  public FailoverSuite() {
    super("failover", 30, Runs.BY_DEFAULT);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    return bed.onRaftCluster(
        3,
        (lab, cluster) -> {
          List<Double> samples = new ArrayList<>();
          int kills = KILLS_PER_TIME * bed.times();
          long firstTerm = cluster.view().term();
          for (int i = 0; i < kills; i++) {
            bed.progress().accept("killing the leader, " + (i + 1) + " of " + kills);
            NodeId leader = cluster.view().leader().orElseThrow().id();
            long killed = System.nanoTime();
            cluster.processes().kill(leader);
            Call call = new Call(Optional.empty(), TIMEOUT, false);
            cluster.client().makeFolder("/after-kill-" + i, false, call);
            samples.add(TestBed.secondsSince(killed));
            cluster.start(leader);
            awaitCatchUp(cluster);
            // A kill at a random point between two heartbeats.
            cluster.await(
                view -> false, Duration.ofMillis(500 + ThreadLocalRandom.current().nextInt(250)));
          }
          return List.of(
              new MeasuredFigure("kill leader -> next acknowledged write", samples, "s", 1.2),
              MeasuredFigure.of(
                  "extra terms (split votes) in " + kills + " kills",
                  "",
                  Double.NaN,
                  (double) (cluster.view().term() - firstTerm - kills)));
        });
  }

  private static void awaitCatchUp(Cluster cluster) throws InterruptedException {
    cluster.await(
        view ->
            view.leader().isPresent()
                && view.running().size() == 3
                && view.running().stream()
                    .allMatch(n -> n.lastIndex() == view.leader().get().lastIndex()),
        TIMEOUT);
  }
}
