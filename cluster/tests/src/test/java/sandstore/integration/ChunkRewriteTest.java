// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.client.Call;
import sandstore.client.ObjectChange;
import sandstore.client.ObjectClient;
import sandstore.client.ObjectName;
import sandstore.client.Progress;
import sandstore.client.StoreClient;
import sandstore.proto.CommitFile;
import sandstore.proto.Manifest;
import sandstore.wire.StoreException;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.PackedChunkList;

/** A node goes between an upload and its commit. */
@Tag("slow")
final class ChunkRewriteTest {
  private static final Call CALL = new Call(Optional.empty(), Duration.ofMinutes(2), false);
  private static final int CHUNK = 64 << 10;

  @TempDir Path folder;

  /** An upload of S3 that waits for its commit. */
  private record Upload(CommitFile commit, ByteString bytes) {}

  @Test
  void chunksOfEachFormAreStoredAgainFromTheirOtherNodes() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --nodes 5 --chunk-size 64KiB; mkdir /two; mkdir /coded; mkdir /packed");
      lab.ok(
          "policy /two --copies 2; policy /coded --code 2+1 --chunk-size 128KiB; policy /packed --copies 2 --compress");
      lab.awaitHeartbeats();
      StoreClient client = lab.cluster().client();
      ObjectClient objects = client.objects(CALL.timeout());
      List<Upload> uploads =
          List.of(
              upload(objects, "/two", 20),
              upload(objects, "/coded", 40),
              upload(objects, "/packed", PackedChunkList.MAX_UNPACKED + 1));
      String gone = ChunkRefs.nodes(uploads.get(0).commit().getChunks(0)).get(0);
      lab.ok("kill " + gone);
      for (Upload upload : uploads) {
        objects.send(ObjectChange.put(upload.commit(), Map.of(), null));
        String path = upload.commit().getPath();
        assertThat((Object) read(client, path)).isEqualTo(upload.bytes());
        Manifest stored = client.manifest(path, CALL).getManifest();
        assertThat(stored.getInfo().getPolicy()).isEqualTo(upload.commit().getPolicy());
        assertThat(stored.getChunksList())
            .allSatisfy(chunk ->
                assertThat(ChunkRefs.nodes(chunk))
                    .hasSize(path.startsWith("/coded") ? 3 : 2)
                    .doesNotContain(gone));
      }
    }
  }

  @Test
  void anAppendKeepsOldChunksThatCanBeReadAndALostChunkFailsTheCommit() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok(
          "up raft --chunk-size 64KiB; repair --grace 10m; mkdir /two; mkdir /one; policy /two --copies 2; policy /one --copies 1");
      lab.awaitHeartbeats();
      StoreClient client = lab.cluster().client();
      ObjectClient objects = client.objects(CALL.timeout());
      Upload old = upload(objects, "/two", 20);
      objects.send(ObjectChange.put(old.commit(), Map.of(), null));
      Upload lost = upload(objects, "/one", 40);
      List<String> holders = ChunkRefs.nodes(old.commit().getChunks(0));
      String gone =
          lost.commit().getChunksList().stream()
              .map(chunk -> chunk.getReplicas(0))
              .filter(holders::contains)
              .findFirst()
              .orElseThrow();
      lab.ok("kill " + gone);

      byte[] more = {1, 2, 3};
      client.append(new ByteArrayInputStream(more), "/two/file", CALL, Progress.NONE);
      assertThat((Object) read(client, "/two/file"))
          .isEqualTo(old.bytes().concat(ByteString.copyFrom(more)));
      assertThat(client.manifest("/two/file", CALL).getManifest().getChunks(0).getId())
          .isEqualTo(old.commit().getChunks(0).getId());

      assertThatThrownBy(() -> objects.send(ObjectChange.put(lost.commit(), Map.of(), null)))
          .isInstanceOf(StoreException.class)
          .hasMessageContaining("0 verified copies, and needs 1; the file was not written");
    }
  }

  /** Each byte has 16 values, so the chunks can be compressed. */
  private static Upload upload(ObjectClient objects, String bucket, int chunks)
      throws InterruptedException {
    byte[] bytes = new byte[chunks * CHUNK];
    Random random = new Random(chunks);
    for (int at = 0; at < bytes.length; at++) {
      bytes[at] = (byte) random.nextInt(16);
    }
    return new Upload(
        objects.upload(
            new ObjectName(bucket, "file"), new ByteArrayInputStream(bytes), bytes.length),
        ByteString.copyFrom(bytes));
  }

  private static ByteString read(StoreClient client, String path) throws InterruptedException {
    ByteString.Output bytes = ByteString.newOutput();
    client.get(path, bytes, Optional.empty(), CALL, Progress.NONE);
    return bytes.toByteString();
  }
}
