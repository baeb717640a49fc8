// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.output;

import com.google.common.base.Throwables;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.wire.error.ErrorText;

/**
 * Opens named pipes. The system blocks the call until another program opens the other end, and no
 * interrupt ends it. So a thread of its own makes the call.
 */
public final class NamedPipes {
  private static final Logger LOG = LoggerFactory.getLogger(NamedPipes.class);

  /** After this time, a note says what the command waits for. */
  private static final long NOTE_AFTER_MILLIS = 500;

  private NamedPipes() {}

  /** Waits until another program writes into the pipe. */
  public static InputStream reader(Path pipe, Consumer<String> notes)
      throws IOException, InterruptedException {
    return open(pipe, () -> Files.newInputStream(pipe), "writes into ", notes);
  }

  /** Waits until another program reads from the pipe. */
  static OutputStream writer(Path pipe, Consumer<String> notes)
      throws IOException, InterruptedException {
    return open(pipe, () -> Files.newOutputStream(pipe), "reads from ", notes);
  }

  private static <S extends Closeable> S open(
      Path pipe, Callable<S> call, String does, Consumer<String> notes)
      throws IOException, InterruptedException {
    FutureTask<S> opening = new FutureTask<>(call);
    Thread thread = new Thread(opening, "opens " + pipe);
    thread.setDaemon(true);
    thread.start();
    try {
      try {
        return opening.get(NOTE_AFTER_MILLIS, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        notes.accept("waits for a program that " + does + pipe + "; Ctrl-C stops that");
        return opening.get();
      }
    } catch (InterruptedException e) {
      endOpening(pipe, opening);
      throw e;
    } catch (ExecutionException e) {
      Throwables.throwIfInstanceOf(Objects.requireNonNull(e.getCause()), IOException.class);
      throw new IllegalStateException("opening a pipe", e.getCause());
    }
  }

  /** Opens the other end itself, which does not block, and so ends the call of the thread. */
  @SuppressWarnings("try") // the other end only has to be open
  private static void endOpening(Path pipe, FutureTask<? extends Closeable> opening) {
    try (var other =
        Files.newByteChannel(pipe, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      opening.get().close();
    } catch (IOException | InterruptedException | ExecutionException e) {
      LOG.info("{} stays open: {}", pipe, ErrorText.of(e));
    }
  }
}
