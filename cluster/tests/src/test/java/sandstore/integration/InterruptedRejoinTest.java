package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.chaos.nemesis.NodeRecovery;
import sandstore.lab.reply.CommandResult;

/**
 * A wiped node runs, but its rejoin was interrupted. Recovery must finish the rejoin; a restart
 * alone would leave the node without the log.
 */
final class InterruptedRejoinTest {
  @TempDir Path folder;

  @Test
  void anInterruptedRejoinIsFinished() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up raft; transfer node1; stop node3; wipe node3; isolate node3");
      lab.ok("start node3 &");
      lab.ok("wait 'node3' in learners within 30s");
      lab.ok("cancel 1; heal");
      CommandResult again = lab.run("start node3");
      assertThat(again.status()).as("it runs").isEqualTo(2);
      assertThat(again.hint()).startsWith("member add node3");
      assertThat(lab.view().voters()).hasSize(2);
      assertThat(NodeRecovery.recover(lab.lab(), lab.cluster(), Duration.ofSeconds(60))).isTrue();
      assertThat(lab.view().voters()).hasSize(3);
    }
  }
}
