// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.placement.PlacementGroup;
import sandstore.proto.CopyReason;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ReplicaList;

/**
 * Decides what to do about one coded chunk, as {@link RepairPlanner} does for copies. Each fragment
 * needs a node of its own, and the plan repairs one fragment at a time. When all fragments exist,
 * it moves them between zones until the chunk meets its zone goal.
 *
 * <p>A chunk lists one node for each fragment, so a new fragment takes the old one off the list.
 *
 * <ul>
 *   <li>No fragment leaves its site if the chunk would then not survive the loss of some site.
 *   <li>A fragment leaves a live node only if {@link SafetyRule} allows that.
 *   <li>The fragment on a node that is gone stays on its disk. If the node returns and the chunk
 *       needs that fragment, it is listed again.
 * </ul>
 */
record FragmentPlanner(PlacedChunk chunk, ReportedReplicas.Copies known, NodeAvailability now) {
  /**
   * @param sources listed nodes that are alive and have a sound fragment
   */
  RepairAction plan(List<NodeId> sources) {
    List<NodeId> nodes = chunk.replicas();
    int needed = chunk.redundancy().data();
    Optional<RepairAction> listAgain =
        sources.size() < needed ? listAgain(sources) : Optional.empty();
    if (listAgain.isPresent()) {
      return listAgain.get();
    }
    if (chunk.list().count(this::isSound) < needed) {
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
    if (positions.isEmpty() && now.rule().missesZones(chunk.list(), this::counts)) {
      return spread(sources);
    }
    RepairAction otherwise = new RepairAction.Enough();
    for (int position : positions) {
      NodeId old = nodes.get(position);
      Optional<CopyTarget> to =
          now.canStore(old) ? Optional.of(new CopyTarget(old)) : target(position, now);
      if (sources.size() < needed && !sources.contains(old)) {
        otherwise = new RepairAction.Wait("too few nodes with a fragment are here");
      } else if (to.isEmpty()) {
        otherwise = new RepairAction.Wait("no node without a fragment can take it");
      } else {
        return move(
            position,
            to.get().node(),
            sources,
            reasons().shortage(old.equals(NodeId.NONE) ? List.of() : List.of(old), to.get()));
      }
    }
    return otherwise;
  }

  /**
   * The chunk cannot be read now. So an unlisted fragment replaces one that is out of reach. A
   * fragment can be damaged, so a node that has failed comes last.
   */
  private Optional<RepairAction> listAgain(List<NodeId> sources) {
    var useful =
        known.unlistedFragments().entries().stream()
            .filter(held -> held.getKey() <= chunk.replicas().size())
            .filter(held -> !sources.contains(chunk.replicas().get(held.getKey() - 1)))
            .filter(
                held -> now.serves(held.getValue()) && !chunk.replicas().contains(held.getValue()))
            .toList();
    boolean helps =
        sources.size() + useful.stream().map(Map.Entry::getKey).distinct().count()
            >= chunk.redundancy().data();
    return useful.stream()
        .filter(held -> helps)
        .min(Comparator.comparing(held -> now.avoid().contains(held.getValue())))
        .map(held ->
            move(
                held.getKey() - 1,
                held.getValue(),
                List.of(held.getValue()),
                reasons().returned(held.getValue())));
  }

  private RepairAction move(int position, NodeId to, List<NodeId> sources, CopyReason reason) {
    NodeId old = chunk.replicas().get(position);
    boolean moves = !old.equals(to) && !old.equals(NodeId.NONE);
    return new RepairAction.Copy(
        sources, to, moves ? List.of(old) : List.of(), position + 1, reason);
  }

  private CopyReasons reasons() {
    return new CopyReasons(chunk, known, now);
  }

  /** Moves a fragment from the fullest zone to one that has at least two fewer. */
  private RepairAction spread(List<NodeId> sources) {
    List<NodeId> nodes = chunk.replicas();
    if (sources.isEmpty()) {
      return new RepairAction.Wait("too few nodes with a fragment are here");
    }
    NodeId old =
        Collections.max(
            sources,
            Comparator.comparingLong((NodeId n) -> now.inZoneOf(n, nodes))
                .thenComparing(n -> known.unlistedFragments().containsKey(nodes.indexOf(n) + 1)));
    Set<NodeId> crowded = now.inZonesWith(now.inZoneOf(old, nodes) - 1, nodes);
    return target(nodes.indexOf(old), now.avoiding(crowded))
        .map(to -> move(nodes.indexOf(old), to.node(), sources, reasons().spread(to, crowded)))
        .orElse(new RepairAction.Wait("no node in another zone can take a fragment"));
  }

  private boolean counts(NodeId node) {
    return now.counts(node) && isSound(node);
  }

  /** Whether the node's disk has a sound fragment, as far as the leader knows. It may be down. */
  private boolean isSound(NodeId node) {
    return now.nodes().containsKey(node) && !known.faulty().contains(node);
  }

  /** Whether the fragment at this position, from 0, may be listed on another node instead. */
  boolean mayMove(int position, NodeId to) {
    ReplicaList before = chunk.list();
    ReplicaList after = before.moved(position, to);
    if (after.lags(now.sites())
        && !before.lags(now.sites())
        && isSound(before.nodes().get(position))) {
      return false;
    }
    return !now.serves(before.nodes().get(position))
        || now.lastingRule().allows(before, this::isSound, after, this::isSound);
  }

  /** First choice is a node that has this fragment already. Then the placement policy decides. */
  private Optional<CopyTarget> target(int position, NodeAvailability among) {
    List<NodeId> excluded =
        among.nodes().keySet().stream()
            .filter(node -> chunk.replicas().contains(node) || !mayMove(position, node))
            .toList();
    Optional<NodeId> holder =
        known.unlistedFragments().get(position + 1).stream()
            .filter(node -> among.canStore(node) && !excluded.contains(node))
            .findFirst();
    if (holder.isPresent()) {
      return holder.map(CopyTarget::new);
    }
    ChunkKey key = chunk.name().toKey();
    NodeId replaced = chunk.replicas().get(position);
    List<NodeId> counting =
        chunk.nodes().stream().filter(n -> counts(n) && !n.equals(replaced)).toList();
    var request =
        PlacementGroup.of(key.upload(), key.index())
            .request(chunk.replicas().size(), counting, among.candidates(excluded), among.avoid());
    return CopyTarget.choose(
        request,
        now,
        node ->
            reasons().whyUnfit(node).isEmpty() && excluded.contains(node)
                ? "a less safe place"
                : reasons().whyUnfit(node));
  }
}
