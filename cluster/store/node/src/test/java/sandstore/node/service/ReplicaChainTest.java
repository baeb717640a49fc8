// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Deadline;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReplicaChainTest {
  private static final Deadline.Ticker STOPPED =
      new Deadline.Ticker() {
        @Override
        public long nanoTime() {
          return 0;
        }
      };

  @ParameterizedTest
  @CsvSource({"15000, 14500", "2000, 1500", "400, 300", "-1, 0"})
  void theNextNodeGetsMostOfTheTimeThatIsLeft(long leftMillis, long nextMillis) {
    assertThat(ReplicaChain.limit(Deadline.after(leftMillis, TimeUnit.MILLISECONDS, STOPPED)))
        .hasMillis(nextMillis);
  }
}
