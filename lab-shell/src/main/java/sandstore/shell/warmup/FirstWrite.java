package sandstore.shell.warmup;

import java.time.Duration;
import java.util.concurrent.FutureTask;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClockView;
import sandstore.wire.clock.ClockRegistration;

/**
 * Prepares the first write while the prompt waits after {@code up}. It leaves lessons and the
 * manual pace alone, because a session is an entry in the log. It stops when the user types the
 * next line.
 */
public final class FirstWrite {
  private static final Duration QUIET = Duration.ofMillis(100);

  private final Lab lab;

  /** The number of the line that started the cluster; 0 when there is nothing to prepare. */
  private long startLine;

  private FirstWrite(Lab lab) {
    this.lab = lab;
  }

  /** Prepares each cluster that this lab starts from now on. */
  public static void prepareIn(Lab lab) {
    FirstWrite write = new FirstWrite(lab);
    var unused = lab.listenDeferrable((event, view) -> write.onEvent(event)); // until the lab ends
  }

  private void onEvent(LabEvent event) {
    if (event.order() == 1) {
      startLine = lab.lineCount();
    }
    if (startLine == lab.lineCount() && lab.idleTime().compareTo(QUIET) >= 0) {
      long line = startLine;
      startLine = 0;
      lab.cluster()
          .filter(cluster -> lab.position().isEmpty() && !cluster.spec().manual())
          .ifPresent(cluster -> prepare(cluster, line));
    }
  }

  /**
   * The user must not have to step through these requests, so any use of the clock cancels them.
   */
  private void prepare(Cluster cluster, long line) {
    FutureTask<Boolean> dryRun =
        new FutureTask<>(() -> cluster.prepareFirstWrite(() -> lab.lineCount() == line), true);
    ClockRegistration watch = cluster.clock().onChange(changed -> dryRun.cancel(true));
    try (watch) {
      ClockView clock = cluster.view().clock();
      if (cluster.clock().state().isNormal() && clock.until().isEmpty()) {
        dryRun.run();
      }
    }
    if (dryRun.isCancelled()) {
      var unused = Thread.interrupted(); // this thread must go on listening
    }
  }
}
