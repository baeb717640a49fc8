// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("slow")
class ElectionModesTest {
  @Test
  void clustersThatStartAtOnceKeepTheirOwnModes(@TempDir Path first, @TempDir Path second)
      throws InterruptedException {
    try (TestLab onCommand = TestLab.withoutElections(first);
        TestLab withTimers = new TestLab(second)) {
      var starting = CompletableFuture.runAsync(() -> onCommand.ok("up raft --nodes 3"));
      withTimers.ok("up raft --nodes 3");
      starting.join();

      onCommand.ok("kill " + onCommand.leader());
      String killed = withTimers.leader();
      withTimers.ok("kill " + killed);

      assertThat(withTimers.leader()).isNotEqualTo(killed);
      onCommand.cluster().settle();
      assertThat(onCommand.view().leader()).isEmpty();
    }
  }
}
