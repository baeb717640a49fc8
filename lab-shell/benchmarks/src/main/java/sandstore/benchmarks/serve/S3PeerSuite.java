// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.serve;

import com.google.auto.service.AutoService;
import com.google.common.collect.Lists;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.benchmarks.figures.BenchmarkSuite;
import sandstore.benchmarks.figures.MeasuredFigure;
import sandstore.benchmarks.figures.SideWarmUp;
import sandstore.benchmarks.figures.TestBed;
import sandstore.benchmarks.figures.TimedSteps;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.SignedClient;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.serve.RunningServer;
import sandstore.lab.syntax.UsageException;

/**
 * Measures the S3 server beside another one, in turns. {@code
 * SANDSTORE_S3_PEER=http://KEY:SECRET@127.0.0.1:PORT} names it. It must have a bucket {@code
 * bench}.
 */
public abstract class S3PeerSuite extends BenchmarkSuite {
  private static final Pattern PEER =
      Pattern.compile("http://([\\w-]+):([\\w-]+)@(127\\.0\\.0\\.1:[0-9]+)");

  private S3PeerSuite(String name) {
    super(name, 91, Runs.ON_REQUEST);
  }

  /** Many small objects: cold on default nodes, and then warm on those of {@code up --lasting}. */
  @AutoService(BenchmarkSuite.class)
  public static final class Small extends S3PeerSuite {
    private static final String PUT = "put 1,000 x 10 KB";
    private static final String GET = "get 1,000 x 10 KB";
    private static final double MIN_WARM_UP_SECONDS = 20;

    public Small() {
      super("s3-small");
    }

    @Override
    public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
      List<MeasuredFigure> figures =
          new ArrayList<>(bed.onRaftCluster(3, serving(bed, Small::cold)));
      bed.progress().accept("starting nodes with --lasting");
      figures.addAll(bed.onLastingCluster(3, serving(bed, Small::warm)));
      return figures;
    }

    private static void cold(S3Suite.Turns turns, Cluster cluster)
        throws IOException, InterruptedException {
      turns.compare(PUT, Double.NaN, 2, Small::put);
      turns.compare(GET, Double.NaN, 4, Small::get);
    }

    private static void warm(S3Suite.Turns turns, Cluster cluster)
        throws IOException, InterruptedException {
      warmUp(turns, cluster, Small::put);
      turns.compare("warm " + PUT, 0.7, 0, Small::put);
      warmUp(turns, cluster, Small::get);
      turns.compare("warm " + GET, 1.0, 1, Small::get);
    }

    /** The peer's processes are unknown, so it gets the shortest warm-up. */
    private static void warmUp(S3Suite.Turns turns, Cluster cluster, S3Suite.Task task)
        throws IOException, InterruptedException {
      TestBed bed = turns.bed();
      for (MeasuredStore store : Lists.reverse(turns.stores())) {
        List<Long> pids = store.equals(turns.stores().get(0)) ? TestBed.pids(cluster) : List.of();
        bed.progress().accept(store.name() + ": warming up");
        String time =
            SideWarmUp.of(pids, bed.maxWarmUp())
                .run(() -> task.seconds(store), MIN_WARM_UP_SECONDS);
        bed.progress().accept(store.name() + ": warmed up for " + time);
      }
    }

    private static double put(MeasuredStore store) throws IOException, InterruptedException {
      return TimedSteps.run(1000, 8, i -> store.put("small" + i, S3Suite.SMALL));
    }

    private static double get(MeasuredStore store) throws IOException, InterruptedException {
      return TimedSteps.run(1000, 8, i -> store.get("small" + i));
    }
  }

  /**
   * Puts of new small objects on warm default nodes, beside the same files written by a bare loop.
   */
  @AutoService(BenchmarkSuite.class)
  public static final class Disk extends S3PeerSuite {
    public Disk() {
      super("s3-disk");
    }

    @Override
    public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
      return bed.onRaftCluster(3, serving(bed, Disk::compare));
    }

    private static void compare(S3Suite.Turns served, Cluster cluster)
        throws IOException, InterruptedException {
      try (BareCopies bare = new BareCopies(served.bed().settings().home())) {
        List<MeasuredStore> stores = List.of(served.stores().getFirst(), bare);
        var turns = new S3Suite.Turns(served.bed(), stores, 1, served.figures());
        AtomicInteger passes = new AtomicInteger();
        S3Suite.Task newObjects =
            store -> {
              String folder = passes.incrementAndGet() + "/";
              return TimedSteps.run(1000, 8, i -> store.put(folder + i, S3Suite.SMALL));
            };
        Small.warmUp(served, cluster, newObjects);
        turns.compare("warm " + Small.PUT, 0.5, 1, newObjects);
      }
    }
  }

  /** One large object. The upload in parts is compared with this server's single put. */
  @AutoService(BenchmarkSuite.class)
  public static final class Large extends S3PeerSuite {
    public Large() {
      super("s3-large");
    }

    @Override
    public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
      return bed.onRaftCluster(3, serving(bed, (turns, cluster) -> compare(turns)));
    }

    private static void compare(S3Suite.Turns turns) throws IOException, InterruptedException {
      List<Double> ratios = new ArrayList<>();
      turns.compare(
          "put 1 GiB",
          Double.NaN,
          0,
          s -> {
            double single = TimedSteps.run(1, 1, i -> s.put("large", S3Suite.LARGE));
            if (s.equals(turns.stores().get(0))) {
              ratios.add(single / TimedSteps.run(1, 1, i -> s.putInParts("large", S3Suite.LARGE)));
            }
            return single;
          });
      turns
          .figures()
          .add(new MeasuredFigure("put 1 GiB, rate in parts : single", ratios, "x", 0.8));
      turns.compare(
          "get 1 GiB, discarded", Double.NaN, 0, s -> TimedSteps.run(1, 1, i -> s.get("large")));
    }
  }

  private interface Tasks {
    void run(S3Suite.Turns turns, Cluster cluster) throws IOException, InterruptedException;
  }

  /** Starts the S3 server, and runs the tasks on it and on the peer. */
  private static TestBed.Body<List<MeasuredFigure>> serving(TestBed bed, Tasks tasks) {
    System.setProperty("http.maxConnections", "16"); // that the JDK's client keeps open
    Optional<MeasuredStore> peer =
        Optional.ofNullable(System.getenv("SANDSTORE_S3_PEER")).map(S3PeerSuite::peer);
    return (lab, cluster) -> {
      lab.run("mkdir /bench; serve s3 --port 0", reply -> {});
      List<MeasuredStore> stores = new ArrayList<>();
      stores.add(new MeasuredStore.OverS3("S3", RunningServer.of(lab).orElseThrow().client()));
      peer.ifPresent(stores::add);
      List<MeasuredFigure> figures = new ArrayList<>();
      tasks.run(new S3Suite.Turns(bed, stores, 1, figures), cluster);
      lab.run("down; reset", reply -> {});
      return figures;
    };
  }

  private static MeasuredStore peer(String address) {
    Matcher peer = PEER.matcher(address);
    if (!peer.matches()) {
      throw new UsageException("SANDSTORE_S3_PEER must be http://KEY:SECRET@127.0.0.1:PORT");
    }
    return new MeasuredStore.OverS3(
        "peer",
        new SignedClient(
            "http://" + peer.group(3),
            new AccessKey(peer.group(1), peer.group(2), false),
            Optional.empty()));
  }
}
