// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.hosts;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class StartupExtensionsTest {

  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "a stopped node, 1, 0, 1",
    "a node that only runs its timers, 1, 1200, 5",
    "a node that loads its snapshot slowly, 1, 10000, 13",
    "a node in an endless loop, 1, 60000, 3",
    "two nodes that share a processor, 2, 60000, 5"
  })
  void theWaitEndsIfNoNodeReports(
      String what, int nodes, long cpuMillisPerMinute, int expectedMinutes) {
    var extensions = new StartupExtensions(Duration.ofMinutes(1), nodes);
    Duration perMinute = Duration.ofMillis(cpuMillisPerMinute);
    long minutes = 1;
    while (minutes < 1000
        && extensions.extend(
            perMinute.multipliedBy(minutes - 1), perMinute.multipliedBy(minutes))) {
      minutes++;
    }
    assertThat(minutes).as(what).isEqualTo(expectedMinutes);
  }
}
