package sandstore.node.placement;

import com.google.auto.service.AutoService;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import sandstore.proto.NodeChoice;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.PlacementName;

/**
 * Places all copies of a chunk on one of a few fixed sets of nodes (Cidon et al., "Copysets:
 * Reducing the Frequency of Data Loss in Cloud Storage", USENIX ATC 2013, section 3). If every
 * possible set is in use, almost any simultaneous failure of enough nodes loses a chunk. With few
 * sets, most such failures lose nothing, but the rare loss is larger.
 *
 * <p>The policy permutes the nodes and cuts the permutation into sets. It repeats that until each
 * node shares chunks with {@link #SCATTER_WIDTH} others, which can all help to replace it. The
 * permutations come from a hash of the names, so the sets depend on membership and not on health.
 * Unlike in the paper, each set spans as many zones as possible.
 */
@AutoService({PlacementPolicy.class, PlacementName.class})
public final class CopysetPlacement implements PlacementPolicy {
  /** About how many other nodes share chunks with one node. */
  static final int SCATTER_WIDTH = 4;

  /** The sets of the last request. They change only with the members or the replica count. */
  private record Cached(Map<NodeId, String> zones, int replicas, Set<Set<NodeId>> sets) {}

  private volatile Cached cached = new Cached(Map.of(), 0, Set.of());

  @Override
  public String name() {
    return "copyset";
  }

  @Override
  public String description() {
    return "uses few distinct sets of nodes, so failures rarely hit all copies";
  }

  @Override
  public boolean usesZones() {
    return true;
  }

  /**
   * Picks the set with the most existing replicas, then with the most preferred nodes. {@link
   * SpreadPlacement} adds any nodes that are still missing. It chooses all nodes if the set would
   * survive fewer zone failures.
   */
  @Override
  public Placement choose(PlacementRequest request) {
    PlacementRequest whole = request.after(List.of());
    Set<NodeId> best = bestSet(request);
    SpreadPlacement spread = new SpreadPlacement();
    return survivesLess(
            whole.after(within(best, whole).nodes()), whole.after(spread.choose(whole).nodes()))
        ? spread.choose(request)
        : within(best, request);
  }

  private Set<NodeId> bestSet(PlacementRequest request) {
    List<NodeId> preferred =
        new RankedChoice(request)
            .left().stream()
                .filter(c -> request.penalty(c) == 0)
                .map(PlacementCandidate::node)
                .toList();
    Map<NodeId, Long> scores = request.scores();
    Comparator<Set<NodeId>> bestFirst =
        Comparator.comparingInt((Set<NodeId> set) -> -common(set, request.kept()))
            .thenComparingInt(set -> -common(set, preferred))
            .thenComparingLong(set -> score(scores, set));
    return cached(request).stream().min(bestFirst).orElse(Set.of());
  }

  private static Placement within(Set<NodeId> set, PlacementRequest request) {
    RankedChoice choice = new RankedChoice(request);
    for (PlacementCandidate c : choice.left()) {
      if (choice.isOpen() && request.penalty(c) == 0 && set.contains(c.node())) {
        choice.take(c, NodeChoice.Reason.COPYSET);
      }
    }
    return SpreadPlacement.complete(request, choice);
  }

  /** A request does not say how many nodes a read needs, so this compares every number. */
  private static boolean survivesLess(PlacementRequest one, PlacementRequest other) {
    List<String> zones = one.keptZones();
    List<String> otherZones = other.keptZones();
    // Only the number of nodes in each zone matters, and it is usually the same.
    return !sizes(zones).equals(sizes(otherZones))
        && IntStream.rangeClosed(1, zones.size())
            .anyMatch(needed ->
                FaultTolerance.of(zones, needed).zones()
                    < FaultTolerance.of(otherZones, needed).zones());
  }

  private static List<Integer> sizes(List<String> zones) {
    return zones.stream().map(zone -> Collections.frequency(zones, zone)).sorted().toList();
  }

  private Set<Set<NodeId>> cached(PlacementRequest request) {
    Map<NodeId, String> zones = new HashMap<>();
    request.members().forEach(c -> zones.put(c.node(), c.zone()));
    Cached last = cached;
    if (last.replicas() != request.replicas() || !last.zones().equals(zones)) {
      last = new Cached(zones, request.replicas(), sets(request.members(), request.replicas()));
      cached = last;
    }
    return last.sets();
  }

  private static int common(Set<NodeId> set, List<NodeId> nodes) {
    return (int) nodes.stream().filter(set::contains).count();
  }

  /** The score of a set for one chunk: the sum of the scores of its nodes. */
  private static long score(Map<NodeId, Long> scores, Set<NodeId> set) {
    return set.stream().mapToLong(n -> scores.getOrDefault(n, 0L)).sum();
  }

  /** All copysets. If the last set of a permutation is too small, it takes nodes from the start. */
  static Set<Set<NodeId>> sets(List<PlacementCandidate> members, int replicas) {
    Set<Set<NodeId>> sets = new LinkedHashSet<>();
    int permutations = replicas < 2 ? 1 : (SCATTER_WIDTH + replicas - 2) / (replicas - 1);
    for (int permutation = 0; permutation < permutations; permutation++) {
      List<PlacementCandidate> all = permutation(members, permutation);
      List<PlacementCandidate> left = new ArrayList<>(all);
      while (!left.isEmpty()) {
        sets.add(cut(left, all, replicas));
      }
    }
    return sets;
  }

  private static List<PlacementCandidate> permutation(
      List<PlacementCandidate> members, int permutation) {
    long seed = RendezvousHash.seed("row", permutation);
    return members.stream()
        .sorted(
            Comparator.comparingLong((PlacementCandidate c) -> RendezvousHash.score(seed, c.node()))
                .thenComparing(PlacementCandidate::node))
        .toList();
  }

  private static Set<NodeId> cut(
      List<PlacementCandidate> left, List<PlacementCandidate> all, int replicas) {
    Set<NodeId> set = new LinkedHashSet<>();
    Map<String, Integer> inZone = new HashMap<>();
    while (set.size() < Math.min(replicas, all.size())) {
      List<PlacementCandidate> from =
          left.isEmpty() ? all.stream().filter(c -> !set.contains(c.node())).toList() : left;
      PlacementCandidate next = next(from, inZone);
      left.remove(next);
      inZone.merge(next.zone(), 1, Integer::sum);
      set.add(next.node());
    }
    return set;
  }

  /**
   * The first node from the zone that the set uses least. A tie goes to the zone with the most
   * nodes left, or the last sets would all be in one zone.
   */
  private static PlacementCandidate next(
      List<PlacementCandidate> from, Map<String, Integer> inZone) {
    Map<String, Integer> left = new HashMap<>();
    from.forEach(c -> left.merge(c.zone(), 1, Integer::sum));
    return from.stream()
        .min(
            Comparator.comparingInt((PlacementCandidate c) -> inZone.getOrDefault(c.zone(), 0))
                .thenComparingInt(c -> -left.getOrDefault(c.zone(), 0)))
        .orElseThrow();
  }
}
