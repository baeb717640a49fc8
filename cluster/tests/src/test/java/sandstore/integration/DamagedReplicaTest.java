// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.lab.health.Problem;
import sandstore.lab.health.Problems;

/**
 * On {@code replicated}, a node that sends heartbeats but has no usable log blocks no other node.
 */
@Tag("slow")
final class DamagedReplicaTest {
  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "corrupt node3 log; restart node3",
        "corrupt node1 log; restart node1",
        "kill node1; wipe node1; start node1"
      })
  void theOtherNodesContinue(String fault) {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up replicated; put --text kept /a");
      lab.awaitQuiet();
      lab.ok(fault + "; mkdir /b --timeout 60s; get /a copy");
      assertThat(lab.path("copy")).hasContent("kept");
    }
  }

  @Test
  void whyAndStatusNameAWriteThatOnlyTheWipedNodeHad() {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up replicated --nodes 2");
      lab.awaitQuiet();
      lab.ok("kill node2; mkdir /gone --timeout 60s; kill node1; wipe node1; why; status");
      for (String command : List.of("why", "status")) {
        assertThat(lab.result(command).text())
            .anyMatch(line -> line.contains("the store lost an acknowledged write: mkdir /gone"));
      }
    }
  }

  @Test
  void aPrimaryWithTheOnlyNamespaceReportsItsDamagedLogAndKeepsServing() {
    try (TestLab lab = new TestLab(folder)) {
      lab.ok("up replicated --nodes 2; put --text kept /a");
      lab.awaitQuiet();
      lab.ok(
          "kill node2; wait leader == 'node1' within 60s; corrupt node1 log; wipe node2; start node2");
      await()
          .untilAsserted(() ->
              assertThat(Problems.of(lab.view()))
                  .first()
                  .extracting(Problem::remedy)
                  .isEqualTo(List.of("get -r / saved", "restart node1")));
      lab.ok("get -r / saved");
      assertThat(lab.path("saved/a")).hasContent("kept");
    }
  }
}
