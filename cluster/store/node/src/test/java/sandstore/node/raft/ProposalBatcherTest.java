package sandstore.node.raft;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Which operations go into the log together, as a trace; a moment is over when the test says so.
 */
class ProposalBatcherTest {
  private final List<Runnable> moments = new CopyOnWriteArrayList<>();
  private final ScheduledThreadPoolExecutor timer =
      new ScheduledThreadPoolExecutor(1) {
        @Override
        public ScheduledFuture<?> schedule(Runnable what, long delay, TimeUnit unit) {
          moments.add(what);
          return super.schedule(() -> {}, 0, unit);
        }
      };
  private final List<List<Integer>> log = new ArrayList<>();
  private final ProposalBatcher<Integer> batcher = new ProposalBatcher<>(timer, log::add);
  private int made;

  @AfterEach
  void stop() {
    timer.shutdownNow();
  }

  private void adds(int many) {
    for (int i = 0; i < many; i++) {
      batcher.add(++made);
    }
  }

  private void finish(int many) {
    for (int i = 0; i < many; i++) {
      batcher.onFinished();
    }
  }

  private void fireTimers() {
    List<Runnable> due = List.copyOf(moments);
    moments.clear();
    due.forEach(Runnable::run);
  }

  @Test
  void aFewNeverWait() {
    adds(3);
    assertThat(log).containsExactly(List.of(1), List.of(2), List.of(3));
    finish(3);
    adds(1);
    assertThat(log).hasSize(4);
    assertThat(moments).isEmpty();
  }

  @Test
  void operationsCollectOnlyWhileABatchIsInFlight() {
    adds(8);
    assertThat(log).containsExactly(List.of(1), List.of(2), List.of(3));
    fireTimers();
    assertThat(log).last().isEqualTo(List.of(4, 5, 6, 7, 8));
    finish(3);
    adds(3);
    assertThat(log).hasSize(4);
    finish(5);
    assertThat(log).last().isEqualTo(List.of(9, 10, 11));
  }

  /** As on a leader that is cut off. */
  @Test
  void anUnfinishedBatchDelaysOthersOnlyBriefly() {
    adds(4);
    fireTimers();
    adds(1);
    assertThat(log).hasSize(4);
    fireTimers();
    assertThat(log).last().isEqualTo(List.of(5));
  }

  @Test
  void nothingWaitsWhenAllHaveFinished() {
    adds(4);
    assertThat(log).hasSize(3);
    finish(3);
    assertThat(log).last().isEqualTo(List.of(4));
    finish(1);
    adds(1);
    assertThat(log).last().isEqualTo(List.of(5));
  }

  @Test
  void closeFlushesWaitingOperations() {
    adds(4);
    batcher.close();
    assertThat(log).last().isEqualTo(List.of(4));
    finish(9);
  }
}
