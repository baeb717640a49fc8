package sandstore.shell.line;

import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Catches failures of parts around the prompt (colours, completion, the status line), so that the
 * prompt goes on. The first failure of each part is logged and reported in one line. Thread-safe.
 */
final class FailureReporter {
  private static final Logger LOG = LoggerFactory.getLogger(FailureReporter.class);

  private final Set<String> failed = ConcurrentHashMap.newKeySet();
  private final Queue<String> unread = new ConcurrentLinkedQueue<>();

  /**
   * Returns the result of {@code work}, or of {@code simpler} if it fails.
   *
   * @param part the subject of the message, in the singular
   */
  <T> T attempt(String part, Supplier<T> work, Supplier<T> simpler) {
    try {
      return work.get();
    } catch (RuntimeException | StackOverflowError e) {
      failed(part, e);
      return simpler.get();
    }
  }

  void attempt(String part, Runnable work) {
    try {
      work.run();
    } catch (RuntimeException | StackOverflowError e) {
      failed(part, e);
    }
  }

  private void failed(String part, Throwable e) {
    if (failed.add(part)) {
      LOG.error("{} failed", part, e);
      unread.add(
          part + " failed; the lab continues without it (details: lab.log in the home folder)");
    }
  }

  /** A message that was not shown yet. */
  Optional<String> next() {
    return Optional.ofNullable(unread.poll());
  }
}
