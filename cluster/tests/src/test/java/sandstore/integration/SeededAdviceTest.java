// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import com.google.common.base.Splitter;
import java.nio.file.Path;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.OnProcesses;

/**
 * The advice of {@code why} repairs clusters that random plans have broken; see {@link
 * AdviceTrial}. {@code -Dadvice.seeds=7,31} limits the long tests to these seeds.
 */
@Tag("slow")
final class SeededAdviceTest {
  private static final int SEEDS = 200;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 4, 129})
  void theAdviceWorksOnEachTopology(int seed) {
    run(seed);
  }

  @Tag("prove")
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("seedsWithoutSignals")
  void theAdviceWorksForManySeeds(int seed) {
    run(seed);
  }

  @Tag("prove")
  @OnProcesses
  @ParameterizedTest(allowZeroInvocations = true)
  @MethodSource("seedsWithSignals")
  void theAdviceWorksAfterPausesAndPowerLosses(int seed) {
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
        ? IntStream.rangeClosed(1, SEEDS)
        : Splitter.on(',').splitToStream(chosen).mapToInt(Integer::parseInt);
  }

  private static boolean hasSignals(int seed) {
    return seed % 10 == 0;
  }

  private void run(int seed) {
    try (TestLab lab = new TestLab(folder)) {
      new AdviceTrial(lab, AdvicePlan.of(seed, hasSignals(seed))).run();
    }
  }
}
