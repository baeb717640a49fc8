package sandstore.node.placement;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.proto.NodeChoice;
import sandstore.wire.NodeId;

/** Checks each reason against the policy itself, on random clusters from fixed seeds. */
class PlacementReasonsTest {
  private static final long ROOM = 1L << 40;

  private static PlacementRequest request(Random random) {
    List<PlacementCandidate> members = new ArrayList<>();
    Set<NodeId> avoid = new HashSet<>();
    int zones = 1 + random.nextInt(5);
    for (int n = 3 + random.nextInt(7); n > 0; n--) {
      members.add(
          new PlacementCandidate(
              NodeId.of(n),
              "zone" + random.nextInt(zones),
              random.nextInt(6) > 0,
              random.nextInt(6) > 0 ? ROOM : 0));
      if (random.nextInt(6) == 0) {
        avoid.add(NodeId.of(n));
      }
    }
    List<NodeId> kept = random.nextBoolean() ? List.of() : List.of(NodeId.of(1));
    return new PlacementRequest(
        Long.toHexString(random.nextLong()),
        random.nextInt(100),
        2 + random.nextInt(3),
        kept,
        members,
        avoid);
  }

  @ParameterizedTest
  @CsvSource({"spread, ZONE", "copyset, COPYSET", "random, RANK"})
  void eachReasonIsWhatKeptItsNodeOut(String name, NodeChoice.Reason typical) {
    PlacementPolicy policy = PlacementPolicy.named(name);
    Set<NodeChoice.Reason> seen = EnumSet.noneOf(NodeChoice.Reason.class);
    for (int seed = 0; seed < 1_000; seed++) {
      PlacementRequest request = request(new Random(seed));
      List<NodeId> chosen = policy.choose(request);
      List<NodeChoice> choices = policy.explain(request, chosen, node -> "draining");
      assertThat(choices)
          .extracting(NodeChoice::getRank)
          .containsExactlyElementsOf(
              IntStream.rangeClosed(1, request.members().size()).boxed().toList());
      for (NodeChoice choice : choices) {
        assertThat(holds(choice, request, chosen, policy)).as("seed %s: %s", seed, choice).isTrue();
        seen.add(choice.getReason());
      }
    }
    assertThat(seen)
        .contains(
            typical,
            NodeChoice.Reason.RANK,
            NodeChoice.Reason.LOW_SPACE,
            NodeChoice.Reason.AVOIDED,
            NodeChoice.Reason.UNFIT,
            NodeChoice.Reason.HAS_COPY);
  }

  /**
   * The policy {@code random} goes by the order of the nodes alone, so it shows what that order
   * would give.
   */
  private static boolean holds(
      NodeChoice choice, PlacementRequest request, List<NodeId> chosen, PlacementPolicy policy) {
    NodeId node = new NodeId(choice.getNode());
    PlacementCandidate member =
        request.members().stream().filter(one -> one.node().equals(node)).findFirst().orElseThrow();
    List<NodeId> order = request.choice().stream().map(PlacementCandidate::node).toList();
    boolean overtaken =
        chosen.stream().anyMatch(winner -> order.indexOf(winner) > order.indexOf(node));
    boolean betterHash =
        chosen.stream().anyMatch(winner -> score(request, winner) > score(request, node));
    List<String> zones = request.after(chosen).keptZones();
    return chosen.contains(node) == (choice.getReason() == NodeChoice.Reason.CHOSEN)
        && switch (choice.getReason()) {
          case CHOSEN -> true;
          case HAS_COPY -> request.kept().contains(node);
          case UNFIT -> !member.alive() && choice.getDetail().equals("draining");
          case RANK -> member.alive() && !betterHash && !overtaken;
          case LOW_SPACE -> member.freeBytes() == 0 && betterHash && !overtaken;
          case AVOIDED -> request.avoid().contains(node) && betterHash && !overtaken;
          case ZONE ->
              overtaken
                  && policy.usesZones()
                  && zones.contains(member.zone())
                  && choice.getDetail().equals(member.zone());
          case COPYSET -> overtaken && policy instanceof CopysetPlacement;
          case SITE, UNRECOGNIZED -> false;
        };
  }

  private static long score(PlacementRequest request, NodeId node) {
    return Objects.requireNonNull(request.scores().get(node));
  }
}
