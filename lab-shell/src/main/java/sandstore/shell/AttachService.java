package sandstore.shell;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import sandstore.lab.Lab;
import sandstore.lab.attach.AttachServer;

/**
 * Opens the lab to other terminals ({@code lab attach}). It starts late, so that it delays neither
 * the first prompt nor a script.
 */
final class AttachService {
  private static final long DELAY_MILLIS = 500;

  private final Lab lab;
  private boolean started;

  AttachService(Lab lab) {
    this.lab = lab;
  }

  /** Called right before the first prompt. */
  void prompt() {
    start();
  }

  /** Called after each command of a script. */
  void commandEnded() {
    if (lab.cluster().isPresent() || lab.server().get() != null) {
      start();
    }
  }

  private synchronized void start() {
    if (!started) {
      started = true;
      CompletableFuture.delayedExecutor(DELAY_MILLIS, TimeUnit.MILLISECONDS)
          .execute(new AttachServer(lab)::open);
    }
  }
}
