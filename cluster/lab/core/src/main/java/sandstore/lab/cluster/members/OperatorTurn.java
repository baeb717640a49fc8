// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.members;

import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;
import sandstore.lab.cluster.control.ClusterTimeWait;
import sandstore.lab.health.QuorumState;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;

/**
 * Lets one command at a time change the members, the duties of nodes or the number of copies. So
 * the checks of a command see all earlier changes. Commands get the turn in the order of their
 * requests. Faults need no turn, because no check can exclude them. Thread-safe.
 */
public final class OperatorTurn {
  private static final Duration DECISION_TIMEOUT = Duration.ofSeconds(10);

  private final Semaphore free = new Semaphore(1, true);
  private final ClusterTimeWait waits;
  private final Runnable updateView;
  private volatile String holder = "another change";

  /** Whether an earlier command may have left its change in the log, not yet committed. */
  private volatile boolean undecided;

  /** {@code updateView} returns when the view has all events so far. */
  public OperatorTurn(ClusterTimeWait waits, Runnable updateView) {
    this.waits = waits;
    this.updateView = updateView;
  }

  /**
   * Waits until the earlier changes have ended, and the view shows them. The caller must {@link
   * #release} the turn, unless this method throws.
   *
   * @param command as typed
   * @param report receives a sentence if the command has to wait
   * @throws DefiniteFailure if the outcome of an earlier change stays unknown
   */
  public void take(String command, Consumer<String> report) throws InterruptedException {
    if (!free.tryAcquire(0, TimeUnit.SECONDS)) {
      report.accept("\"%s\" waits until \"%s\" has ended".formatted(command, holder));
      free.acquire();
    }
    try {
      holder = command;
      updateView.run();
      if (undecided) {
        awaitDecision();
      }
    } catch (Throwable e) {
      free.release();
      throw e;
    }
  }

  /** Without a majority it does not wait, because {@code recover} must then be possible. */
  private void awaitDecision() throws InterruptedException {
    long last = waits.feed().view().leader().map(NodeView::lastIndex).orElse(Long.MAX_VALUE);
    Predicate<ClusterView> decided =
        view ->
            view.leader()
                .filter(l -> l.appliedIndex() >= Math.min(last, l.lastIndex()))
                .isPresent();
    if (!waits.await(decided.or(view -> !QuorumState.of(view).hasMajority()), DECISION_TIMEOUT)) {
      throw new DefiniteFailure(
          Failure.Code.NO_LEADER,
          "nothing was changed: an earlier change may still take effect, and no leader has committed its log");
    }
    updateView.run();
    undecided = !QuorumState.of(waits.feed().view()).hasMajority();
  }

  /** Gives the turn to the next command. After an unknown outcome, that one waits for the log. */
  public void release(boolean unknownOutcome) {
    if (unknownOutcome) {
      undecided = true;
    }
    free.release();
  }
}
