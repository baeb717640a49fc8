// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.figures;

import java.io.IOException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import sandstore.wire.transport.DaemonThreads;

/** Runs numbered steps on several threads, and measures their time. */
public final class TimedSteps {
  /** One step. The numbers begin at 0. */
  public interface Step {
    void run(int number) throws IOException, InterruptedException;
  }

  private TimedSteps() {}

  /** Returns the seconds until all steps have ended. The first failure interrupts the others. */
  public static double run(int steps, int threads, Step step)
      throws IOException, InterruptedException {
    ExecutorService pool = Executors.newFixedThreadPool(threads, new DaemonThreads("figures"));
    try {
      var ended = new ExecutorCompletionService<Integer>(pool);
      long began = System.nanoTime();
      for (int i = 0; i < steps; i++) {
        int number = i;
        var unused =
            ended.submit(() -> {
              step.run(number);
              return number;
            });
      }
      for (int i = 0; i < steps; i++) {
        ended.take().get();
      }
      return TestBed.secondsSince(began);
    } catch (ExecutionException e) {
      throw new IOException(e.getCause());
    } finally {
      pool.shutdownNow();
    }
  }
}
