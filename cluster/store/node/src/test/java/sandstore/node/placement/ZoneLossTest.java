package sandstore.node.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PlacementName;

/**
 * Three zones, one dies: how many chunks had all their copies in it. 300 files of one chunk each,
 * stored up to 400 times over under other ids.
 */
@Tag("slow")
class ZoneLossTest {
  private static final int FILES = 300;
  private static final int TIMES = 400;
  private static final int ZONES = 3;

  private static List<PlacementCandidate> nodes(int count) {
    return IntStream.rangeClosed(1, count)
        .mapToObj(n ->
            new PlacementCandidate(NodeId.of(n), "zone" + ((n - 1) % ZONES + 1), true, 10L << 30))
        .toList();
  }

  /** Chunks that only zone2 had, each time. */
  private static int[] lost(String policy, int count, int replicas, int times) {
    Random ids = new Random(20261124);
    List<PlacementCandidate> nodes = nodes(count);
    PlacementPolicy chooser = PlacementPolicy.named(policy);
    return IntStream.range(0, times)
        .map(time ->
            (int)
                IntStream.range(0, FILES)
                    .mapToObj(file -> HexFormat.of().toHexDigits(ids.nextLong()))
                    .map(id -> PlacementRequest.ofNew(id, 0, replicas, nodes, Set.of()))
                    .map(chooser::choose)
                    .filter(chain -> chain.nodes().stream().allMatch(n -> n.number() % ZONES == 2))
                    .count())
        .toArray();
  }

  static Stream<Arguments> policiesWithZones() {
    return PlacementName.all().stream()
        .filter(PlacementName::usesZones)
        .flatMap(name -> Stream.of(Arguments.of(name, 6, 2), Arguments.of(name, 9, 3)));
  }

  @ParameterizedTest
  @MethodSource("policiesWithZones")
  void whoLooksAtZonesLosesNothing(String policy, int nodes, int replicas) {
    assertThat(lost(policy, nodes, replicas, 20)).hasSize(20).containsOnly(0);
  }

  @ParameterizedTest
  @Tag("prove")
  @MethodSource("policiesWithZones")
  void placementByZonesLosesNothingInFourHundredTimes(String policy, int nodes, int replicas) {
    assertThat(lost(policy, nodes, replicas, TIMES)).hasSize(TIMES).containsOnly(0);
  }

  /**
   * One pair of 15 is the zone, and one set of three of 84. Of all chunks together the part must be
   * within four standard deviations; each time so many are lost that it can be seen.
   */
  @ParameterizedTest
  @CsvSource({"6, 2, 15", "9, 3, 84"})
  void whoDoesNotLosesWhatChanceTakes(int nodes, int replicas, int oneIn) {
    int[] lost = lost("random", nodes, replicas, TIMES);
    double part = 1.0 / oneIn;
    int chunks = FILES * TIMES;
    double deviation = Math.sqrt(part * (1 - part) / chunks);
    double seen = (double) IntStream.of(lost).sum() / chunks;
    assertThat(seen).isCloseTo(part, within(4 * deviation));
  }

  /** So the real cluster that loses none of its 300 has not been lucky. */
  @Test
  void notOnceInFourHundredTimesDoesChanceSpareAll() {
    assertThat(lost("random", 6, 2, TIMES)).doesNotContain(0);
  }
}
