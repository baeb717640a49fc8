// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.observe;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableMap;
import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import sandstore.proto.ReplicaListCount;

final class FatalSetsTest {
  private static Map<String, List<String>> alone(String nodes) {
    return Maps.toMap(List.of(nodes.split("")), List::of);
  }

  private static ReplicaListCount chunks(String nodes, int needed, int count) {
    return ReplicaListCount.newBuilder()
        .addAllNodes(List.of(nodes.split("")))
        .setNeeded(needed)
        .setChunks(count)
        .build();
  }

  @Test
  void theRowsAndColumnsOfAGridAreSixOf84Triples() {
    var lists =
        Stream.of("abc", "def", "ghi", "adg", "beh", "cfi")
            .map(set -> chunks(set, 1, set.equals("beh") ? 16 : 10))
            .toList();
    assertThat(FatalSets.count(alone("abcdefghi"), 3, lists, List.of("a", "b", "c", "d", "e")))
        .isEqualTo(new FatalSets(84, 6, 66, List.of("b", "e", "h"), 16, 10, 66, 0));
  }

  @Test
  void aCodeIsLostWithTooFewFragments() {
    var code = List.of(chunks("abcde", 3, 4));
    assertThat(FatalSets.count(alone("abcdef"), 2, code, List.of()).fatal()).isZero();
    assertThat(FatalSets.count(alone("abcdef"), 3, code, List.of()).fatal()).isEqualTo(10);
  }

  @Test
  void aZoneDiesWithAllItsNodesAndALostChunkCountsForNoSet() {
    var zones = ImmutableMap.of("zone1", List.of("a", "b"), "zone2", List.of("c", "d"));
    assertThat(
            FatalSets.count(
                zones,
                1,
                List.of(chunks("ac", 1, 5), chunks("cd", 1, 2), chunks("xy", 1, 1)),
                List.of()))
        .isEqualTo(new FatalSets(2, 1, 2, List.of("zone2"), 2, 0, 8, 1));
  }
}
