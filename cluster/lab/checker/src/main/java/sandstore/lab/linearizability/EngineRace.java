package sandstore.lab.linearizability;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.util.concurrent.CompletionService;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Runs both searches in parallel, takes the first verdict, and cancels the other search. {@link
 * WingGongLoweSearch} is slow if a violation comes late in a long history. {@link JustInTimeSearch}
 * is slow if many writes are open. {@code EngineCostsTest} measures both.
 */
final class EngineRace implements AutoCloseable {
  private final ExecutorService threads =
      Executors.newFixedThreadPool(
          2, new ThreadFactoryBuilder().setNameFormat("checker-%d").setDaemon(true).build());
  private final long bytes;

  /**
   * @param bytes the memory limit for each search
   */
  EngineRace(long bytes) {
    this.bytes = bytes;
  }

  boolean rejects(SubHistory history) throws InterruptedException {
    return run(history).verdict() == Verdict.NOT_LINEARIZABLE;
  }

  /** Searches with lookahead. An interrupt cancels both searches. */
  EngineResult run(SubHistory history) throws InterruptedException {
    SubHistory input = LookaheadRegister.apply(history);
    AtomicBoolean over = new AtomicBoolean();
    CompletionService<EngineResult> results = new ExecutorCompletionService<>(threads);
    try {
      results.submit(() -> JustInTimeSearch.check(input, new MemoryBudget(bytes, over)));
      results.submit(() -> WingGongLoweSearch.check(input, new MemoryBudget(bytes, over)));
      EngineResult first = results.take().get();
      return first.verdict() == Verdict.UNKNOWN ? results.take().get() : first;
    } catch (ExecutionException e) {
      throw e.getCause() instanceof RuntimeException r ? r : new IllegalStateException(e);
    } finally {
      over.set(true);
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }
}
