package sandstore.benchmarks.figures;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sandstore.client.Call;
import sandstore.client.Progress;
import sandstore.client.StoreClient;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.figures.ProcessMeter;
import sandstore.lab.figures.RandomBytes;
import sandstore.lab.view.NodeView;
import sandstore.wire.transport.DaemonThreads;

/**
 * Measures the peak memory of three nodes and the client while a 4 GiB file is written and read.
 * The client runs in this process, so its figure includes the lab.
 */
@AutoService(BenchmarkSuite.class)
public final class MemorySuite extends BenchmarkSuite {
  private static final int NODES = 3;
  private static final long BYTES = 4L << 30;
  private static final String PATH = "/passing";
  private static final double GOAL_MIB = 300;
  private static final Duration TIMEOUT = Duration.ofMinutes(15);
  private static final long SAMPLE_MILLIS = 50;

  public MemorySuite() {
    super("memory", 60, Runs.ON_REQUEST);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    List<MeasuredFigure> figures =
        bed.onRaftCluster(NODES, (lab, cluster) -> putAndGet(cluster, bed.progress()));
    bed.deleteCluster(); // frees 12 GiB

    return figures;
  }

  private static List<MeasuredFigure> putAndGet(Cluster cluster, Consumer<String> progress)
      throws IOException, InterruptedException {
    List<MeasuredFigure> figures = new ArrayList<>();
    List<Long> pids = new ArrayList<>(List.of(ProcessHandle.current().pid()));
    cluster.view().nodes().values().stream().map(NodeView::pid).forEach(pids::add);
    Call call = new Call(Optional.empty(), TIMEOUT, false);
    StoreClient client = cluster.client();
    progress.accept("storing 4 GiB");
    RandomBytes in = new RandomBytes(BYTES);
    figures.addAll(
        peaks("put", pids, () -> client.put(in, BYTES, PATH, null, call, Progress.NONE)));
    progress.accept("fetching 4 GiB");
    OutputStream out = OutputStream.nullOutputStream();
    figures.addAll(
        peaks("get", pids, () -> client.get(PATH, out, Optional.empty(), call, Progress.NONE)));
    return figures;
  }

  /** Samples memory during a transfer. The first process is the lab, the others are nodes. */
  private static List<MeasuredFigure> peaks(
      String name, List<Long> pids, TestBed.Action<?> transfer)
      throws IOException, InterruptedException {
    double[] peaks = new double[pids.size()];
    CountDownLatch done = new CountDownLatch(1);
    Thread sampler = new DaemonThreads("memory-sampler").newThread(() -> sample(pids, peaks, done));
    sampler.start();
    try {
      transfer.run();
    } finally {
      done.countDown();
      sampler.join();
    }
    double[] nodes = Arrays.copyOfRange(peaks, 1, peaks.length);
    String title = name + " 4 GiB: most memory of ";
    return List.of(
        MeasuredFigure.of(title + "a node", "MiB", GOAL_MIB, nodes),
        MeasuredFigure.of(title + "client and lab", "MiB", GOAL_MIB, peaks[0]));
  }

  private static void sample(List<Long> pids, double[] peaks, CountDownLatch done) {
    try {
      do {
        for (int i = 0; i < peaks.length; i++) {
          peaks[i] = Math.max(peaks[i], ProcessMeter.residentMiB(pids.get(i)));
        }
      } while (!done.await(SAMPLE_MILLIS, TimeUnit.MILLISECONDS));
    } catch (IOException | InterruptedException ended) {
      // The samples so far stay valid.
    }
  }
}
