// SPDX-License-Identifier: Apache-2.0
package sandstore.node.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import sandstore.wire.NodeId;

class PlacementGroupTest {
  private static final int CHUNKS = 20_000;
  private static final List<PlacementCandidate> ALL_ALIVE = members("");
  private static final List<PlacementCandidate> FIRST_DEAD = members("node1");

  private static List<PlacementCandidate> members(String dead) {
    return IntStream.rangeClosed(1, 15)
        .mapToObj(NodeId::of)
        .map(n ->
            new PlacementCandidate(
                n, "zone" + n.number() % 3, !n.name().equals(dead), Long.MAX_VALUE))
        .toList();
  }

  private static PlacementGroup group(int chunk) {
    return PlacementGroup.of("upload" + chunk / 7, chunk % 7);
  }

  private static List<NodeId> place(PlacementPolicy policy, PlacementGroup group) {
    PlacementRequest request = group.request(9, List.of(), ALL_ALIVE, Set.of());
    return group.byFragment(policy.choose(request).nodes(), NodeId::name, Set.of());
  }

  @ParameterizedTest
  @MethodSource("sandstore.wire.chunk.PlacementName#all")
  void chunksHaveFewListsAlsoAfterARepair(String name) {
    PlacementPolicy policy = PlacementPolicy.named(name);
    Set<List<NodeId>> written = new HashSet<>();
    Set<List<NodeId>> repaired = new HashSet<>();
    for (int chunk = 0; chunk < 4 * PlacementGroup.COUNT; chunk++) {
      List<NodeId> nodes = place(policy, group(chunk));
      written.add(List.copyOf(nodes));
      List<NodeId> kept = nodes.stream().filter(n -> n.number() != 1).toList();
      for (NodeId added :
          policy.choose(group(chunk).request(9, kept, FIRST_DEAD, Set.of())).nodes()) {
        nodes.set(nodes.indexOf(NodeId.of(1)), added);
      }
      repaired.add(nodes);
    }

    assertThat(written).hasSizeLessThanOrEqualTo(PlacementGroup.LISTS);
    assertThat(repaired)
        .hasSizeLessThanOrEqualTo(PlacementGroup.LISTS)
        .allSatisfy(nodes ->
            assertThat(nodes).hasSize(9).doesNotHaveDuplicates().doesNotContain(NodeId.of(1)));
  }

  @Test
  void eachNodeGetsAboutTheSameNumberOfFragments() {
    PlacementPolicy policy = new SpreadPlacement();
    Map<NodeId, Integer> fragments = new HashMap<>();
    Map<PlacementGroup, List<NodeId>> lists = new HashMap<>();
    for (int chunk = 0; chunk < CHUNKS; chunk++) {
      lists
          .computeIfAbsent(group(chunk), group -> place(policy, group))
          .forEach(n -> fragments.merge(n, 1, Integer::sum));
    }
    int mean = CHUNKS * 9 / 15;
    assertThat(fragments.values())
        .hasSize(15)
        .allSatisfy(n -> assertThat(n).isBetween(mean * 9 / 10, mean * 11 / 10));
  }

  @Test
  void aFileHasFewListsAndALargeOneUsesAllGroups() {
    assertThat(IntStream.range(0, 128).mapToObj(i -> PlacementGroup.of("a", i)).distinct())
        .hasSize(32);
    assertThat(IntStream.range(0, 2048).mapToObj(i -> PlacementGroup.of("a", i)).distinct())
        .hasSize(PlacementGroup.COUNT);
  }

  @Test
  void fiveChunksOfAFileGiveEachOfFiveNodesEachFragment() {
    List<NodeId> nodes = IntStream.rangeClosed(1, 5).mapToObj(NodeId::of).toList();
    for (int file = 0; file < 10 * PlacementGroup.COUNT; file++) {
      Set<Integer> places = new HashSet<>();
      for (int chunk = 0; chunk < 5; chunk++) {
        PlacementGroup group = PlacementGroup.of("upload" + file, chunk);
        places.add(group.byFragment(nodes, NodeId::name, Set.of()).indexOf(NodeId.of(4)));
      }
      assertThat(places).as("upload%s", file).hasSize(5);
    }
  }

  @Test
  void aNodeToAvoidGetsTheLastParity() {
    List<NodeId> nodes = IntStream.rangeClosed(1, 5).mapToObj(NodeId::of).toList();

    assertThat(new PlacementGroup(1).byFragment(nodes, NodeId::name, Set.of(NodeId.of(2))))
        .extracting(NodeId::number)
        .containsExactly(5, 1, 3, 4, 2);
  }

  @Test
  void theCopiesOfAChunkThatIsTooSmallToCodeAreInDifferentZones() {
    List<NodeId> nodes = IntStream.rangeClosed(1, 6).mapToObj(NodeId::of).toList();
    Function<NodeId, String> zoneOf = node -> "zone" + (node.number() + 1) / 2;
    for (int group = 0; group < nodes.size(); group++) {
      assertThat(new PlacementGroup(group).byFragment(nodes, zoneOf, Set.of()).subList(0, 3))
          .map(zoneOf)
          .doesNotHaveDuplicates();
    }
  }
}
