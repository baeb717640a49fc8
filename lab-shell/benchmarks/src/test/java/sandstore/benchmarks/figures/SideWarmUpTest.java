package sandstore.benchmarks.figures;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.figures.ProcessMeter;

class SideWarmUpTest {
  private double seconds;

  private double passOfTwoSeconds() {
    seconds += 2;
    return 2;
  }

  @ParameterizedTest(name = "compilers busy for {0} s: {1}")
  @CsvSource({
    "0, 20 s",
    "10, 20 s",
    "95, 110 s",
    "9999, 300 s (the compilers still use 50 % of a processor)"
  })
  void itEndsAfterAPeriodWithoutCompilation(double busy, String expected) throws Exception {
    SideWarmUp warmUp = new SideWarmUp(() -> Math.min(busy, seconds) / 2, Duration.ofMinutes(5));

    assertThat(warmUp.run(this::passOfTwoSeconds, 20))
        .isEqualTo(expected)
        .startsWith(Math.round(seconds) + " s");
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
