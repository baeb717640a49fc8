package sandstore.benchmarks.serve;

import com.google.auto.service.AutoService;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import sandstore.benchmarks.figures.BenchmarkSuite;
import sandstore.benchmarks.figures.MeasuredFigure;
import sandstore.benchmarks.figures.TestBed;
import sandstore.benchmarks.figures.TimedSteps;
import sandstore.client.StoreClient;
import sandstore.lab.serve.RunningServer;

/** Measures the S3 server beside the store's own client, in turns. */
@AutoService(BenchmarkSuite.class)
public final class S3Suite extends BenchmarkSuite {
  static final long LARGE = 1L << 30;
  static final int SMALL = 10_000;

  interface Task {
    double seconds(MeasuredStore store) throws IOException, InterruptedException;
  }

  public S3Suite() {
    super("s3", 90, Runs.ON_REQUEST);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    System.setProperty("http.maxConnections", "16"); // that the JDK's client keeps open
    return bed.onRaftCluster(
        3,
        (lab, cluster) -> {
          lab.run("mkdir /bench; serve s3 --port 0", reply -> {});
          StoreClient client = cluster.s3().client();
          List<MeasuredStore> stores = new ArrayList<>();
          stores.add(new MeasuredStore.OverS3("S3", RunningServer.of(lab).orElseThrow().client()));
          stores.add(new MeasuredStore.Direct(client));

          List<MeasuredFigure> figures = new ArrayList<>();
          try (BareServer bare = new BareServer(client)) {
            List<MeasuredStore> readers = new ArrayList<>(stores);
            readers.add(bare);
            measure(
                new Turns(bed, stores, 1, figures),
                new Turns(bed, readers, 2, figures),
                lab.home());
          }
          lab.run("down; reset", reply -> {});
          return figures;
        });
  }

  private static void measure(Turns puts, Turns gets, Path folder)
      throws IOException, InterruptedException {
    puts.compare(
        "put 1,000 x 10 KB", 0.8, 2, s -> TimedSteps.run(1000, 8, i -> s.put("small" + i, SMALL)));
    gets.compare(
        "get 1,000 x 10 KB", 0.8, 20, s -> TimedSteps.run(1000, 8, i -> s.get("small" + i)));
    gets.smallGets();
    puts.compare("put 1 GiB", 0.6, 0, s -> TimedSteps.run(1, 1, i -> s.put("large", LARGE)));
    gets.compare("get 1 GiB into a file", 0.8, 1, s -> download(s, folder.resolve("copy")));
    gets.compare("get 1 GiB, discarded", 0.8, 1, s -> TimedSteps.run(1, 1, i -> s.get("large")));
  }

  private static double download(MeasuredStore store, Path file)
      throws IOException, InterruptedException {
    try (OutputStream out = Files.newOutputStream(file)) {
      return TimedSteps.run(1, 1, i -> store.get("large", out));
    } finally {
      Files.deleteIfExists(file);
    }
  }

  /**
   * @param stores first the S3 server; a goal is about the second
   * @param passes how often a round runs each store; two passes run in opposite orders
   */
  record Turns(TestBed bed, List<MeasuredStore> stores, int passes, List<MeasuredFigure> figures) {

    void smallGets() throws IOException, InterruptedException {
      ListMultimap<String, Double> millis = LinkedListMultimap.create();
      for (int round = 0; round < 10 * stores.size(); round++) {
        MeasuredStore store = stores.get(round % stores.size());
        millis.putAll(
            store.name(),
            ServerCostSuite.millis("", 100, 0, n -> store.get("small" + n)).samples());
      }
      millis
          .keySet()
          .forEach(name ->
              figures.add(new MeasuredFigure("one small get, " + name, millis.get(name), "ms")));
    }

    /**
     * @param discarded rounds that let the JVMs compile
     */
    void compare(String name, double goal, int discarded, Task task)
        throws IOException, InterruptedException {
      List<double[]> rounds = new ArrayList<>();
      for (int round = 0; round < discarded + bed.times(); round++) {
        bed.progress().accept(name + ", " + (round + 1) + " of " + (discarded + bed.times()));
        double[] seconds = new double[stores.size()];
        for (int pass = 0; pass < passes; pass++) {
          for (int i = 0; i < seconds.length; i++) {
            int side = (round + (pass == 0 ? i : seconds.length - 1 - i)) % seconds.length;
            seconds[side] += task.seconds(stores.get(side)) / passes;
          }
        }
        rounds.add(seconds);
      }
      rounds.subList(0, discarded).clear();
      figures.add(new MeasuredFigure(name + ", S3", rounds.stream().map(s -> s[0]).toList(), "s"));
      for (int i = 1; i < stores.size(); i++) {
        addRatio(name, rounds, 0, i, i == 1 ? goal : Double.NaN);
        if (stores.get(i) instanceof BareServer) {
          addRatio(name, rounds, i, 1, Double.NaN);
        }
      }
    }

    private void addRatio(String task, List<double[]> rounds, int side, int other, double goal) {
      String name = task + ", rate " + stores.get(side).name() + " : " + stores.get(other).name();
      figures.add(
          new MeasuredFigure(
              name, rounds.stream().map(s -> s[other] / s[side]).toList(), "x", goal));
    }
  }
}
