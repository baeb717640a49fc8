package sandstore.lab.serve;

import com.google.auto.service.AutoService;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.gateway.auth.AccessKey;
import sandstore.lab.figures.BenchmarkSuite;
import sandstore.lab.figures.MeasuredFigure;
import sandstore.lab.figures.TestBed;
import sandstore.lab.syntax.UsageException;

/**
 * Measures the S3 server beside the store's own client, in turns. {@code
 * SANDSTORE_S3_PEER=http://KEY:SECRET@127.0.0.1:PORT} adds another server, which must have a bucket
 * {@code bench}.
 */
@AutoService(BenchmarkSuite.class)
public final class S3Suite implements BenchmarkSuite {
  private static final long LARGE = 1L << 30;
  private static final int SMALL = 10_000;

  private interface Task {
    double seconds(MeasuredStore store) throws IOException, InterruptedException;
  }

  @Override
  public String name() {
    return "s3";
  }

  @Override
  public int order() {
    return 90;
  }

  @Override
  public boolean runsByDefault() {
    return false;
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    System.setProperty("http.maxConnections", "16"); // that the JDK's client keeps open
    return bed.onRaftCluster(
        3,
        (lab, cluster) -> {
          lab.run("mkdir /bench; serve s3 --port 0", reply -> {});
          List<MeasuredStore> stores = new ArrayList<>();
          stores.add(
              new MeasuredStore.OverS3(SignedClient.of(RunningServer.of(lab).orElseThrow())));
          stores.add(new MeasuredStore.Direct(cluster.s3().client()));
          peer().ifPresent(stores::add);
          Turns turns = new Turns(bed, stores, new ArrayList<>());
          turns.compare(
              "put 1,000 x 10 KB",
              0.8,
              3,
              s -> MeasuredStore.time(1000, 8, i -> s.put("small" + i, SMALL)));
          turns.compare(
              "get 1,000 x 10 KB",
              0.8,
              25,
              s -> MeasuredStore.time(1000, 8, i -> s.get("small" + i)));
          turns.smallGets();
          turns.compare(
              "put 1 GiB", 0.6, 0, s -> MeasuredStore.time(1, 1, i -> s.put("large", LARGE)));
          Path copy = lab.home().resolve("copy");
          turns.compare("get 1 GiB into a file", 0.8, 1, s -> download(s, copy));
          turns.compare(
              "get 1 GiB, discarded", 0.8, 2, s -> MeasuredStore.time(1, 1, i -> s.get("large")));
          turns.compare(
              "put 1 GiB in parts",
              0.35,
              0,
              s -> MeasuredStore.time(1, 1, i -> s.putInParts("large", LARGE)));
          lab.run("down; reset", reply -> {});
          return turns.figures;
        });
  }

  private static double download(MeasuredStore store, Path file)
      throws IOException, InterruptedException {
    try (OutputStream out = Files.newOutputStream(file)) {
      return MeasuredStore.time(1, 1, i -> store.get("large", out));
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private static Optional<MeasuredStore> peer() {
    return Optional.ofNullable(System.getenv("SANDSTORE_S3_PEER"))
        .map(
            text -> {
              Matcher peer =
                  Pattern.compile("http://(\\w+):(\\w+)@(127\\.0\\.0\\.1:[0-9]+)").matcher(text);
              if (!peer.matches()) {
                throw new UsageException(
                    "SANDSTORE_S3_PEER must be http://KEY:SECRET@127.0.0.1:PORT");
              }
              return new MeasuredStore.OverS3(
                  new SignedClient(
                      "http://" + peer.group(3),
                      new AccessKey(peer.group(1), peer.group(2), false),
                      Optional.empty()));
            });
  }

  private record Turns(TestBed bed, List<MeasuredStore> stores, List<MeasuredFigure> figures) {
    static final List<String> NAMES = List.of("S3", "own client", "peer");

    void smallGets() throws IOException, InterruptedException {
      ListMultimap<String, Double> millis = LinkedListMultimap.create();
      for (int round = 0; round < 10 * stores.size(); round++) {
        MeasuredStore store = stores.get(round % stores.size());
        millis.putAll(
            NAMES.get(round % stores.size()),
            ServerCostSuite.millis("", 100, 0, n -> store.get("small" + n)).samples());
      }
      millis
          .keySet()
          .forEach(
              name ->
                  figures.add(
                      new MeasuredFigure(
                          "one small get, " + name, millis.get(name), "ms", Double.NaN)));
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
        for (int i = 0; i < seconds.length; i++) {
          int side = (round + i) % seconds.length;
          seconds[side] = task.seconds(stores.get(side));
        }
        rounds.add(seconds);
      }
      rounds.subList(0, discarded).clear();
      figures.add(
          new MeasuredFigure(
              name + ", S3", rounds.stream().map(s -> s[0]).toList(), "s", Double.NaN));
      for (int i = 1; i < stores.size(); i++) {
        int other = i;
        figures.add(
            new MeasuredFigure(
                name + ", rate S3 : " + NAMES.get(i),
                rounds.stream().map(s -> s[other] / s[0]).toList(),
                "x",
                i == 1 ? goal : Double.NaN));
      }
    }
  }
}
