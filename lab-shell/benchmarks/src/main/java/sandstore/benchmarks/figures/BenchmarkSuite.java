package sandstore.benchmarks.figures;

import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.ServiceLoader;

/**
 * A group of measurements, which {@code figures --only NAME} runs. To add one, write a class with
 * {@code @AutoService}.
 */
public interface BenchmarkSuite {
  /** One lower-case word. */
  String name();

  /** Suites run in this order, and by name where it is equal. */
  int order();

  /**
   * Whether it runs by default. A suite that needs much disk space, or all processors, does not.
   */
  default boolean runsByDefault() {
    return true;
  }

  List<MeasuredFigure> measure(TestBed bed) throws IOException, InterruptedException;

  /** All that are on the class path, in their order. */
  static List<BenchmarkSuite> all() {
    return ServiceLoader.load(BenchmarkSuite.class).stream()
        .map(ServiceLoader.Provider::get)
        .sorted(Comparator.comparingInt(BenchmarkSuite::order).thenComparing(BenchmarkSuite::name))
        .toList();
  }
}
