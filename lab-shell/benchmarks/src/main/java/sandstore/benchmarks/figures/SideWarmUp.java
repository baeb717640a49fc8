package sandstore.benchmarks.figures;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.function.DoubleSupplier;
import sandstore.lab.figures.ProcessMeter;

/**
 * Repeats a task on one side until its compilers are nearly idle. On two processors, the compilers
 * of three nodes take half of the machine for minutes, and a new task wakes them again.
 *
 * @param compilerSeconds the processor time of a side's compilers so far; 0 if it is unknown
 * @param limit after this time, the warm-up ends even if the compilers are busy
 */
public record SideWarmUp(DoubleSupplier compilerSeconds, Duration limit) {
  private static final double PERIOD_SECONDS = 10;

  /** The share of one processor below which the compilers count as idle. */
  private static final double IDLE_SHARE = 0.04;

  /** Watches the compilers of these processes. */
  public static SideWarmUp of(Collection<Long> pids, Duration limit) {
    return new SideWarmUp(
        () -> pids.stream().mapToDouble(ProcessMeter::compilerSeconds).sum(), limit);
  }

  /**
   * Repeats a task for at least {@code minSeconds}, unless the limit is shorter.
   *
   * @param pass runs the task once, and returns its seconds
   * @return the duration as text, such as {@code 20 s}. It says so if the compilers are still busy
   */
  public String run(TestBed.Action<Double> pass, double minSeconds)
      throws IOException, InterruptedException {
    double spent = 0;
    double share;
    do {
      double before = compilerSeconds.getAsDouble();
      double period = 0;
      while (period < PERIOD_SECONDS) {
        period += pass.run();
      }
      share = (compilerSeconds.getAsDouble() - before) / period;
      spent += period;
    } while (spent < limit.toSeconds() && (spent < minSeconds || share > IDLE_SHARE));
    String busy = " (the compilers still use " + Math.round(100 * share) + " % of a processor)";
    return Math.round(spent) + " s" + (share > IDLE_SHARE ? busy : "");
  }
}
