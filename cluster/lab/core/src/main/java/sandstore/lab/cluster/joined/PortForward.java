// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import com.google.common.base.Stopwatch;
import com.google.common.collect.Streams;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.reply.Style;
import sandstore.wire.error.ErrorText;
import sandstore.wire.program.DetachedCommand;
import sandstore.wire.program.Watchdog;
import sandstore.wire.transport.DaemonThreads;

/**
 * Keeps a command such as {@code kubectl port-forward} running. That one ends whenever it finds its
 * node dead, but sometimes it hangs instead. So a command also ends if its node stays silent. The
 * watchdog ends the command if the lab is killed.
 */
final class PortForward implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(PortForward.class);
  private static final long PAUSE_MILLIS = 500;

  /** How long a node may be silent. It doubles with each try, because a login can be slow. */
  static final Duration PATIENCE = Duration.ofSeconds(10);

  private static final int MAX_DOUBLINGS = 4;

  private final ProcessBuilder command;
  private final Watchdog watchdog;
  private final BooleanSupplier works;
  private final Duration patience;
  private final Thread thread;
  private int hangs; // in a row; used only by the thread
  private volatile Optional<String> problem = Optional.empty();

  /**
   * Starts a shell line in a folder.
   *
   * @param works whether the node answers, or is silent for a good reason
   */
  PortForward(
      String line, Path folder, Watchdog watchdog, BooleanSupplier works, Duration patience) {
    this.works = works;
    this.patience = patience;
    this.watchdog = watchdog;
    command =
        new ProcessBuilder(DetachedCommand.of(List.of("sh", "-c", "exec " + line)))
            .directory(folder.toFile())
            .redirectOutput(ProcessBuilder.Redirect.DISCARD);
    thread = new DaemonThreads("port-forward").newThread(this::repeat);
    thread.start();
  }

  /** The last error of the command, while it keeps ending. */
  Optional<String> problem() {
    return problem;
  }

  private void repeat() {
    try {
      Path errors = Files.createTempFile("sandstore-forward", "");
      try {
        command.redirectError(errors.toFile());
        while (true) {
          runOnce();
          problem = lastLine(errors);
          Thread.sleep(PAUSE_MILLIS);
        }
      } finally {
        Files.deleteIfExists(errors);
      }
    } catch (IOException e) {
      LOG.warn("failed to forward a port", e);
      problem = Optional.of(ErrorText.of(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void runOnce() throws IOException, InterruptedException {
    Process process = command.start();
    try {
      watchdog.add(process.pid());
      Stopwatch silence = Stopwatch.createStarted();
      while (!process.waitFor(PAUSE_MILLIS, TimeUnit.MILLISECONDS)) {
        if (works.getAsBoolean()) {
          problem = Optional.empty();
          hangs = 0;
          silence.reset().start();
        } else if (silence.elapsed().compareTo(patience.multipliedBy(1L << hangs)) > 0) {
          LOG.info("a forwarded port stays silent, so its command starts again");
          hangs = Math.min(hangs + 1, MAX_DOUBLINGS);
          return;
        }
      }
      hangs = 0;
    } finally {
      process.destroyForcibly();
      watchdog.forget(process.pid());
    }
  }

  private static Optional<String> lastLine(Path file) {
    try {
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      return Streams.findLast(text.lines().filter(line -> !line.isBlank())).map(Style::sanitize);
    } catch (IOException e) {
      LOG.debug("failed to read {}", file, e);
      return Optional.empty();
    }
  }

  @Override
  public void close() {
    thread.interrupt();
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
