package sandstore.node.placement;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.wire.NodeId;

/**
 * A chunk that needs copies: all of them when it is new, some when copies were lost.
 *
 * @param upload and {@code index}: the chunk
 * @param replicas copies wanted in all, those on {@code kept} among them
 * @param kept nodes that have it already
 * @param members all nodes of the cluster, in any order, alive or not
 * @param avoid nodes to be taken last
 */
public record PlacementRequest(
    String upload,
    int index,
    int replicas,
    List<NodeId> kept,
    List<PlacementCandidate> members,
    Set<NodeId> avoid) {
  public PlacementRequest {
    kept = List.copyOf(kept);
    members = List.copyOf(members);
    avoid = Set.copyOf(avoid);
  }

  /** A request for a new chunk. */
  public static PlacementRequest ofNew(
      String upload, int index, int replicas, List<PlacementCandidate> members, Set<NodeId> avoid) {
    return new PlacementRequest(upload, index, replicas, List.of(), members, avoid);
  }

  /** The zone of each node that has the chunk. */
  List<String> keptZones() {
    return members.stream()
        .filter(c -> kept.contains(c.node()))
        .map(PlacementCandidate::zone)
        .toList();
  }

  /** Copies to be added. */
  int missing() {
    return Math.max(0, replicas - kept.size());
  }

  /** The nodes that can take a copy, sorted by penalty and then by their score for this chunk. */
  List<PlacementCandidate> choice() {
    Map<NodeId, Long> scores = scores();
    return members.stream()
        .filter(c -> c.alive() && !kept.contains(c.node()))
        .sorted(
            Comparator.comparingInt(this::penalty)
                .thenComparing(c -> scores.get(c.node()))
                .thenComparing(PlacementCandidate::node))
        .toList();
  }

  /** The rendezvous score of each member for this chunk. Lower is better. */
  Map<NodeId, Long> scores() {
    long seed = RendezvousHash.seed(upload, index);
    Map<NodeId, Long> scores = new HashMap<>();
    members.forEach(c -> scores.put(c.node(), RendezvousHash.score(seed, c.node())));
    return scores;
  }

  /** 0 for a preferred node; higher for one that is low on space or should be avoided. */
  int penalty(PlacementCandidate c) {
    return (avoid.contains(c.node()) ? 2 : 0) + (c.low() ? 1 : 0);
  }

  /** The request that remains after these nodes were chosen. */
  PlacementRequest after(List<NodeId> chosen) {
    List<NodeId> all = new ArrayList<>(kept);
    all.addAll(chosen);
    return new PlacementRequest(upload, index, replicas, all, members, avoid);
  }
}
