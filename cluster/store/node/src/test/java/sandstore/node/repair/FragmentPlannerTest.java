// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.ImmutableSetMultimap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.node.metadata.ChunkName;
import sandstore.node.metadata.PlacedChunk;
import sandstore.proto.Places;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;
import sandstore.wire.chunk.Redundancy;

/** Nodes as in {@link RepairPlannerTest}. The chunk is 3+2: {@code _} is a missing fragment. */
final class FragmentPlannerTest {
  @ParameterizedTest(name = "{1} on {0}: {2}")
  @CsvSource(
      delimiter = '|',
      value = {
        "1 2 3 4 5       | 1 2 3 4 5    | enough",
        "1 2 3 4 5? 6    | 1 2 3 4 5    | enough",
        "1 2! 3 4 5 6    | 1 2 3 4 5    | fragment 2 to node6, drop [node2]",
        "1 2 3 4 5       | 5 _ 3 4 1    | fragment 2 to node2, drop []",
        "1! 2 3 4 5      | 1 2 3 4 _    | fragment 5 to node5, drop []",
        "1 2 3 4 5 6     | 1 2 3 4* 5   | fragment 4 to node4, drop []",
        "1- 2 3 4 5 6    | 1 2 3 4 5    | fragment 1 to node6, drop [node1]",
        "1- 2? 3? 4? 5 6 | 1 2 3 4 5    | fragment 1 to node6, drop [node1]",
        "1 2 3 4 5!      | 1 2 3 4 5    | wait: no node without a fragment can take it",
        "1 2 3! 4! 5! 6  | 1 2 3 4 5    | wait: too few nodes with a fragment are here",
        "1 2 3 4 5       | 1* 2* _ 4 5  | lost",
      })
  void decides(String nodes, String chunk, String plan) {
    List<NodeId> listed = new ArrayList<>();
    Set<NodeId> faulty = new HashSet<>();
    for (String word : chunk.split(" ", -1)) {
      listed.add(word.equals("_") ? NodeId.NONE : NodeId.of(word.charAt(0) - '0'));
      if (word.endsWith("*")) {
        faulty.add(listed.get(listed.size() - 1));
      }
    }
    PlacedChunk coded =
        new PlacedChunk(new ChunkName(1, 0, 0), 1 << 20, 0, new Redundancy(3, 2), listed);
    RepairAction action =
        new RepairPlanner(
                coded,
                new ReportedReplicas.Copies(faulty, Set.of()),
                RepairPlannerTest.situation(nodes))
            .plan();
    assertThat(text(action)).isEqualTo(plan);
  }

  private static final PlacedChunk IN_TWO_ZONES =
      new PlacedChunk(
          new ChunkName(1, 0, 0),
          1 << 20,
          0,
          new Redundancy(2, 2),
          RepairPlannerTest.nodes(1, 2, 4, 5));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "false | fragment 3 to node3, drop [node4]",
        "true | wait: no node without a fragment can take it"
      })
  void aFragmentLeavesAZoneThatIsDownButNoSite(boolean asSites, String plan) {
    NodeAvailability zones = RepairPlannerTest.situation("1a 2a 3a 4b! 5b!");
    SiteGroups sites =
        new SiteGroups(
            Stream.of(List.of(1, 2, 3), List.of(4, 5))
                .map(site -> Places.newBuilder().addAllNodes(site).build())
                .toList());
    var cluster =
        new NodeAvailability(
            3, zones.nodes(), Set.of(), zones.placement(), asSites ? sites : SiteGroups.NONE);
    assertThat(
            text(
                new RepairPlanner(
                        IN_TWO_ZONES, new ReportedReplicas.Copies(Set.of(), Set.of()), cluster)
                    .plan()))
        .isEqualTo(plan);
  }

  @Test
  void aReturnedFragmentIsListedAgainWithinTheGracePeriod() {
    var returned =
        new ReportedReplicas.Copies(Set.of(), Set.of(), ImmutableSetMultimap.of(3, NodeId.of(3)));
    assertThat(
            text(
                new RepairPlanner(
                        IN_TWO_ZONES, returned, RepairPlannerTest.situation("1a 2a? 3a 4b? 5b?"))
                    .plan()))
        .isEqualTo("fragment 3 to node3, drop [node4]");
  }

  private static String text(RepairAction action) {
    if (action instanceof RepairAction.Copy copy) {
      return "fragment " + copy.fragment() + " to " + copy.to() + ", drop " + copy.drop();
    }
    return action instanceof RepairAction.Wait wait
        ? "wait: " + wait.reason()
        : action.getClass().getSimpleName().toLowerCase(Locale.ROOT);
  }
}
