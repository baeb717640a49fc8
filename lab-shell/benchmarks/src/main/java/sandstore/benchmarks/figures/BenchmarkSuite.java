package sandstore.benchmarks.figures;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;

/**
 * A group of measurements, which {@code figures --only NAME} runs. To add one, write a class with
 * {@code @AutoService}.
 */
public abstract class BenchmarkSuite {
  /** A suite that needs much disk space, or all processors, runs only on request. */
  protected enum Runs {
    BY_DEFAULT,
    ON_REQUEST
  }

  private final String name;
  private final int order;
  private final Runs runs;

  /**
   * Declares a suite.
   *
   * @param name one lower-case word
   * @param order suites run in this order, and by name where it is equal
   */
  protected BenchmarkSuite(String name, int order, Runs runs) {
    this.name = name;
    this.order = order;
    this.runs = runs;
  }

  public final String name() {
    return name;
  }

  public final boolean runsByDefault() {
    return runs == Runs.BY_DEFAULT;
  }

  public abstract List<MeasuredFigure> measure(TestBed bed)
      throws IOException, InterruptedException;

  /** All that are on the class path, in their order. */
  public static List<BenchmarkSuite> all() {
    return ServiceLoader.load(BenchmarkSuite.class).stream()
        .map(ServiceLoader.Provider::get)
        .sorted(
            Comparator.comparingInt((BenchmarkSuite suite) -> suite.order)
                .thenComparing(BenchmarkSuite::name))
        .toList();
  }
}
