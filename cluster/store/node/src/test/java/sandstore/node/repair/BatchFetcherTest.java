// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.node.chunk.ChunkOrigin;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.chunk.ChunkWriter;
import sandstore.node.service.ChunkNodes;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.Failure;
import sandstore.proto.FetchRequest;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.ChunkKey;

/** Copies batches of small chunks between real servers. */
final class BatchFetcherTest {
  @TempDir Path folder;

  @Test
  void skipsEachChunkThatHasAProblemAndStoresTheOthers() {
    try (ChunkNodes nodes = new ChunkNodes(folder, 2, List.of())) {
      List<FetchRequest> batch = store(nodes.store(1), 40);
      assertThat(nodes.store(1).trash(key(0), "test")).isTrue();
      batch.set(
          1,
          batch.get(1).toBuilder()
              .setChunk(batch.get(1).getChunk().toBuilder().setCrc32C(7))
              .build());
      batch.set(2, batch.get(2).toBuilder().setFrom(0, "node9").build());

      List<ChunkId> stored =
          new BatchFetcher(nodes.store(2), nodes.client(), () -> {}).fetch(batch);

      assertThat(stored).isEqualTo(IntStream.range(3, 40).mapToObj(i -> key(i).toProto()).toList());
      assertThat(nodes.store(2).stored())
          .hasSize(37)
          .allSatisfy(key ->
              assertThat(nodes.store(2).states().verify(key))
                  .isEqualTo(nodes.store(1).states().stat(key)));
      assertThat(nodes.store(2).diskBytes()).isEqualTo(37 * 8192);
    }
  }

  @Test
  void storesNothingForADeposedLeader() {
    try (ChunkNodes nodes = new ChunkNodes(folder, 2, List.of())) {
      List<FetchRequest> batch = store(nodes.store(1), 3);
      var stale = new DefiniteFailure(Failure.Code.STALE_FENCE, "old term");
      var fetcher =
          new BatchFetcher(
              nodes.store(2),
              nodes.client(),
              () -> {
                throw stale;
              });

      assertThatThrownBy(() -> fetcher.fetch(batch)).isSameAs(stale);
      assertThat(nodes.store(2).states().list()).isEmpty();
      assertThat(folder.resolve("node2/tmp")).isEmptyDirectory();
    }
  }

  private static ChunkKey key(int index) {
    return new ChunkKey("0123456789abcdef", index, 0);
  }

  private static List<FetchRequest> store(ChunkStore store, int count) {
    List<FetchRequest> requests = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      byte[] bytes = ("chunk " + i).getBytes(UTF_8);
      try (ChunkWriter writer =
          store.begin(key(i), bytes.length, ChunkOrigin.written(NodeId.CLIENT))) {
        writer.write(0, ByteBuffer.wrap(bytes), Crc32c.of(bytes));
        writer.finish();
      }
      var chunk =
          ChunkRef.newBuilder()
              .setId(key(i).toProto())
              .setLength(bytes.length)
              .setCrc32C(Crc32c.of(bytes));
      requests.add(FetchRequest.newBuilder().setChunk(chunk).addFrom("node1").build());
    }
    return requests;
  }
}
