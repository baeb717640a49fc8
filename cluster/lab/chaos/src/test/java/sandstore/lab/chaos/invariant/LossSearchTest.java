// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.invariant;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Maps;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;

/** Five nodes, of which zone A has three and zone B two. */
final class LossSearchTest {
  private static final Map<String, String> ZONES =
      Map.of("a1", "A", "a2", "A", "a3", "A", "b1", "B", "b2", "B");
  private final LossSearch search = new LossSearch(ZONES);

  @Test
  void namesTheZoneThatHasTheMajority() {
    assertThat(search.fatalLoss(ZONES.keySet(), 3, 1)).contains(Set.of("A"));
    assertThat(search.fatalLoss(ZONES.keySet(), 2, 1)).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"1, 1, 0", "3, 1, 1", "3, 2, 0", "4, 2, 1", "5, 3, 0", "9, 6, -1"})
  void findsTheBestPlacement(int nodes, int needed, int zones) {
    assertThat(search.mostLosses(ZONES.keySet(), nodes, needed)).isEqualTo(zones);
  }

  @Test
  void repairOwesZonesToReadableChunksOnly() {
    var chunks =
        List.of(
            chunk("/spread", "a1", "a2", "b1"),
            chunk("/lost"),
            chunk("/crowded", "a1", "a2", "a3"));

    assertThat(RepairConverges.weakChunks(chunks, search, ZONES.keySet(), 3))
        .singleElement()
        .asString()
        .startsWith("/crowded")
        .endsWith("is lost without [A]");
    assertThat(RepairConverges.weakChunks(chunks, search, Set.of("a1", "a2", "a3"), 3)).isEmpty();
  }

  private static ReplicaInspection.Chunk chunk(String path, String... sound) {
    ChunkRef ref =
        ChunkRef.newBuilder().setId(ChunkId.newBuilder().setUpload("00000000000000a1")).build();
    return new ReplicaInspection.Chunk(path, true, ref, Maps.toMap(List.of(sound), node -> 0));
  }
}
