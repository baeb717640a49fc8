package sandstore.integration;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A commit arrives after its chunks were collected as garbage. */
@Tag("slow")
final class LateCommitTest {
  @TempDir Path folder;

  @Test
  void aCommitOfCollectedChunksIsRefusedAtOnce() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft");
      lab.awaitHeartbeats();
      lab.ok("hold CommitFile client -> leader; put --text late /late &");
      lab.ok("wait held.exists(h, h.kind == 'CommitFile') && nodes.all(n, n.chunks == 1)");
      lab.ok("gc now --older 1ms; wait nodes.all(n, n.chunks == 0)");

      lab.ok("deliver CommitFile");

      // If the client retried after this refusal, it would wait at the next hold.
      lab.ok("wait operations.failed == 1 within 20s; expect held.size() == 0");
    }
  }
}
