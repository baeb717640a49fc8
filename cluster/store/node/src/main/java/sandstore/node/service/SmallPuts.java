// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import com.google.protobuf.ByteString;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.journal.Journal;
import sandstore.node.observe.EventReporter;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkSent;
import sandstore.proto.CommitFile;
import sandstore.proto.Event;
import sandstore.proto.PlanUploadRequest;
import sandstore.proto.PlanUploadResponse;
import sandstore.proto.Policy;
import sandstore.proto.ReplicaOutcome;
import sandstore.proto.WriteHeader;
import sandstore.proto.WriteResult;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;

/**
 * Stores the bytes that come with the commit of a small file. The leader does the client's steps:
 * it checks the path, plans a chain, and sends the chunk along it. It sees the outcome of each
 * replica itself, so it needs no verification. The client needs one call instead of four.
 *
 * <p>It does only the plain case. For any other, and after any failure, the client uploads the
 * chunk.
 *
 * @param reporter gets the placement of each chunk; it must sample them under load
 */
record SmallPuts(
    NamespaceAccess access,
    UploadPlanner planner,
    ChunkStore store,
    Channels channels,
    EventReporter reporter) {
  /** The commit with its chunk and without its bytes. */
  record Stored(CommitFile commit, WriteResult written) {}

  /** Blocks until the replicas are durable. Empty if the client must upload the chunk. */
  Optional<Stored> store(CommitFile commit, NodeId caller) {
    ByteString data = commit.getData();
    if (data.size() > ChunkRefs.SMALL_BYTES
        || !access.journal().isCaughtUpLeader()
        || !access.sites().get().isEmpty()) {
      return Optional.empty();
    }
    Journal.Reading now = access.journal().readLocal();
    ChunkKey key = new ChunkKey(HexFormat.of().toHexDigits(Ids.RANDOM.nextLong()), 0, 0);
    try {
      var unused =
          now.namespace().beforePut(commit.getPath(), commit.getBucketDepth(), data.size());
      var request =
          PlanUploadRequest.newBuilder()
              .setPath(commit.getPath())
              .setUpload(key.upload())
              .setPolicy(Policy.getDefaultInstance());
      PlanUploadResponse plan = planner.plan(request.build(), now.namespace(), caller);
      if (plan.hasPolicy()) {
        return Optional.empty();
      }
      List<String> chain = plan.getChains(0).getNodesList();
      int crc32c = Crc32c.of(data.asReadOnlyByteBuffer());
      var sent =
          ChunkSent.newBuilder()
              .setId(key.toProto())
              .setPath(commit.getPath())
              .setChunks(1)
              .addAllNodes(
                  chain.stream()
                      .sorted(Comparator.comparing(node -> !node.equals(access.self().name())))
                      .toList())
              .addAllChoices(plan.getChains(0).getChoicesList());
      reporter.report(Event.newBuilder().setChunkSent(sent));
      WriteResult written = write(key, chain, data, crc32c, caller);
      List<String> stored = new ArrayList<>(chain);
      stored.retainAll(
          written.getReplicasList().stream()
              .filter(ReplicaOutcome::getStored)
              .map(ReplicaOutcome::getNode)
              .toList());
      var chunk =
          ChunkRef.newBuilder()
              .setId(key.toProto())
              .setLength(data.size())
              .setCrc32C(crc32c)
              .addAllReplicas(stored);
      var withChunk =
          commit.toBuilder()
              .clearData()
              .clearChunks()
              .clearPacked()
              .addChunks(chunk)
              .setChunkSize(plan.getChunkSize())
              .setVerifiedIndex(now.appliedIndex());
      return stored.size() < plan.getMinReplicas()
          ? Optional.empty()
          : Optional.of(new Stored(withChunk.build(), written));
    } catch (StoreException refusal) {
      return Optional.empty(); // the client's own upload reports the cause
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** If this node is in the chain, it becomes its head. */
  private WriteResult write(
      ChunkKey key, List<String> chain, ByteString data, int crc32c, NodeId caller)
      throws InterruptedException {
    NodeId self = access.self();
    List<String> others = chain.stream().filter(node -> !node.equals(self.name())).toList();
    WriteHeader header =
        WriteHeader.newBuilder()
            .setId(key.toProto())
            .setLength(data.size())
            .addAllNext(others)
            .build();
    long began = channels.clock().nanos();
    ReplicaChain rest =
        ReplicaChain.open(channels, others.stream().map(NodeId::new).toList(), header, null);
    try {
      if (others.size() == chain.size()) {
        rest.send(0, data.asReadOnlyByteBuffer(), crc32c, null);
        rest.finish();
        return rest.result();
      }
      LocalReplica replica = new LocalReplica(self, store, header, caller);
      try {
        IncomingChunk chunk = new IncomingChunk(replica, rest, channels.clock());
        chunk.accept(data.asReadOnlyByteBuffer(), crc32c);
        replica.flush(data.asReadOnlyByteBuffer());
        WriteResult.Builder result = chunk.finish().toBuilder();
        long micros = TimeUnit.NANOSECONDS.toMicros(channels.clock().nanos() - began);
        result
            .getReplicasBuilder(0)
            .setWaitedMicros(Math.max(1, micros - result.getReplicas(0).getRestMicros()));
        return result.build();
      } finally {
        replica.discard();
      }
    } finally {
      rest.cancel("given up");
    }
  }

  /** Made at the first small put, and not at the start of each node. */
  private static final class Ids {
    static final SecureRandom RANDOM = new SecureRandom();
  }
}
