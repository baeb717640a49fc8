// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import sandstore.node.TestSites;
import sandstore.wire.NodeId;

final class LinkCreditTest {
  private final LinkCredit links = new LinkCredit();

  private boolean take(int to, long bytes, long millis) {
    return links.take(
        TestSites.MAP,
        List.of(NodeId.of(1)),
        NodeId.of(to),
        bytes,
        TimeUnit.MILLISECONDS.toNanos(millis));
  }

  @Test
  void aCopyWaitsForItsBytesAndIsNotOvertaken() {
    for (int millis = 0; millis < 2000; millis += 250) {
      assertThat(take(2, 2000, millis)).isFalse();
      assertThat(take(5, 1, millis)).isFalse();
      assertThat(take(4, 2000, millis)).as("within the site").isTrue();
    }
    assertThat(take(2, 2000, 2000)).isTrue();
  }

  @Test
  void anIdleLinkSavesNothing() {
    assertThat(take(2, 100, 0)).isFalse();
    assertThat(take(2, 100, 60_000)).isFalse();
  }
}
