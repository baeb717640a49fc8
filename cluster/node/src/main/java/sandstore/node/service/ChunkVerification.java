package sandstore.node.service;

import com.google.common.collect.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import sandstore.node.metadata.Namespace;
import sandstore.node.repair.RepairCalls;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.CommitFile;
import sandstore.proto.Failure;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.PackedChunkList;

/**
 * Checks the chunks of a file before its commit: which of the replicas that the client lists exist,
 * with the right length and checksum. Only those enter the log.
 */
record ChunkVerification(Channels channels, int minReplicas) {
  /** A node that does not answer in this time does not count. */
  private static final long ANSWER_MILLIS = 1500;

  /** Keeps the size of the answer below the limit for a message. */
  private static final int MAX_IDS = 8192;

  /**
   * Returns the commit with only the replicas that exist. Fails with {@code INSUFFICIENT_REPLICAS}
   * if a chunk has too few.
   */
  CompletableFuture<CommitFile> verify(CommitFile commit) {
    RepairCalls calls = new RepairCalls(channels);
    List<ChunkRef> chunks = chunks(commit);
    Map<String, List<ChunkRef>> byNode = new TreeMap<>();
    for (ChunkRef chunk : chunks) {
      for (String node : chunk.getReplicasList()) {
        byNode.computeIfAbsent(node, n -> new ArrayList<>()).add(chunk);
      }
    }
    Map<String, Set<ChunkId>> sound = new HashMap<>();
    List<CompletableFuture<?>> answers = new ArrayList<>();
    byNode.forEach(
        (node, listed) -> {
          Set<ChunkId> onNode = ConcurrentHashMap.newKeySet();
          sound.put(node, onNode);
          for (List<ChunkRef> some : Lists.partition(listed, MAX_IDS)) {
            var answer = calls.soundReplicas(new NodeId(node), ANSWER_MILLIS, some);
            answers.add(answer.thenAccept(onNode::addAll));
          }
        });
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .thenApply(done -> keepSound(commit, chunks, sound));
  }

  private static List<ChunkRef> chunks(CommitFile commit) {
    return List.copyOf(
        PackedChunkList.plainOrPacked(
            commit.getChunksList(), commit.getPacked(), commit.getChunkSize(), commit.getLength()));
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

  private CommitFile keepSound(
      CommitFile commit, List<ChunkRef> chunks, Map<String, Set<ChunkId>> sound) {
    List<ChunkRef> kept = new ArrayList<>(chunks.size());
    for (ChunkRef chunk : chunks) {
      List<String> nodes =
          chunk.getReplicasList().stream()
              .filter(n -> sound.getOrDefault(n, Set.of()).contains(chunk.getId()))
              .distinct()
              .toList();
      if (nodes.size() < minReplicas) {
        throw new DefiniteFailure(
            Failure.Code.INSUFFICIENT_REPLICAS,
            "chunk %s has %s verified copies, and needs %s; nothing is visible"
                .formatted(chunk.getId().getIndex(), nodes.size(), minReplicas));
      }
      kept.add(chunk.toBuilder().clearReplicas().addAllReplicas(nodes).build());
    }
    CommitFile.Builder verified = commit.toBuilder().clearChunks().clearPacked();
    return (kept.size() > PackedChunkList.MAX_UNPACKED
            ? verified.setPacked(PackedChunkList.pack(kept))
            : verified.addAllChunks(kept))
        .build();
  }
}
