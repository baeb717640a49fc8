// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.advice;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.OnProcesses;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;

/**
 * The advice of {@code why} repairs clusters that random plans have broken; see {@link
 * AdviceTrial}. {@code -Dadvice.seeds=7,31} limits the long tests to these seeds.
 */
@Tag("slow")
final class SeededAdviceTest {
  /** The long tests have 100 seeds without signals, and 11 with them. */
  private static final int FIRST_SEED = 601;

  private static final int LAST_SEED = 711;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(ints = {1, 3, 5})
  void theAdviceWorksOnEachTopology(int seed) throws IOException {
    run(seed);
  }

  @Test
  void theAdviceForALostSiteRestoresTheSafeVersion() throws IOException {
    var plan =
        new AdvicePlan(
            "raft --sites 2+2+1 --witness site3 --rtt 4ms",
            Map.of("/data", "--async"),
            Stream.of("disk site2 full; put local /data/first", "kill site1; wipe site1")
                .map(line -> new AdvicePlan.Step(line, 0, ""))
                .toList());
    assertThat(run(plan))
        .contains("writes fail outside /data")
        .containsPattern("> .*restore /data/first --safe")
        .doesNotContain("rm --versions /data/first");
  }

  @Tag("prove")
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("seedsWithoutSignals")
  void theAdviceWorksForManySeeds(int seed) throws IOException {
    run(seed);
  }

  @Tag("prove")
  @OnProcesses
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("seedsWithSignals")
  void theAdviceWorksAfterPausesAndPowerLosses(int seed) throws IOException {
    run(seed);
  }

  static IntStream seedsWithoutSignals() {
    return seeds().filter(seed -> !hasSignals(seed));
  }

  static IntStream seedsWithSignals() {
    return seeds().filter(SeededAdviceTest::hasSignals);
  }

  private static IntStream seeds() {
    String chosen = System.getProperty("advice.seeds", "");
    return chosen.isEmpty()
        ? IntStream.rangeClosed(FIRST_SEED, LAST_SEED)
        : Splitter.on(',').splitToStream(chosen).mapToInt(Integer::parseInt);
  }

  private static boolean hasSignals(int seed) {
    return seed % 10 == 0;
  }

  private void run(int seed) throws IOException {
    run(AdvicePlan.of(seed, hasSignals(seed)));
  }

  private String run(AdvicePlan plan) throws IOException {
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      AdviceTrial trial = new AdviceTrial(lab, plan);
      trial.run();
      return trial.transcript();
    }
  }
}
