// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.repair.RepairPeers;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.CommitFile;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.SiteGroups;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.PackedChunkList;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.ReplicaList;
import sandstore.wire.erasure.FragmentChecksums;
import sandstore.wire.member.NodeAbilities;
import sandstore.wire.member.NodeCondition;

/**
 * Checks the chunks of a file before its commit: which of the replicas that the client lists exist,
 * with the right length and checksum. Only those enter the log.
 *
 * @param minReplicas the copies that a commit requires, unless the chunk wants fewer
 * @param abilities of the members; a new chunk lists only nodes that count as a copy
 */
record ChunkVerification(
    RepairPeers peers, IntSupplier minReplicas, Supplier<Map<NodeId, NodeAbilities>> abilities) {
  /** A node that does not answer in this time does not count. */
  private static final long ANSWER_MILLIS = 1500;

  /** Keeps the size of the answer below the limit for a message. */
  static final int MAX_IDS = 8192;

  /**
   * Returns the commit with only the replicas that exist. Fails with {@code INSUFFICIENT_REPLICAS}
   * if a chunk has too few, or has lost those that the loss of a site would leave.
   *
   * @param namespace knows how the chunks are stored that the file already has
   */
  CompletableFuture<CommitFile> verify(CommitFile commit, Namespace namespace) {
    if (commit.getChunksCount() == 0 && !commit.hasPacked()) {
      return CompletableFuture.completedFuture(commit);
    }
    SiteGroups sites = peers.sites().groups();
    SiteGroups required =
        sites.isEmpty() || (!commit.getConvert() && namespace.isAsync(commit.getPath()))
            ? SiteGroups.NONE
            : sites;
    List<ChunkRef> chunks =
        chunks(commit).stream().map(chunk -> asStored(chunk, namespace)).toList();
    Map<String, List<ChunkRef>> byNode = new TreeMap<>();
    for (ChunkRef chunk : chunks) {
      for (String node : ChunkRefs.nodes(chunk)) {
        byNode.computeIfAbsent(node, n -> new ArrayList<>()).add(chunk);
      }
    }
    Map<String, Map<ChunkId, Integer>> sound = new HashMap<>();
    List<CompletableFuture<?>> answers = new ArrayList<>();
    byNode.forEach((node, listed) -> {
      Map<ChunkId, Integer> onNode = new ConcurrentHashMap<>();
      sound.put(node, onNode);
      for (List<ChunkRef> some : Lists.partition(listed, MAX_IDS)) {
        var answer = peers.soundReplicas(new NodeId(node), ANSWER_MILLIS, some, false);
        answers.add(answer.thenAccept(onNode::putAll));
      }
    });
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .thenApply(done -> with(commit, keepSound(chunks, sound, namespace, required)));
  }

  /** A client of the first release drops the redundancy of the chunks that an append keeps. */
  private static ChunkRef asStored(ChunkRef chunk, Namespace namespace) {
    PlacedChunk known = namespace.chunk(chunk.getId());
    if (known == null || known.redundancy().isDefault()) {
      return chunk;
    }
    ChunkRef stored = known.toProto();
    return chunk.toBuilder()
        .setData(stored.getData())
        .setParity(stored.getParity())
        .clearReplicas()
        .addAllReplicas(stored.getReplicasList())
        .build();
  }

  static List<ChunkRef> chunks(CommitFile commit) {
    return List.copyOf(
        PackedChunkList.plainOrPacked(
            commit.getChunksList(), commit.getPacked(), commit.getChunkSize(), commit.getLength()));
  }

  /** Whether the first release would store the chunks of this commit in another way. */
  static boolean usesPolicy(CommitFile commit) {
    return commit.hasPolicy()
        || commit.getConvert()
        || commit.getPacked().getStoredCount() > 0
        || commit.getPacked().getPlacesList().stream().anyMatch(places -> places.getData() != 0)
        || commit.getChunksList().stream()
            .anyMatch(chunk -> chunk.getData() != 0 || chunk.getPlain() != 0);
  }

  /**
   * Refuses a commit if one of its chunks was marked as garbage. Its replicas are being deleted, so
   * a retry cannot succeed.
   *
   * @throws DefiniteFailure {@code BAD_REQUEST}
   */
  static void refuseGarbage(CommitFile commit, Namespace namespace) {
    for (ChunkRef chunk : chunks(commit)) {
      if (namespace.isGarbage(chunk.getId())) {
        throw new DefiniteFailure(
            Failure.Code.BAD_REQUEST,
            "chunk %s was collected as garbage before the commit: store the file again"
                .formatted(chunk.getId().getIndex()));
      }
    }
  }

  /** A chunk that a file has already only must be readable: the commit does not change its risk. */
  private List<ChunkRef> keepSound(
      List<ChunkRef> chunks,
      Map<String, Map<ChunkId, Integer>> sound,
      Namespace namespace,
      SiteGroups sites) {
    List<ChunkRef> verified = new ArrayList<>();
    int minimum = minReplicas.getAsInt();
    Map<NodeId, NodeAbilities> members = abilities.get();
    ShortChunks lacking = new ShortChunks(minimum, sites);
    for (ChunkRef chunk : chunks) {
      Redundancy redundancy = Redundancy.of(chunk);
      boolean isNew = !namespace.isReferenced(chunk.getId());
      List<String> nodes = new ArrayList<>();
      Map<Integer, Integer> checksums = new HashMap<>();
      for (String node : chunk.getReplicasList()) {
        Integer crc32c = sound.getOrDefault(node, Map.of()).get(chunk.getId());
        if (crc32c != null && !nodes.contains(node) && (!isNew || countsAsCopy(node, members))) {
          nodes.add(node);
          checksums.put(nodes.size(), crc32c);
        } else if (redundancy.isCoded()) {
          nodes.add("");
        }
      }
      ChunkRef kept = chunk.toBuilder().clearReplicas().addAllReplicas(nodes).build();
      int needed = isNew ? redundancy.neededToCommit(minimum) : redundancy.needed();
      if (checksums.size() < needed) {
        lacking.add(chunk, kept, needed);
      } else if (isNew && ReplicaList.of(kept).lags(sites) && !ReplicaList.of(chunk).lags(sites)) {
        lacking.addLagging(chunk, kept);
      } else if (redundancy.isCoded() && isNew && !FragmentChecksums.fit(chunk, checksums)) {
        throw new DefiniteFailure(
            Failure.Code.CHUNK_CORRUPT,
            "the fragments of chunk %s do not match its checksum; the file was not written"
                .formatted(chunk.getId().getIndex()));
      }
      verified.add(kept);
    }
    lacking.refuse();
    return verified;
  }

  /** The node has just answered, so its missing heartbeats do not matter. */
  private static boolean countsAsCopy(String node, Map<NodeId, NodeAbilities> members) {
    return members
        .getOrDefault(new NodeId(node), NodeAbilities.HEALTHY)
        .without(NodeCondition.UNREACHABLE)
        .countsAsCopy();
  }

  private static CommitFile with(CommitFile commit, List<ChunkRef> chunks) {
    CommitFile.Builder verified = commit.toBuilder().clearChunks().clearPacked();
    return (chunks.size() > PackedChunkList.MAX_UNPACKED
            ? verified.setPacked(PackedChunkList.pack(chunks))
            : verified.addAllChunks(chunks))
        .build();
  }
}
