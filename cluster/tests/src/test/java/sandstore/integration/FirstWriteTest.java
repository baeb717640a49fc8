// SPDX-License-Identifier: Apache-2.0
package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.client.Call;
import sandstore.lab.view.NodeView;

/** The work that prepares the first write leaves nothing on the nodes. */
@Tag("slow")
final class FirstWriteTest {
  @TempDir Path folder;

  @Test
  void aDryRunStoresNothingAndEndsWhenItIsNotWanted() throws Exception {
    try (TestLab lab = TestLab.withoutElections(folder)) {
      lab.ok("up raft");
      lab.awaitHeartbeats();
      AtomicInteger asked = new AtomicInteger();
      Call patient = new Call(Optional.empty(), Duration.ofSeconds(60), false);

      lab.cluster().client().prepare(patient, () -> asked.incrementAndGet() <= 3);

      assertThat(asked).hasValue(4);
      ViewIsTrue.at("after the dry run", lab);
      assertThat(lab.view().running()).extracting(NodeView::chunks).containsOnly(0L);
      assertThat(lab.view().running()).extracting(NodeView::files).containsOnly(0L);
      lab.ok("put --text hello /first; get /first copy");
      assertThat(lab.path("copy")).hasContent("hello");
    }
  }
}
