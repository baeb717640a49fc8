// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.clock;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.wire.transport.PeriodicTask;

class ClusterClockTest {
  private final AtomicLong real = new AtomicLong(1_000);
  private final ClusterClock clock = ClusterClock.inMemory(real::get);

  @AfterEach
  void close() {
    clock.close();
  }

  private long after(long realNanos) {
    real.addAndGet(realNanos);
    return clock.nanos();
  }

  @Test
  void stopsSlowsAndContinuesWithoutAJump() {
    assertThat(after(100)).isEqualTo(1_100);
    clock.stop();
    assertThat(after(5_000)).isEqualTo(1_100);
    clock.run(0.1);
    assertThat(after(1_000)).isEqualTo(1_200);
    clock.run(1);
    assertThat(after(50)).isEqualTo(1_250);

    assertThat(clock.lagNanos()).isEqualTo(5_900);
    assertThat(clock.clusterNanosAt(900)).isEqualTo(900);
    assertThat(clock.clusterNanosAt(3_000)).isEqualTo(1_100);
    assertThat(clock.clusterNanosAt(6_600)).isEqualTo(1_150);
    assertThat(clock.realDurationOfLast(40)).isEqualTo(40);
    assertThat(clock.realDurationOfLast(100)).isEqualTo(550);
    assertThat(clock.realDurationOfLast(200)).isEqualTo(6_100);
  }

  @Test
  void runsExactlyToALimitWhileMessagesWait() {
    clock.runTo(1_300);
    assertThat(after(100)).isEqualTo(1_100);
    assertThat(clock.state().messagesWait()).isTrue();
    assertThat(clock.state().isStopped()).isFalse();
    assertThat(after(900)).isEqualTo(1_300);
    assertThat(clock.state().isStopped()).isTrue();

    clock.runTo(1_200);
    assertThat(after(900)).isEqualTo(1_300);
    clock.arm(Set.of(Breakpoint.COMMIT));
    assertThat(after(900)).isEqualTo(1_300);
  }

  @Test
  void refusesOtherRatesAndEveryControlOfRealTime() {
    for (double rate : new double[] {0, 0.009, 1.01, -1, Double.NaN}) {
      assertThatThrownBy(() -> clock.run(rate)).isInstanceOf(IllegalArgumentException.class);
    }
    assertThatThrownBy(ClusterClock.REAL::stop).isInstanceOf(IllegalStateException.class);
    assertThat(ClusterClock.REAL.realDurationOfLast(123)).isEqualTo(123);
  }

  @Test
  void onlyTheFirstHitOfAnArmedBreakpointStopsIt() {
    clock.arm(Set.of(Breakpoint.COMMIT));
    assertThat(clock.hit(Breakpoint.REPAIR, "node1", "repaired")).isFalse();
    assertThat(clock.hit(Breakpoint.COMMIT, "node2", "committed entry 7")).isTrue();
    assertThat(clock.hit(Breakpoint.COMMIT, "node3", "committed entry 8")).isFalse();

    assertThat(after(100)).isEqualTo(1_000);
    assertThat(clock.state().hit())
        .isEqualTo(new BreakpointHit(Breakpoint.COMMIT, "node2", "committed entry 7"));
    clock.run(1);
    assertThat(clock.state().hit()).isNull();
  }

  @Test
  void staysExactAfterMoreChangesThanItRemembers() {
    for (int i = 0; i < 2 * ClockFile.SLOTS; i++) {
      clock.stop();
      real.addAndGet(9);
      clock.run(1);
      assertThat(after(1)).isEqualTo(1_001 + i);
    }
    assertThat(clock.clusterNanosAt(real.get() - 100)).isEqualTo(clock.nanos() - 10);
    assertThat(clock.clusterNanosAt(1_000)).isLessThanOrEqualTo(1_000);
  }

  /** The writer is paused after one of its reads of the time, while the whole ring is reused. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void aPausedWriterNeitherBlocksOthersNorTurnsTheClockBack(int pausedRead, @TempDir Path folder)
      throws IOException {
    Path file = folder.resolve("clock");
    ClockFile.create(file, real::get).newest();
    List<Long> seen = new ArrayList<>();
    AtomicInteger readsUntilPause = new AtomicInteger();
    try (ClusterClock other = ClusterClock.open(file, real::get)) {
      LongSupplier pausing =
          () -> {
            long read = real.get();
            if (readsUntilPause.decrementAndGet() == 0) {
              for (int i = 0; i < 2 * ClockFile.SLOTS; i++) {
                real.addAndGet(10);
                seen.add(other.nanos());
                other.run(i % 2 == 0 ? 0.5 : 1);
              }
            }
            return read;
          };
      try (ClusterClock writer = ClusterClock.open(file, pausing)) {
        readsUntilPause.set(pausedRead);
        writer.stop();
        seen.add(other.nanos());
        assertThat(seen).hasSizeGreaterThan(1).isSorted();
        assertThat(writer.state()).isEqualTo(other.state());
      }
    }
  }

  @Test
  void concurrentWritersNeverTurnItBack(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("clock");
    try (ClusterClock one = ClusterClock.create(file);
        ClusterClock two = ClusterClock.open(file)) {
      var first = CompletableFuture.supplyAsync(() -> timesWhileChanging(one));
      assertThat(timesWhileChanging(two)).isSorted();
      assertThat(first.join()).isSorted();
    }
  }

  private static List<Long> timesWhileChanging(ClusterClock shared) {
    List<Long> times = new ArrayList<>();
    for (int i = 0; i < 5_000; i++) {
      shared.stop();
      times.add(shared.nanos());
      shared.run(1);
      times.add(shared.nanos());
    }
    return times;
  }

  @Test
  void aListenerLearnsOfABreakpointInAnotherProcess(@TempDir Path folder) throws IOException {
    Path file = folder.resolve("clock");
    try (ClusterClock lab = ClusterClock.create(file);
        ClusterClock node = ClusterClock.open(file)) {
      List<ClockState> states = new CopyOnWriteArrayList<>();
      lab.onChange(states::add);
      lab.arm(Set.of(Breakpoint.ELECTION));
      node.hit(Breakpoint.ELECTION, "node1", "started an election");
      await().until(() -> states.contains(node.state()));

      try (ClusterClock next = ClusterClock.create(file)) {
        assertThat(next.state().isNormal()).isTrue();
        assertThat(node.state().isStopped()).isTrue();
      }
    }
  }

  @Test
  void aSchedulerRunsOnlyWhatIsDueAndInOrder() throws Exception {
    ClockScheduler scheduler = clock.newScheduler("test");
    List<String> ran = new CopyOnWriteArrayList<>();
    try {
      clock.stop();
      NamedTimer timer = new NamedTimer(NamedTimer.Kind.RETRY, "node1", 1_201);
      var named = scheduler.schedule(() -> ran.add("named"), timer);
      var ticks =
          PeriodicTask.atFixedRate(
              scheduler, () -> ran.add("tick"), 100, 100, TimeUnit.NANOSECONDS);
      var once = scheduler.scheduleAt(() -> ran.add("once"), 1_150);
      real.addAndGet(10_000);
      scheduler.submit(() -> {}).get();
      assertThat(ran).isEmpty();

      clock.runTo(1_200);
      real.addAndGet(10_000);
      once.get();
      scheduler.submit(() -> {}).get();
      assertThat(ran).containsExactly("tick", "once", "tick");
      assertThat(ClockScheduler.dueNanos(ticks)).isEqualTo(1_300);
      assertThat(clock.timers()).containsExactly(timer);
      named.cancel(false);
      assertThat(clock.timers()).isEmpty();
    } finally {
      scheduler.shutdown();
    }
    await().until(scheduler::isTerminated);
  }

  @Test
  void aWaitOutlastsAStop() throws InterruptedException {
    clock.stop();
    AtomicInteger attempts = new AtomicInteger();
    boolean happened =
        clock.await(
            100,
            nanos -> {
              if (attempts.incrementAndGet() == 5) {
                clock.close();
              }
              real.addAndGet(nanos);
              return false;
            });
    assertThat(happened).isFalse();
    assertThat(attempts).hasValue(5);
  }
}
