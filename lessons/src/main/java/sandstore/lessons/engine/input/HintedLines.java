// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.input;

import java.time.Duration;
import sandstore.lessons.engine.checks.CheckEvaluator;
import sandstore.lessons.script.ScreenPart;

/** Reads the hints of a task at the pace of a learner who types only what they name. */
public record HintedLines(CheckEvaluator evaluator, ScreenPart.Task task, LineSource source) {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  /** The time to read a reply, in which the checks may tick. */
  private static final Duration READING = Duration.ofMillis(400);

  /** The time after which the learner types the same line again. */
  private static final Duration REPEAT = Duration.ofSeconds(6);

  public interface LineSource {
    /** The line that the hints name now; empty if the learner must wait. */
    String next() throws InterruptedException;
  }

  /**
   * Waits for the line to type after {@code last}. Empty when the task is done, and after a
   * timeout.
   */
  public String await(String last) throws InterruptedException {
    long start = System.nanoTime();
    while (!evaluator.awaitDone(task, READING)) {
      String line = source.next();
      Duration wait = line.isEmpty() ? TIMEOUT : line.equals(last) ? REPEAT : Duration.ZERO;
      if (System.nanoTime() - start >= wait.toNanos()) {
        return line;
      }
    }
    return "";
  }
}
