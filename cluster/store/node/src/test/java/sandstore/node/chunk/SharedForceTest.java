// SPDX-License-Identifier: Apache-2.0
package sandstore.node.chunk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

/** A writer is acknowledged only by a force that began after its change. */
final class SharedForceTest {
  private final AtomicInteger begun = new AtomicInteger();
  private final Semaphore ends = new Semaphore(0);
  private volatile boolean fails;
  private final SharedForce force =
      new SharedForce(() -> {
        begun.incrementAndGet();
        ends.acquireUninterruptibly();
        if (fails) {
          throw new IOException("Input/output error");
        }
      });

  @Test
  void callersDuringAForceShareTheNextOne() throws Exception {
    FutureTask<Boolean> first = waitingCaller();
    List<FutureTask<Boolean>> later = List.of(waitingCaller(), waitingCaller(), waitingCaller());

    ends.release();
    assertThat(first.get()).isTrue();
    await().until(() -> begun.get() == 2);
    assertThat(later).noneMatch(FutureTask::isDone);

    ends.release();
    for (FutureTask<Boolean> each : later) {
      assertThat(each.get()).isTrue();
    }
    assertThat(begun).hasValue(2);
  }

  @Test
  void noForceFollowsAFailedOne() {
    List<FutureTask<Boolean>> callers = List.of(waitingCaller(), waitingCaller(), waitingCaller());
    fails = true;
    ends.release(callers.size() + 1);

    for (FutureTask<Boolean> each : callers) {
      assertThatThrownBy(each::get).hasRootCauseMessage("Input/output error");
    }
    fails = false;
    assertThatThrownBy(force::run).isInstanceOf(IOException.class);
    assertThat(begun).hasValue(1);
  }

  private FutureTask<Boolean> waitingCaller() {
    FutureTask<Boolean> call =
        new FutureTask<>(() -> {
          force.run();
          return true;
        });
    Thread caller = Thread.ofPlatform().daemon().start(call);
    await().until(() -> caller.getState() == Thread.State.WAITING);
    return call;
  }
}
