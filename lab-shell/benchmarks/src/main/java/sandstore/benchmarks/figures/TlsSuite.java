// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.figures;

import com.google.auto.service.AutoService;
import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.StoreClient;
import sandstore.lab.Lab;
import sandstore.lab.figures.RandomBytes;

/** Stores and fetches 256 MiB on three nodes with and without TLS, in turns. */
@AutoService(BenchmarkSuite.class)
public final class TlsSuite extends BenchmarkSuite {
  private static final Call CALL = new Call(Optional.empty(), Duration.ofMinutes(5), false);
  private static final long BYTES = 256L << 20;

  private record Seconds(double put, double get) {}

  public TlsSuite() {
    super("tls", 45, Runs.ON_REQUEST);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    List<Double> put = new ArrayList<>();
    List<Double> get = new ArrayList<>();
    Path folder = Files.createTempDirectory("sandstore-tls");
    String keys = "'" + folder.resolve("keys") + "'";
    try (Lab lab = bed.emptyLab()) {
      lab.runOrThrow("certs " + keys);
      for (int i = 0; i < bed.times(); i++) {
        bed.progress().accept("with and without TLS, " + (i + 1) + " of " + bed.times());
        Seconds plain = transfer(lab, "up raft");
        Seconds tls = transfer(lab, "up raft --tls " + keys);
        put.add(plain.put() / tls.put());
        get.add(plain.get() / tls.get());
      }
    } finally {
      MoreFiles.deleteRecursively(folder, RecursiveDeleteOption.ALLOW_INSECURE);
    }
    return List.of(
        new MeasuredFigure("put 256 MiB, rate TLS : plain", put, "x", 0.5),
        new MeasuredFigure("get 256 MiB, rate TLS : plain", get, "x", 0.5));
  }

  /** The first of two transfers lets the JVMs compile. */
  private static Seconds transfer(Lab lab, String up) throws IOException, InterruptedException {
    lab.lifecycle().reset();
    lab.runOrThrow(up);
    StoreClient client = lab.cluster().orElseThrow().client();
    var unused = transfer(client, "/first");
    Seconds seconds = transfer(client, "/second");
    lab.runOrThrow("down; reset");
    return seconds;
  }

  private static Seconds transfer(StoreClient client, String path) throws InterruptedException {
    long started = System.nanoTime();
    client.put(new RandomBytes(BYTES), BYTES, path, null, CALL, Progress.NONE);
    double put = TestBed.secondsSince(started);
    started = System.nanoTime();
    client.get(path, OutputStream.nullOutputStream(), Optional.empty(), CALL, Progress.NONE);
    return new Seconds(put, TestBed.secondsSince(started));
  }
}
