package sandstore.shell.line;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import sandstore.lab.LabSession;
import sandstore.lab.view.ClusterView;
import sandstore.wire.transport.PeriodicTask;

/** Updates the prompt, the suggestion, the status line and the bar up to five times a second. */
final class PromptRefresher implements AutoCloseable {
  private static final long TICK_MILLIS = 100;
  private static final int TICKS_A_REFRESH = 2;

  private final ScheduledExecutorService clock =
      Executors.newSingleThreadScheduledExecutor(
          new ThreadFactoryBuilder().setNameFormat("status line").setDaemon(true).build());
  private final LabSession lab;
  private final TerminalOutput output;
  private final Runnable onTick;
  private final FailureReporter failures;
  private String shown = "";
  private int ticks;
  private List<Object> inputs = List.of();

  /**
   * @param onTick also runs at each tick
   */
  PromptRefresher(
      LabSession lab, TerminalOutput output, Runnable onTick, FailureReporter failures) {
    this.failures = failures;
    this.lab = lab;
    this.output = output;
    this.onTick = onTick;
  }

  void start() {
    var unused =
        PeriodicTask.withFixedDelay(
            clock, this::tick, TICK_MILLIS, TICK_MILLIS, TimeUnit.MILLISECONDS);
  }

  private void tick() {
    failures.attempt("the timer of the prompt", onTick);
    if (++ticks % TICKS_A_REFRESH == 0) {
      refresh();
    }
  }

  /** Refreshes without waiting for the next tick. It does not block. */
  void refreshSoon() {
    try {
      clock.execute(this::refresh);
    } catch (RejectedExecutionException closed) {
      // The user has left.
    }
  }

  /** Draws the present state if it differs from what is shown. */
  synchronized void refresh() {
    failures.attempt("the status line", this::draw);
  }

  private void draw() {
    if (output.resized()) {
      shown = "";
    }
    ClusterView now = lab.view();
    List<Object> before = inputs;
    inputs = List.of(now.order(), now.topology(), lab.position(), lab.card().suggestion());
    if (!shown.isEmpty() && inputs.equals(before)) {
      return;
    }
    String prompt = PromptText.of(lab.position(), now);
    var line = StatusText.of(now, output.columns());
    String looks = prompt + line.toAnsi() + lab.card().suggestion();
    if (!looks.equals(shown)) {
      output.state(prompt, line);
      shown = looks;
    }
  }

  /** The terminal was changed: everything is drawn again. */
  synchronized void forget() {
    shown = "";
  }

  @Override
  public void close() {
    clock.shutdownNow();
  }
}
