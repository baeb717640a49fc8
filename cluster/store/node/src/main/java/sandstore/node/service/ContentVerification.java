// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Table;
import com.google.common.collect.Tables;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import sandstore.node.metadata.EqualFiles;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.repair.RepairPeers;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkState;
import sandstore.proto.StatChunksRequest;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.erasure.FragmentChecksums;
import sandstore.wire.member.NodeAbilities;

/**
 * Lets the nodes read all replicas of a file before another file shares them. The user holds the
 * good bytes now, and may delete them after the put. Thread-safe.
 */
final class ContentVerification {
  private static final long ANSWER_MILLIS = 3000;
  private static final long BYTES_PER_MILLI = 10_000;

  private final RepairPeers peers;
  private final Supplier<Map<NodeId, NodeAbilities>> abilities;
  private final IntSupplier minReplicas;

  /** Concurrent commits share one verification, by the id of the content. */
  private final Map<Long, CompletableFuture<Table<ChunkId, NodeId, ChunkState>>> running =
      new ConcurrentHashMap<>();

  ContentVerification(
      RepairPeers peers, Supplier<Map<NodeId, NodeAbilities>> abilities, IntSupplier minReplicas) {
    this.peers = peers;
    this.abilities = abilities;
    this.minReplicas = minReplicas;
  }

  /**
   * Whether no replica is damaged or missing, and as many have answered as a new chunk needs.
   *
   * @param sites those replicas must survive the loss of each; empty for an asynchronous write
   */
  CompletableFuture<Boolean> isSound(EqualFiles.Candidate content, SiteGroups sites) {
    var states = running.computeIfAbsent(content.id(), id -> read(content.chunks()));
    return states
        .whenComplete((found, failure) -> running.remove(content.id(), states))
        .thenApply(found ->
            content.chunks().stream()
                .allMatch(
                    chunk -> isSound(chunk.toProto(), found.row(chunk.name().toProto()), sites)));
  }

  private boolean isSound(ChunkRef chunk, Map<NodeId, ChunkState> states, SiteGroups sites) {
    Redundancy redundancy = Redundancy.of(chunk);
    Map<Integer, Integer> checksums = new HashMap<>();
    states.values().forEach(state -> checksums.put(state.getId().getFragment(), state.getCrc32C()));
    boolean enough =
        redundancy.isCoded()
            ? states.size() > redundancy.data() && FragmentChecksums.fit(chunk, checksums)
            : states.size() >= redundancy.neededToCommit(minReplicas.getAsInt());
    return enough
        && states.values().stream().allMatch(state -> ChunkRefs.isSound(chunk, state))
        && sites.survivesAnySite(states.keySet(), redundancy.needed());
  }

  /** A silent node has no states in the result. */
  private CompletableFuture<Table<ChunkId, NodeId, ChunkState>> read(List<PlacedChunk> chunks) {
    long limit =
        ANSWER_MILLIS + chunks.stream().mapToLong(PlacedChunk::bytesOnNode).sum() / BYTES_PER_MILLI;
    Table<ChunkId, NodeId, ChunkState> found = Tables.synchronizedTable(HashBasedTable.create());
    List<CompletableFuture<?>> answers = new ArrayList<>();
    for (NodeId node : Maps.filterValues(abilities.get(), NodeAbilities::countsAsCopy).keySet()) {
      List<ChunkId> ids =
          chunks.stream()
              .filter(chunk -> chunk.replicas().contains(node))
              .map(chunk -> chunk.keyOn(node).toProto())
              .toList();
      for (List<ChunkId> some : Lists.partition(ids, ChunkVerification.MAX_IDS)) {
        var request = StatChunksRequest.newBuilder().addAllIds(some).setVerify(true).build();
        answers.add(
            peers
                .stat(node, limit, request)
                .thenAccept(answer ->
                    answer
                        .getStatesList()
                        .forEach(state ->
                            found.put(
                                state.getId().toBuilder().clearFragment().build(), node, state))));
      }
    }
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .handle((done, silent) -> found);
  }
}
