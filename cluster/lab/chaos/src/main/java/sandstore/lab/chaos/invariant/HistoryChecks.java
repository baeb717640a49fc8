// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.invariant;

import com.google.common.base.Suppliers;
import com.google.common.collect.Lists;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import sandstore.lab.history.History;
import sandstore.wire.error.ErrorText;
import sandstore.wire.transport.DaemonThreads;

/**
 * Passes the whole history to the invariants that need it, one check at a time. A check that takes
 * too long is stopped, and has no verdict. Thread-safe.
 */
final class HistoryChecks implements AutoCloseable {
  private final List<InvariantTracker> trackers;
  private final Supplier<History> history;
  private final boolean fresh;
  private volatile List<String> remarks = List.of();
  private final ExecutorService worker =
      Executors.newSingleThreadExecutor(new DaemonThreads("invariants-history"));

  /**
   * Prepares the checks.
   *
   * @param fresh whether the cluster started without data
   */
  HistoryChecks(List<InvariantTracker> all, Supplier<History> history, boolean fresh) {
    this.trackers =
        all.stream().filter(t -> t.invariant().uses(Invariant.Evidence.HISTORY)).toList();
    this.history = history;
    this.fresh = fresh;
  }

  /** Checks the history as it is now. The limit includes the wait for an earlier check. */
  void check(Duration limit) throws InterruptedException {
    Set<InvariantTracker> open = ConcurrentHashMap.newKeySet();
    open.addAll(trackers);
    Future<?> running =
        worker.submit(() -> {
          Supplier<History> once = Suppliers.memoize(this::read);
          // I2 comes first, because it needs no search.
          for (InvariantTracker tracker : Lists.reverse(trackers)) {
            if (!tracker.isBroken()) {
              tracker.run(
                  InvariantTracker.Check.HISTORY,
                  findings -> {
                    tracker.setUnjudgedPaths(once.get().unjudgedPaths());
                    tracker.invariant().onHistory(once.get(), fresh, findings);
                  });
            }
            open.remove(tracker);
          }
          return true;
        });
    try {
      var unused = running.get(limit.toMillis(), TimeUnit.MILLISECONDS); // a timeout throws
    } catch (TimeoutException e) {
      giveUp(
          open,
          "the check of the history takes more than "
              + limit.toSeconds()
              + " s; invariants judge has no time limit");
    } catch (ExecutionException e) {
      giveUp(open, "the check failed: " + ErrorText.of(e));
    } finally {
      running.cancel(true);
    }
  }

  private History read() {
    History now = history.get();
    remarks = now.remarks();
    return now;
  }

  /** What the history of the last check left out. */
  List<String> remarks() {
    return remarks;
  }

  private static void giveUp(Set<InvariantTracker> open, String reason) {
    open.forEach(tracker -> tracker.record(InvariantTracker.Check.HISTORY, List.of(reason)));
  }

  @Override
  public void close() {
    worker.shutdownNow().forEach(waiting -> ((Future<?>) waiting).cancel(false));
  }
}
