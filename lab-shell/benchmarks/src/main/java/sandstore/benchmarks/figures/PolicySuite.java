// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.figures;

import com.google.auto.service.AutoService;
import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import com.google.common.io.ByteSource;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.StoreClient;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.figures.RandomBytes;
import sandstore.lab.figures.SampleKind;
import sandstore.proto.Policy;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.StoragePolicy;

/** Codes, compression and copies beside three plain copies, in turns on the same five nodes. */
@AutoService(BenchmarkSuite.class)
public final class PolicySuite extends BenchmarkSuite {
  private static final Call CALL = new Call(Optional.empty(), Duration.ofSeconds(120), false);
  private static final long BYTES = 256L << 20;
  private static final int WARM_UP_ROUNDS = 3;
  private static final int SMALL_CALLS = 200;

  /** So many gets take about as long as one put. */
  private static final int GETS = 4;

  private static final Policy PLAIN = Policy.getDefaultInstance();
  private static final Policy CODED = Policy.newBuilder().setData(3).setParity(2).build();
  private static final Policy COMPRESSED = Policy.newBuilder().setCompress(true).build();

  public PolicySuite() {
    super("policy", 45, Runs.ON_REQUEST);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    return bed.onRaftCluster(
        5,
        (lab, cluster) -> {
          cluster.format().require(StoragePolicy.FORMAT);
          Run run = new Run(cluster);
          for (int round = -WARM_UP_ROUNDS; round < bed.times(); round++) {
            bed.progress()
                .accept(
                    round < 0 ? "warming up" : "policies, " + (round + 1) + " of " + bed.times());
            if (round == 0) {
              run.samples.clear();
            }
            run.codes(round % 2 == 0);
            run.compression(round % 2 == 0);
          }
          bed.progress().accept("copying 1 GiB");
          run.copies(bed.times());
          bed.progress().accept("reading with two dead nodes");
          run.degradedReads(lab, bed.times());
          return run.samples.asMap().entrySet().stream()
              .map(e ->
                  new MeasuredFigure(
                      e.getKey().getKey(), List.copyOf(e.getValue()), "x", e.getKey().getValue()))
              .toList();
        });
  }

  /** Wall-clock seconds, and processor seconds of all processes. */
  private record Cost(double seconds, double processor) {}

  private static final class Run {
    private final Cluster cluster;
    private final StoreClient client;
    private final byte[] text;

    /** By name and goal. */
    private final ListMultimap<Map.Entry<String, Double>, Double> samples =
        LinkedListMultimap.create();

    Run(Cluster cluster) throws IOException, InterruptedException {
      ByteArrayOutputStream lines = new ByteArrayOutputStream();
      SampleKind.TEXT.write(4 << 20, lines, done -> {});
      text = lines.toByteArray();
      this.cluster = cluster;
      this.client = cluster.client();
    }

    void codes(boolean plainFirst) throws IOException, InterruptedException {
      List<Cost> costs =
          both(
              plainFirst,
              () -> put("/copies", new RandomBytes(BYTES), BYTES, PLAIN),
              () -> put("/coded", new RandomBytes(BYTES), BYTES, CODED));
      Cost copies = costs.get(0);
      Cost coded = costs.get(1);
      add("put, rate of 3+2 : 3 copies", 1.2, copies.seconds / coded.seconds);
      add("put, processor time of 3+2 : 3 copies", 0.95, coded.processor / copies.processor);
      add("disk, 3+2 : 3 copies", 0.56, stored("/coded") / stored("/copies"));
      double plainSeconds = 0;
      double codedSeconds = 0;
      for (int i = 0; i < GETS; i++) {
        plainSeconds += get("/copies");
        codedSeconds += get("/coded");
      }
      add("get, rate of 3+2 : 3 copies", 0.8, plainSeconds / codedSeconds);
      removeAll("/copies", "/coded");
    }

    void compression(boolean plainFirst) throws IOException, InterruptedException {
      ByteSource file =
          ByteSource.concat(
              Collections.nCopies((int) (BYTES / text.length), ByteSource.wrap(text)));
      List<Cost> costs =
          both(
              plainFirst,
              () -> put("/copies", file.openStream(), BYTES, PLAIN),
              () -> put("/compressed", file.openStream(), BYTES, COMPRESSED));
      Cost plain = costs.get(0);
      Cost compressed = costs.get(1);
      add("text, processor time, compressed : plain", 0.9, compressed.processor / plain.processor);
      add("text, disk, compressed : plain", 0.4, stored("/compressed") / stored("/copies"));
      removeAll("/copies", "/compressed");
    }

    /** Returns the cost of the plain put, then of the other. The rounds alternate their order. */
    private static List<Cost> both(
        boolean plainFirst, TestBed.Action<Cost> plain, TestBed.Action<Cost> other)
        throws IOException, InterruptedException {
      return plainFirst
          ? List.of(plain.run(), other.run())
          : Lists.reverse(List.of(other.run(), plain.run()));
    }

    /** Waits until the nodes have moved the chunks to the trash, so that no put pays for that. */
    private void removeAll(String... paths) throws InterruptedException {
      for (String path : paths) {
        client.remove(path, false, CALL);
      }
      cluster.await(
          view -> view.running().stream().allMatch(node -> node.chunks() == 0), CALL.timeout());
    }

    void copies(int times) throws IOException, InterruptedException {
      var unused = put("/large", new RandomBytes(1 << 30), 1 << 30, CODED);
      for (int round = -1; round < times; round++) {
        double copying = 0;
        double making = 0;
        for (int i = 0; i < SMALL_CALLS; i++) {
          String name = "-" + round + "-" + i;
          copying +=
              cost(() -> client.versions().copy("/large", "/copy" + name, null, CALL)).seconds;
          making += cost(() -> client.makeFolder("/folder" + name, false, CALL)).seconds;
        }
        if (round >= 0) {
          add("time of cp of 1 GiB : mkdir", Double.NaN, copying / making);
        }
      }
    }

    void degradedReads(Lab lab, int times) throws IOException, InterruptedException {
      var unused = put("/coded", new RandomBytes(BYTES), BYTES, CODED);
      List<Double> healthy = new ArrayList<>();
      for (int i = 0; i < times; i++) {
        healthy.add(get("/coded"));
      }
      NodeId leader = cluster.view().leader().orElseThrow().id();
      var victims =
          cluster.nodes().stream().filter(node -> !node.equals(leader)).limit(2).map(NodeId::name);
      if (lab.run("kill " + victims.collect(Collectors.joining(",")), reply -> {}).status() != 0) {
        throw new IOException("two nodes could not be killed");
      }
      for (int i = -WARM_UP_ROUNDS; i < times; i++) {
        double degraded = get("/coded");
        if (i >= 0) {
          add("get of 3+2, rate with 2 dead nodes : healthy", 0.5, healthy.get(i) / degraded);
        }
      }
    }

    private void add(String name, double goal, double ratio) {
      samples.put(Map.entry(name, goal), ratio);
    }

    private Cost put(String path, InputStream from, long length, Policy policy)
        throws IOException, InterruptedException {
      return cost(() -> client.put(from, length, path, null, policy, CALL, Progress.NONE));
    }

    /** Returns seconds. */
    private double get(String path) throws IOException, InterruptedException {
      return cost(() ->
              client.get(
                  path, OutputStream.nullOutputStream(), Optional.empty(), CALL, Progress.NONE))
          .seconds;
    }

    private double stored(String path) throws InterruptedException {
      return client.policies().usage(path, CALL).getStoredBytes();
    }

    private Cost cost(TestBed.Action<?> action) throws IOException, InterruptedException {
      double before = TestBed.cpuSeconds(cluster);
      long started = System.nanoTime();
      var unused = action.run();
      double seconds = TestBed.secondsSince(started);
      return new Cost(seconds, TestBed.cpuSeconds(cluster) - before);
    }
  }
}
