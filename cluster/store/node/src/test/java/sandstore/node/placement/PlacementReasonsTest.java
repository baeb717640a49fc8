package sandstore.node.placement;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static sandstore.proto.NodeChoice.Reason.AVOIDED;
import static sandstore.proto.NodeChoice.Reason.CHOSEN;
import static sandstore.proto.NodeChoice.Reason.COPYSET;
import static sandstore.proto.NodeChoice.Reason.HAS_COPY;
import static sandstore.proto.NodeChoice.Reason.LOW_SPACE;
import static sandstore.proto.NodeChoice.Reason.RANK;
import static sandstore.proto.NodeChoice.Reason.UNFIT;
import static sandstore.proto.NodeChoice.Reason.ZONE;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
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
  @MethodSource("sandstore.wire.chunk.PlacementName#all")
  void eachReasonIsWhatKeptItsNodeOut(String name) {
    assertThatCode(() -> checkedReasons(PlacementPolicy.named(name))).doesNotThrowAnyException();
  }

  @Test
  void theRankedPoliciesGiveEachKindOfReason() {
    Set<NodeChoice.Reason> common = EnumSet.of(CHOSEN, RANK, LOW_SPACE, AVOIDED, UNFIT, HAS_COPY);
    assertThat(checkedReasons(new RandomPlacement())).isEqualTo(common);
    assertThat(checkedReasons(new SpreadPlacement())).containsAll(common).contains(ZONE);
    assertThat(checkedReasons(new CopysetPlacement())).containsAll(common).contains(ZONE, COPYSET);
  }

  @Test
  void aSlowNodeIsNotSaidToHaveFailed() {
    List<PlacementCandidate> members =
        IntStream.rangeClosed(1, 3)
            .mapToObj(n -> new PlacementCandidate(NodeId.of(n), "zone" + n, true, ROOM))
            .toList();
    NodeId best = PlacementRequest.ofNew("a", 0, 2, members, Set.of()).byRank().get(0).node();
    PlacementRequest request = PlacementRequest.ofNew("a", 0, 2, members, Set.of(best));

    NodeChoice choice = new SpreadPlacement().choose(request).choices(request, n -> "slow").get(0);

    assertThat(choice.getReason()).isEqualTo(UNFIT);
    assertThat(choice.getDetail()).isEqualTo("slow");
  }

  /** Checks the choice of all missing copies, and that of the next one, which repair asks for. */
  private static Set<NodeChoice.Reason> checkedReasons(PlacementPolicy policy) {
    Set<NodeChoice.Reason> seen = EnumSet.noneOf(NodeChoice.Reason.class);
    for (int seed = 0; seed < 1_000; seed++) {
      PlacementRequest whole = request(new Random(seed));
      assertThat(policy.choose(whole.onlyNext()).nodes())
          .isEqualTo(policy.choose(whole).nodes().stream().limit(1).toList());
      for (PlacementRequest request : List.of(whole, whole.onlyNext())) {
        Placement placement = policy.choose(request);
        List<NodeChoice> choices =
            placement.choices(request, node -> member(request, node).alive() ? "" : "draining");
        if (!choices.isEmpty()) {
          assertThat(choices)
              .extracting(NodeChoice::getRank)
              .containsExactlyElementsOf(
                  IntStream.rangeClosed(1, request.members().size()).boxed().toList());
        }
        for (NodeChoice choice : choices) {
          assertThat(holds(choice, request, placement.nodes(), policy))
              .as("seed %s: %s", seed, choice)
              .isTrue();
          seen.add(choice.getReason());
        }
      }
    }
    return seen;
  }

  private static PlacementCandidate member(PlacementRequest request, NodeId node) {
    return request.members().stream()
        .filter(one -> one.node().equals(node))
        .findFirst()
        .orElseThrow();
  }

  /**
   * The policy {@code random} goes by the order of the nodes alone, so it shows what that order
   * would give.
   */
  private static boolean holds(
      NodeChoice choice, PlacementRequest request, List<NodeId> chosen, PlacementPolicy policy) {
    NodeId node = new NodeId(choice.getNode());
    PlacementCandidate member = member(request, node);
    List<NodeId> order =
        new RankedChoice(request).left().stream().map(PlacementCandidate::node).toList();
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
          case SITE, PART, UNRECOGNIZED -> false;
        };
  }

  private static long score(PlacementRequest request, NodeId node) {
    return Objects.requireNonNull(request.scores().get(node));
  }
}
