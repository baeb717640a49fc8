package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.LongForm;
import sandstore.TestSize;
import sandstore.lab.reply.CommandResult;

/** The leader dies during or after the put of a large file. */
@Tag("slow")
final class KillTheLeaderTest {
  private static final long BYTES = 300_000_000;

  @TempDir Path folder;

  @Test
  @Tag("prove")
  void aStoredFileOutlivesItsLeader() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      Path big = lab.bigFile("BIGFILE", BYTES);
      lab.ok("up raft --nodes 5; repair --grace 10m"); // a node that copies is not quiet
      lab.ok("put BIGFILE /big --timeout 180s");
      lab.ok("wait leader != '' within 30s; kill leader");
      lab.ok("get /big COPY");
      assertThat(Files.mismatch(big, lab.path("COPY"))).isEqualTo(-1);
      ViewIsTrue.at("the leader is dead", lab);
      lab.ok("down");
    }
  }

  @Test
  @LongForm
  void killedInTheMiddleOfAPutNothingIsHalfThere() throws Exception {
    killDuringPut(3, BYTES / TestSize.of(5, 2));
  }

  @Test
  @Tag("prove")
  void killedInTheMiddleOfALargerPutOnFiveNodes() throws Exception {
    killDuringPut(5, BYTES);
  }

  private void killDuringPut(int nodes, long bytes) throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      Path big = lab.bigFile("BIGFILE", bytes);
      lab.ok("up raft --nodes " + nodes);
      lab.ok("hold WriteChunk client -> all"); // so the put cannot end before the kill
      lab.ok("put BIGFILE /big --timeout 180s &");
      while (lab.run("expect job(1).bytes > " + bytes / 5).status() != 0) {
        lab.ok("wait held.size() > 0 within 60s; step");
      }
      lab.ok("wait leader != '' within 30s; kill leader");
      lab.ok("expect job(1).bytes < " + bytes + "; heal");
      CommandResult put = lab.run("wait job 1");
      // The file is whole or absent, and the client's outcome agrees with that.
      CommandResult get = lab.run("get /big COPY");
      if (put.status() == 0) {
        assertThat(get.status()).as(get.message()).isZero();
      }
      if (get.status() == 0) {
        assertThat(put.status()).as("a definite failure leaves nothing").isNotEqualTo(1);
        assertThat(Files.mismatch(big, lab.path("COPY"))).isEqualTo(-1);
      } else {
        assertThat(get.message()).contains("/big");
      }
      // A second put settles it in any case.
      lab.ok("put BIGFILE /big --timeout 180s");
      lab.ok("get /big COPY2");
      assertThat(Files.mismatch(big, lab.path("COPY2"))).isEqualTo(-1);
      assertThat(lab.cluster().await(v -> v.leader().isPresent(), Duration.ofSeconds(60))).isTrue();
      ViewIsTrue.at("all is settled", lab);
    }
  }
}
