// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import com.google.common.util.concurrent.Uninterruptibles;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.jspecify.annotations.Nullable;
import sandstore.wire.transport.DaemonThreads;

/**
 * Stops the running script when SIGINT, SIGTERM or SIGHUP ends the process, and only then closes
 * its session. It is a shutdown hook, so the exit status is the usual one for the signal, and a
 * signal that {@code nohup} has disabled stays disabled.
 */
final class ScriptShutdown implements AutoCloseable {
  /** A command that ignores the interrupt, or cannot print, must not prevent the exit. */
  private static final Duration PATIENCE = Duration.ofSeconds(10);

  private final CountDownLatch stopped = new CountDownLatch(1);
  private @Nullable Script script;
  private boolean signalled;

  /** Registers the hook. It closes the session also at a normal exit. */
  static ScriptShutdown of(Runnable closeSession) {
    ScriptShutdown shutdown = new ScriptShutdown();
    Runnable hook =
        () -> {
          shutdown.stopScript();
          closeSession.run();
        };
    Runtime.getRuntime().addShutdownHook(new Thread(hook, "stop the script"));
    return shutdown;
  }

  /** Makes this the running script, and returns it. */
  synchronized Script watch(Script next) {
    script = next;
    if (signalled) {
      next.stop();
    }
    return next;
  }

  private void stopScript() {
    Script running;
    synchronized (this) {
      signalled = true;
      running = script;
    }
    if (running != null) {
      Thread stopping = new DaemonThreads("stop").newThread(running::stop);
      stopping.start();
      Uninterruptibles.joinUninterruptibly(stopping, PATIENCE);
    }
    stopped.countDown();
  }

  /** The script has ended. After a signal, its jobs need the session until they have ended too. */
  @Override
  public void close() {
    synchronized (this) {
      script = null;
      if (!signalled) {
        return;
      }
    }
    Uninterruptibles.awaitUninterruptibly(stopped);
  }
}
