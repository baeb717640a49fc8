package sandstore.benchmarks.compare;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.bench.OperationKind;
import sandstore.lab.figures.ProcessMeter;

class SideWarmUpTest {
  private static final ComparisonTask TASK = new ComparisonTask("", OperationKind.STAT, 1, 1, 1);

  /** Each pass takes two seconds. */
  private static final class Side implements StoreSide {
    private double seconds;

    @Override
    public TaskRun run(ComparisonTask task) {
      seconds += 2;
      return new TaskRun(1, 2);
    }

    @Override
    public void removeFiles(ComparisonTask put) {}

    @Override
    public void killTwoNodes() {}

    @Override
    public Map<String, Long> pids() {
      return Map.of();
    }

    @Override
    public void close() {}
  }

  @ParameterizedTest(name = "compilers busy for {0} s: {1} s")
  @CsvSource({"0, 20", "10, 20", "95, 110", "9999, 300"})
  void itEndsAfterAPeriodWithoutCompilation(double busy, double expected) throws Exception {
    Side side = new Side();

    double seconds = new SideWarmUp(any -> Math.min(busy, side.seconds) / 2).run(side, TASK, 20);

    assertThat(seconds).isEqualTo(expected).isEqualTo(side.seconds);
  }

  @Test
  void theCompilersOfThisProcessHaveUsedAPartOfItsTime() {
    assumeTrue(Files.exists(Path.of("/proc/self/schedstat")), "only Linux has this figure");
    long pid = ProcessHandle.current().pid();

    assertThat(ProcessMeter.compilerSeconds(pid))
        .isPositive()
        .isLessThan(ProcessMeter.cpuSeconds(pid));
  }
}
