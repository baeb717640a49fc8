package sandstore.benchmarks.compare;

import java.io.IOException;
import java.util.function.ToDoubleFunction;
import sandstore.lab.figures.ProcessMeter;

/**
 * Repeats a task on one side until its compilers are nearly idle. On two processors, the compilers
 * of three nodes take half of the machine for minutes, and a new task wakes them again.
 *
 * @param compilerSeconds the processor time of a side's compilers so far; 0 if it is unknown
 */
record SideWarmUp(ToDoubleFunction<StoreSide> compilerSeconds) {
  static final SideWarmUp MEASURED =
      new SideWarmUp(
          side -> side.pids().values().stream().mapToDouble(ProcessMeter::compilerSeconds).sum());

  static final double MAX_SECONDS = 300;
  private static final double PERIOD_SECONDS = 10;

  /** The share of one processor below which the compilers count as idle. */
  private static final double IDLE_SHARE = 0.04;

  /** Runs the task for at least {@code minSeconds}, and returns the seconds that it ran. */
  double run(StoreSide side, ComparisonTask task, double minSeconds)
      throws IOException, InterruptedException {
    double spent = 0;
    boolean compiling = true;
    while (spent < minSeconds || (compiling && spent < MAX_SECONDS)) {
      double before = compilerSeconds.applyAsDouble(side);
      double period = 0;
      while (period < PERIOD_SECONDS) {
        period += side.run(task).seconds();
      }
      compiling = compilerSeconds.applyAsDouble(side) - before > IDLE_SHARE * period;
      spent += period;
    }
    return spent;
  }
}
