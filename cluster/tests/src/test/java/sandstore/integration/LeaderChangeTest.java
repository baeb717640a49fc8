package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.client.Call;
import sandstore.proto.Manifest;

/** The guarantee "leader change": the leader dies between the chunks of a put and its commit. */
@Tag("slow")
class LeaderChangeTest {
  @TempDir private Path folder;

  @Test
  void theNewLeaderVerifiesAndCommitsTheUpload() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft --chunk-size 64KiB; transfer node1; repair --grace 10m");
      lab.awaitHeartbeats();
      Path file = lab.bigFile("file", 100_000);
      lab.ok("hold CommitFile client -> all; put file /f --timeout 120s &");
      lab.ok("wait held.size() > 0 && nodes.all(n, n.chunks == 2) within 60s");

      lab.ok("kill node1; wait leader in ['node2', 'node3'] within 60s; heal; wait job 1");

      // The client's request lists three nodes. Only a check after the kill can leave out node1.
      Manifest stored = lab.cluster().client().manifest("/f", Call.DEFAULT).getManifest();
      assertThat(stored.getChunksList())
          .hasSize(2)
          .allSatisfy(chunk ->
              assertThat(chunk.getReplicasList()).containsExactlyInAnyOrder("node2", "node3"));
      lab.ok("expect node('node2').chunks == 2 && node('node3').chunks == 2"); // none sent again
      lab.ok("get /f copy");
      assertThat(lab.path("copy")).hasSameBinaryContentAs(file);
    }
  }
}
