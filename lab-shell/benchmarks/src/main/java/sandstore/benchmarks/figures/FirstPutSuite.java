package sandstore.benchmarks.figures;

import com.google.auto.service.AutoService;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import sandstore.lab.figures.RandomBytes;

/** Measures the first puts of a new lab at its prompt. */
@AutoService(BenchmarkSuite.class)
public final class FirstPutSuite extends BenchmarkSuite {
  static final long BYTES = 50L << 20;

  /** A user needs at least this time to type the put. */
  static final Duration TYPING = Duration.ofSeconds(2);

  public FirstPutSuite() {
    super("first-put", 15, Runs.BY_DEFAULT);
  }

  @Override
  public List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException {
    Path file = Files.createDirectories(bed.settings().home()).resolve("first-put");
    try {
      Files.copy(new RandomBytes(BYTES), file, StandardCopyOption.REPLACE_EXISTING);
      List<Double> small = seconds(bed, "put --text hello /first");
      List<Double> large = seconds(bed, "put \"" + file.toAbsolutePath() + "\" /first");
      return List.of(
          new MeasuredFigure("first put after up, 5 bytes", small, "s", 0.15),
          new MeasuredFigure(
              "first put after up, 50 MiB",
              large.stream().map(s -> BYTES / 1e6 / s).toList(),
              "MB/s",
              100));
    } finally {
      Files.deleteIfExists(file);
    }
  }

  private static List<Double> seconds(TestBed bed, String put)
      throws IOException, InterruptedException {
    List<Double> samples = new ArrayList<>();
    for (int i = 0; i < bed.times(); i++) {
      bed.progress().accept("a first put, " + (i + 1) + " of " + bed.times());
      bed.deleteCluster();
      try (PromptProcess prompt =
          PromptProcess.start(bed.settings().home(), "--json").orElse(null)) {
        if (prompt != null) {
          prompt.seconds("up raft");
          Thread.sleep(TYPING.toMillis());
          samples.add(prompt.seconds(put));
        }
      }
    }
    return samples;
  }
}
