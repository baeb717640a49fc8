package sandstore.shell.input;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

/**
 * Looks up names on another thread, with a time limit. The cluster may be cut off, and a folder may
 * be on a server that does not answer, so Tab must not block the keyboard.
 */
final class BoundedLookup {
  static final long MILLIS = 1000;

  /** A usual look-up ends within this time, so a fast typist still gets its completion. */
  private static final long PATIENT_MILLIS = 200;

  private static final ExecutorService EXECUTOR =
      Executors.newCachedThreadPool(
          new ThreadFactoryBuilder().setNameFormat("completion").setDaemon(true).build());

  private BoundedLookup() {}

  /** No names if there is no answer in time. */
  static FolderListing.Names ask(Callable<FolderListing.Names> question) {
    return ask(question, FolderListing.Names.NONE, () -> false);
  }

  /** Returns {@code otherwise} if there is no answer in time, or if a slow one is cancelled. */
  static <T> T ask(Callable<T> question, T otherwise, BooleanSupplier cancelled) {
    Future<T> answer = EXECUTOR.submit(question);
    try {
      for (long waited = PATIENT_MILLIS; ; waited += PATIENT_MILLIS) {
        try {
          return answer.get(PATIENT_MILLIS, TimeUnit.MILLISECONDS);
        } catch (TimeoutException slow) {
          if (waited >= MILLIS || cancelled.getAsBoolean()) {
            return otherwise;
          }
        }
      }
    } catch (ExecutionException failed) {
      return otherwise;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return otherwise;
    } finally {
      answer.cancel(true);
    }
  }
}
