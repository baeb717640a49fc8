package sandstore.benchmarks.views;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import sandstore.benchmarks.figures.BenchmarkSuite;
import sandstore.benchmarks.figures.MeasuredFigure;
import sandstore.benchmarks.figures.TestBed;
import sandstore.client.Call;
import sandstore.client.StoreClient;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.figures.ProcessMeter;
import sandstore.lab.record.RecordingWriter;
import sandstore.shell.Main;

/** Measures how long a new lab needs to play a recording of a million events. */
@AutoService(BenchmarkSuite.class)
public final class ReplaySuite extends BenchmarkSuite {
  private static final long EVENTS = 1_000_000;
  private static final int NODES = 3;
  private static final int CLIENTS = 16;
  private static final int PAGE = 1000;
  private static final int SAMPLE_MILLIS = 20;
  private static final String MOST_HEAP = "-Xmx384m";
  private static final Call CALL = new Call(Optional.empty(), Duration.ofSeconds(30), false);

  public ReplaySuite() {
    super("replay", 70, Runs.BY_DEFAULT);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    Path file = bed.settings().home().resolve("million.rec");
    bed.onRaftCluster(NODES, (lab, cluster) -> record(bed, lab, cluster, file));
    try {
      List<Double> seconds = new ArrayList<>();
      List<Double> memory = new ArrayList<>();
      for (int i = 0; i < bed.times(); i++) {
        bed.progress().accept("playing it to its end, " + (i + 1) + " of " + bed.times());
        play(bed.settings(), file, seconds, memory);
      }
      return List.of(
          new MeasuredFigure("replay of 1,000,000 events to the end", seconds, "s", 10),
          new MeasuredFigure("its memory at most", memory, "MiB", 512));
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private static long record(TestBed bed, Lab lab, Cluster cluster, Path file)
      throws IOException, InterruptedException {
    EventLog log = lab.lifecycle().requireCluster().events();
    AtomicBoolean stop = new AtomicBoolean();
    ExecutorService clients = Executors.newFixedThreadPool(CLIENTS);
    long last = log.last();
    try (RecordingWriter writer =
        new RecordingWriter(file, log.viewAt(last), last, System.nanoTime())) {
      for (int c = 0; c < CLIENTS; c++) {
        String prefix = "/" + c + "-";
        var unused = clients.submit(() -> makeFolders(cluster.client(), prefix, stop));
      }
      long percentShown = 0;
      while (writer.events() < EVENTS) {
        for (LabEvent event : log.awaitAfter(last, PAGE)) {
          writer.add(event);
          last = event.order();
        }
        long percent = 100 * writer.events() / EVENTS;
        if (percent / 10 > percentShown / 10) {
          percentShown = percent;
          bed.progress().accept("recording a million events: " + percent + " %");
        }
      }
      return writer.events();
    } finally {
      stop.set(true);
      clients.shutdown();
      var ended = clients.awaitTermination(CALL.timeout().toSeconds(), TimeUnit.SECONDS);
    }
  }

  private static long makeFolders(StoreClient client, String prefix, AtomicBoolean stop)
      throws InterruptedException {
    long n = 0;
    for (; !stop.get(); n++) {
      client.makeFolder(prefix + n, false, CALL);
    }
    return n;
  }

  private static void play(
      LabSettings settings, Path file, List<Double> seconds, List<Double> memory)
      throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(settings.java().toString()));
    // The same jar and flags as this lab, but less memory.
    command.addAll(ManagementFactory.getRuntimeMXBean().getInputArguments());
    command.addAll(List.of(MOST_HEAP, "-cp", System.getProperty("java.class.path")));
    command.addAll(List.of(Main.class.getName(), "replay", file.toString(), "--once"));
    long started = System.nanoTime();
    Process process =
        new ProcessBuilder(command)
            .redirectOutput(Redirect.DISCARD)
            .redirectError(Redirect.INHERIT)
            .start();
    double most = 0;
    while (!process.waitFor(SAMPLE_MILLIS, TimeUnit.MILLISECONDS)) {
      double now = ProcessMeter.residentMiB(process.pid());
      most = now > most ? now : most; // NaN when it has just ended
    }
    if (process.exitValue() != 0) {
      throw new IOException("the replay ended with status " + process.exitValue());
    }
    seconds.add((System.nanoTime() - started) / 1e9);
    memory.add(most);
  }
}
