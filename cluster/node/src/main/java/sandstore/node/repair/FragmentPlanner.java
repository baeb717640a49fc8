// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.metadata.ReplicaList;
import sandstore.node.placement.PlacementGroup;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;

/**
 * Decides what to do about one coded chunk, as {@link RepairPlanner} does for copies. Each fragment
 * needs a node of its own, and the plan repairs one fragment at a time. When all fragments exist,
 * it moves them between zones until the chunk meets its zone goal.
 */
record FragmentPlanner(PlacedChunk chunk, ReportedReplicas.Copies known, NodeAvailability now) {
  /**
   * @param sources listed nodes that are alive and have a sound fragment
   */
  RepairAction plan(List<NodeId> sources) {
    List<NodeId> nodes = chunk.replicas();
    int needed = chunk.redundancy().data();
    if (chunk.nodes().stream().filter(node -> !known.faulty().contains(node)).count() < needed) {
      return new RepairAction.Lost();
    }
    // A fragment without a node comes first, because a node that is gone may return.
    List<Integer> positions =
        IntStream.range(0, nodes.size())
            .filter(p -> !counts(nodes.get(p)))
            .boxed()
            .sorted(
                Comparator.comparing((Integer p) -> sources.contains(nodes.get(p)))
                    .thenComparing(p -> !nodes.get(p).equals(NodeId.NONE)))
            .toList();
    if (positions.isEmpty() && now.zoneGoal().isMissed(ReplicaList.of(chunk), this::counts)) {
      return spread(sources);
    }
    RepairAction otherwise = new RepairAction.Enough();
    for (int position : positions) {
      NodeId old = nodes.get(position);
      Optional<NodeId> to = now.canStore(old) ? Optional.of(old) : freeNode(old, now);
      if (sources.size() < needed && !sources.contains(old)) {
        otherwise = new RepairAction.Wait("too few nodes with a fragment are here");
      } else if (to.isEmpty()) {
        otherwise = new RepairAction.Wait("no node without a fragment can take it");
      } else {
        boolean moves = !old.equals(to.get()) && !old.equals(NodeId.NONE);
        return new RepairAction.Copy(
            sources, to.get(), moves ? List.of(old) : List.of(), position + 1);
      }
    }
    return otherwise;
  }

  /** Moves a fragment from the fullest zone to one that has at least two fewer. */
  private RepairAction spread(List<NodeId> sources) {
    List<NodeId> nodes = chunk.replicas();
    if (sources.isEmpty()) {
      return new RepairAction.Wait("too few nodes with a fragment are here");
    }
    NodeId old = Collections.max(sources, Comparator.comparingLong(n -> now.inZoneOf(n, nodes)));
    Optional<NodeId> to =
        freeNode(old, now.avoiding(now.inZonesWith(now.inZoneOf(old, nodes) - 1, nodes)));
    return to.isEmpty()
        ? new RepairAction.Wait("no node in another zone can take a fragment")
        : new RepairAction.Copy(sources, to.get(), List.of(old), nodes.indexOf(old) + 1);
  }

  private boolean counts(NodeId node) {
    return now.counts(node) && !known.faulty().contains(node);
  }

  private Optional<NodeId> freeNode(NodeId replaced, NodeAvailability among) {
    ChunkKey key = chunk.name().toKey();
    List<NodeId> counting =
        chunk.nodes().stream().filter(n -> counts(n) && !n.equals(replaced)).toList();
    var request =
        PlacementGroup.of(key.upload(), key.index())
            .request(
                chunk.replicas().size(),
                counting,
                among.candidates(chunk.replicas()),
                among.avoid());
    return now.placement().choose(request).stream().findFirst();
  }
}
