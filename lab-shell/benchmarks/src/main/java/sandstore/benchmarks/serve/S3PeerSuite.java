// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.serve;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.benchmarks.figures.BenchmarkSuite;
import sandstore.benchmarks.figures.MeasuredFigure;
import sandstore.benchmarks.figures.TestBed;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.SignedClient;
import sandstore.lab.serve.RunningServer;
import sandstore.lab.syntax.UsageException;

/**
 * Measures the S3 server beside another one, in turns. {@code
 * SANDSTORE_S3_PEER=http://KEY:SECRET@127.0.0.1:PORT} names it. It must have a bucket {@code
 * bench}.
 */
public abstract class S3PeerSuite implements BenchmarkSuite {
  private static final Pattern PEER =
      Pattern.compile("http://([\\w-]+):([\\w-]+)@(127\\.0\\.0\\.1:[0-9]+)");

  /** Many small objects. */
  @AutoService(BenchmarkSuite.class)
  public static final class Small extends S3PeerSuite {
    @Override
    public String name() {
      return "s3-small";
    }

    @Override
    void measure(S3Suite.Turns turns) throws IOException, InterruptedException {
      turns.compare(
          "put 1,000 x 10 KB",
          Double.NaN,
          2,
          s -> MeasuredStore.time(1000, 8, i -> s.put("small" + i, S3Suite.SMALL)));
      turns.compare(
          "get 1,000 x 10 KB",
          Double.NaN,
          4,
          s -> MeasuredStore.time(1000, 8, i -> s.get("small" + i)));
    }
  }

  /** One large object. The upload in parts is compared with this server's single put. */
  @AutoService(BenchmarkSuite.class)
  public static final class Large extends S3PeerSuite {
    @Override
    public String name() {
      return "s3-large";
    }

    @Override
    void measure(S3Suite.Turns turns) throws IOException, InterruptedException {
      List<Double> ratios = new ArrayList<>();
      turns.compare(
          "put 1 GiB",
          Double.NaN,
          0,
          s -> {
            double single = MeasuredStore.time(1, 1, i -> s.put("large", S3Suite.LARGE));
            if (s.equals(turns.stores().get(0))) {
              ratios.add(
                  single / MeasuredStore.time(1, 1, i -> s.putInParts("large", S3Suite.LARGE)));
            }
            return single;
          });
      turns
          .figures()
          .add(new MeasuredFigure("put 1 GiB, rate in parts : single", ratios, "x", 0.8));
      turns.compare(
          "get 1 GiB, discarded",
          Double.NaN,
          0,
          s -> MeasuredStore.time(1, 1, i -> s.get("large")));
    }
  }

  abstract void measure(S3Suite.Turns turns) throws IOException, InterruptedException;

  @Override
  public int order() {
    return 91;
  }

  @Override
  public boolean runsByDefault() {
    return false;
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    System.setProperty("http.maxConnections", "16"); // that the JDK's client keeps open
    Optional<MeasuredStore> peer =
        Optional.ofNullable(System.getenv("SANDSTORE_S3_PEER")).map(S3PeerSuite::peer);
    return bed.onRaftCluster(
        3,
        (lab, cluster) -> {
          lab.run("mkdir /bench; serve s3 --port 0", reply -> {});
          List<MeasuredStore> stores = new ArrayList<>();
          stores.add(new MeasuredStore.OverS3("S3", RunningServer.of(lab).orElseThrow().client()));
          peer.ifPresent(stores::add);
          List<MeasuredFigure> figures = new ArrayList<>();
          measure(new S3Suite.Turns(bed, stores, 1, figures));
          lab.run("down; reset", reply -> {});
          return figures;
        });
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
