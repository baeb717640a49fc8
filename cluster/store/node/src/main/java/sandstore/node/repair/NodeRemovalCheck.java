// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import com.google.common.collect.Iterators;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.metadata.ReplicaCounts;
import sandstore.proto.Holding;
import sandstore.proto.RemovalRequest;
import sandstore.proto.RemovalResponse;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.FaultTolerance;

/** Finds the chunks that would be less safe than they must be, if a node were removed. */
record NodeRemovalCheck(Namespace namespace, NodeAvailability now) {
  /** One entry for each member, sorted by name. It trusts the reports, and asks no node. */
  List<Holding> holdings(ReportedReplicas reported) {
    ReplicaCounts counts = namespace.replicaCounts();
    return now.nodes().keySet().stream()
        .map(node ->
            Holding.newBuilder()
                .setNode(node.name())
                .setChunks(counts.chunksOn(node))
                .setOnlyCopies(
                    counts.chunks(list ->
                        list.has(node) && list.count(other -> true) <= list.redundancy().needed()))
                .setMissed(DrainProgress.chunksLeft(namespace, node, reported, now.leaving(node)))
                .build())
        .toList();
  }

  /**
   * Whether a chunk needs what a node has of it.
   *
   * @param unlisted whether the node has reported a copy or fragment that is not listed
   * @param after the cluster in which that node is draining
   */
  static boolean isNeeded(
      PlacedChunk chunk,
      NodeId node,
      boolean unlisted,
      Set<NodeId> faulty,
      NodeAvailability after) {
    if (!unlisted || chunk.replicas().contains(node)) {
      return after.holdsBack(chunk.list(), node, faulty);
    }
    if (!chunk.redundancy().isCoded()) {
      return after.holdsBack(chunk.list().with(node), node, faulty);
    }
    Set<NodeId> sound =
        chunk.nodes().stream()
            .filter(other -> after.serves(other) && !faulty.contains(other))
            .collect(Collectors.toSet());
    return !ExcessReplicas.isExcess(chunk, node, sound, after);
  }

  /** Checks the next chunks of a node, by what their other nodes answer now. */
  CompletableFuture<RemovalResponse> audit(
      RemovalRequest request, ReportedReplicas reported, RepairPeers peers) {
    NodeId node = new NodeId(request.getNode());
    NodeAvailability after = now.leaving(node);
    Set<ChunkKey> unlisted = reported.unlistedOn(node);
    Iterator<PlacedChunk> rest =
        Iterators.filter(
            namespace.chunksAfter(request.hasAfter() ? request.getAfter() : null),
            chunk -> chunk.replicas().contains(node) || unlisted.contains(chunk.name().toKey()));
    List<PlacedChunk> page = new ArrayList<>();
    long bytes = 0;
    boolean refused = false;
    while (rest.hasNext()
        && page.size() < ReplicaAudit.MAX_CHUNKS
        && bytes < ReplicaAudit.MAX_BYTES) {
      PlacedChunk chunk = rest.next();
      page.add(chunk);
      refused |= isNeeded(chunk, node, true, Set.of(), after);
      bytes += request.getReadBytes() ? chunk.bytesOnNode() : 0;
    }
    RemovalResponse.Builder response = RemovalResponse.newBuilder();
    if (rest.hasNext()) {
      response.setNext(page.get(page.size() - 1).name().toProto());
    }
    return new ReplicaAudit(peers, now)
        .findSound(page, request.getReadBytes() && !refused)
        .thenApply(sound -> {
          page.forEach(
              chunk -> count(response, chunk, node, sound.get(chunk.name().toProto()), after));
          return response.build();
        });
  }

  private void count(
      RemovalResponse.Builder response,
      PlacedChunk chunk,
      NodeId node,
      Set<NodeId> sound,
      NodeAvailability after) {
    Predicate<NodeId> others = other -> sound.contains(other) && !other.equals(node);
    FaultTolerance left = after.lastingRule().survives(chunk.list(), others);
    Set<NodeId> faulty = Sets.difference(Set.copyOf(chunk.nodes()), sound);
    Holding.Builder holding = response.getHoldingBuilder().setNode(node.name());
    holding.setChunks(holding.getChunks() + 1);
    if (isNeeded(chunk, node, true, faulty, after)) {
      holding.setMissed(holding.getMissed() + 1);
      holding.setOnlyCopies(holding.getOnlyCopies() + (left.isAvailable() ? 0 : 1));
      response.setDamaged(
          response.getDamaged()
              + faulty.stream().filter(other -> now.serves(other) && !other.equals(node)).count());
    }
    FaultTolerance before =
        after
            .lastingRule()
            .survives(chunk.list(), others.or(node::equals))
            .and(now.goalWith(node, chunk.redundancy()));
    if (!left.covers(before)) {
      FaultTolerance worst =
          response.getLessSafe() == 0
              ? left
              : left.and(
                  new FaultTolerance(response.getSurvivesNodes(), response.getSurvivesZones()));
      response
          .setLessSafe(response.getLessSafe() + 1)
          .setSurvivesNodes(worst.nodes())
          .setSurvivesZones(worst.zones());
    }
  }
}
