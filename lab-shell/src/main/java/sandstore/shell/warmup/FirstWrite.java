package sandstore.shell.warmup;

import java.time.Duration;
import sandstore.lab.Lab;
import sandstore.lab.event.LabEvent;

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
          .ifPresent(cluster -> cluster.prepareFirstWrite(() -> lab.lineCount() == line));
    }
  }
}
