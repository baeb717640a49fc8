// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.syntax;

import com.google.common.util.concurrent.Uninterruptibles;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import sandstore.lab.reply.CommandResult;
import sandstore.wire.transport.DaemonThreads;

/**
 * Runs the lines of scripts, lessons, scenes, exercises and schedules, one after another.
 *
 * <ul>
 *   <li>The first line that ends in a way that it does not {@link ScriptLine#allows allow} is the
 *       last one.
 *   <li>Ctrl-C ends all lines. It never counts as the failure that a line expects.
 * </ul>
 */
public interface LinePlayer<L extends ScriptLine> {
  /** The line that has ended the play, with its index from 0. */
  record Stop<L>(L line, int index, CommandResult result) {}

  /** Runs one line with the rights of its source, and shows what that source shows of it. */
  CommandResult run(L line) throws InterruptedException;

  /** Runs one line, and returns its result unless Ctrl-C has stopped it. */
  default CommandResult play(L line) throws InterruptedException {
    CommandResult result = run(line);
    if (Thread.interrupted() || result.wasInterrupted()) {
      throw new InterruptedException();
    }
    return result;
  }

  /** Plays the lines. Returns empty if each has ended as it allows. */
  default Optional<Stop<L>> play(List<L> lines) throws InterruptedException {
    for (int index = 0; index < lines.size(); index++) {
      L line = lines.get(index);
      CommandResult result = play(line);
      if (!line.allows(result)) {
        return Optional.of(new Stop<>(line, index, result));
      }
    }
    return Optional.empty();
  }

  /**
   * Runs a line on its own thread. If the limit completes first, this interrupts the line, waits
   * for its end, and returns empty.
   */
  static Optional<CommandResult> runUntil(CompletableFuture<?> limit, Supplier<CommandResult> line)
      throws InterruptedException {
    CompletableFuture<CommandResult> result = new CompletableFuture<>();
    Thread thread =
        new DaemonThreads("line")
            .newThread(() -> {
              var unused = result.completeAsync(line, Runnable::run);
            });
    thread.start();
    try {
      CompletableFuture.anyOf(result, limit).get();
      return result.isDone() ? Optional.of(result.join()) : Optional.empty();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a line has thrown an exception", e.getCause());
    } finally {
      thread.interrupt();
      Uninterruptibles.joinUninterruptibly(thread);
    }
  }
}
