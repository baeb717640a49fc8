// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class PeriodicTaskTest {
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final AtomicInteger runs = new AtomicInteger();

  private void countAndThrow() {
    runs.incrementAndGet();
    throw new IllegalStateException("on purpose");
  }

  private void awaitThreeRuns() {
    await().untilAsserted(() -> assertThat(runs).hasValueGreaterThanOrEqualTo(3));
  }

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  @Test
  void aTaskWithAFixedDelayContinuesAfterAnException() {
    var unused =
        PeriodicTask.withFixedDelay(timer, this::countAndThrow, 0, 1, TimeUnit.MILLISECONDS);
    awaitThreeRuns();
  }

  @Test
  void aTaskWithAFixedRateContinuesAfterAnException() {
    var unused = PeriodicTask.atFixedRate(timer, this::countAndThrow, 0, 1, TimeUnit.MILLISECONDS);
    awaitThreeRuns();
  }

  @Test
  void anActivityPollContinuesAfterAnException() {
    new ActivityPoll(timer, 1, 3, this::countAndThrow).wake();
    awaitThreeRuns();
  }
}
