// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.LoggerFactory;
import sandstore.lab.process.DetachedCommand;
import sandstore.lab.process.Watchdog;
import sandstore.wire.transport.DaemonThreads;

/**
 * Keeps a command such as {@code kubectl port-forward} running. That one ends whenever it finds its
 * node dead. The watchdog ends the command if the lab is killed.
 */
final class PortForward implements AutoCloseable {
  private static final long PAUSE_MILLIS = 500;

  private final Thread thread;

  /** Starts a shell line in a folder. */
  PortForward(String line, Path folder, Watchdog watchdog) {
    ProcessBuilder command =
        new ProcessBuilder(DetachedCommand.of(List.of("sh", "-c", "exec " + line)))
            .directory(folder.toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD)
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    thread = new DaemonThreads("port-forward").newThread(() -> repeat(command, watchdog));
    thread.start();
  }

  private static void repeat(ProcessBuilder command, Watchdog watchdog) {
    try {
      while (true) {
        Process process = command.start();
        try {
          watchdog.add(process.pid());
          process.waitFor();
        } finally {
          process.destroyForcibly();
          watchdog.forget(process.pid());
        }
        Thread.sleep(PAUSE_MILLIS);
      }
    } catch (IOException e) {
      LoggerFactory.getLogger(PortForward.class).warn("failed to forward a port", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
