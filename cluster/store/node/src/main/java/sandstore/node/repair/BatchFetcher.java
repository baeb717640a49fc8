// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import com.google.common.collect.Lists;
import com.google.common.collect.Multimaps;
import com.google.protobuf.ByteString;
import io.grpc.StatusRuntimeException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import sandstore.node.chunk.ChunkOrigin;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.chunk.ChunkWriter;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.DataFrame;
import sandstore.proto.FetchRequest;
import sandstore.proto.ReadChunkRequest;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkKey;

/**
 * Copies many small chunks to this node, with few calls and few forces of the folder. It handles
 * only the plain case, and skips every chunk that has a problem. The leader then orders that chunk
 * alone, and {@link ReplicaFetcher} tries all its sources.
 *
 * @param beforeFinish throws if the copies are no longer wanted; called before they get their names
 */
record BatchFetcher(ChunkStore store, Channels channels, Runnable beforeFinish) {
  /** After this time, no further group of chunks is begun. It is also the deadline of each read. */
  static final Duration TIME_LIMIT = Duration.ofSeconds(5);

  /** One group needs an open file for each chunk. */
  private static final int GROUP_CHUNKS = 32;

  /**
   * Returns the chunks that are durable now.
   *
   * @throws sandstore.wire.DefiniteFailure for a failure of this node. Some chunks may be stored;
   *     the node reports them as unlisted
   */
  List<ChunkId> fetch(List<FetchRequest> batch) {
    long end = channels.clock().nanos() + TIME_LIMIT.toNanos();
    List<ChunkId> stored = new ArrayList<>();
    var bySource = Multimaps.index(batch, request -> new NodeId(request.getFrom(0)));
    for (NodeId source : bySource.keySet()) {
      for (List<FetchRequest> group : Lists.partition(bySource.get(source), GROUP_CHUNKS)) {
        if (channels.clock().nanos() - end < 0) {
          stored.addAll(write(read(source, group)));
        }
      }
    }
    return stored;
  }

  /** Returns the bytes of those chunks that match their metadata. */
  private Map<FetchRequest, ByteString> read(NodeId source, List<FetchRequest> orders) {
    List<ChunkRef> chunks = Lists.transform(orders, FetchRequest::getChunk);
    var request =
        ReadChunkRequest.newBuilder()
            .setId(chunks.get(0).getId())
            .addAllBatch(Lists.transform(chunks, ChunkRef::getId));
    Map<FetchRequest, ByteString> sound = new LinkedHashMap<>();
    try {
      Iterator<DataFrame> frames =
          ChunkServiceGrpc.newBlockingStub(channels.to(source))
              .withDeadlineAfter(TIME_LIMIT)
              .read(request.build());
      for (int i = 0; frames.hasNext() && i < chunks.size(); i++) {
        ChunkRef chunk = chunks.get(i);
        ByteString bytes = frames.next().getData();
        if (bytes.size() == chunk.getLength() && Crc32c.of(bytes) == chunk.getCrc32C()) {
          sound.put(orders.get(i), bytes);
        }
      }
    } catch (StatusRuntimeException sourceFailed) {
      // The chunks that have arrived are still valid.
    }
    return sound;
  }

  private List<ChunkId> write(Map<FetchRequest, ByteString> chunks) {
    Map<ChunkKey, ChunkWriter> writers = new LinkedHashMap<>();
    try {
      chunks.forEach((order, bytes) -> {
        ChunkRef chunk = order.getChunk();
        ChunkKey key = ChunkKey.of(chunk.getId());
        if (!store.has(key)) {
          ChunkWriter writer =
              store.begin(
                  key, chunk.getLength(), new ChunkOrigin(order.getFrom(0), order.getReason()));
          writers.put(key, writer);
          writer.write(0, bytes.asReadOnlyByteBuffer(), chunk.getCrc32C());
        }
      });
      beforeFinish.run();
      ChunkWriter.finishAll(List.copyOf(writers.values()));
    } finally {
      writers.values().forEach(ChunkWriter::close);
    }
    writers.keySet().forEach(key -> store.dropQuarantined(key, "there is a sound copy"));
    return writers.keySet().stream().map(ChunkKey::toProto).toList();
  }
}
