// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.input;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.script.TypedLine;

/**
 * Stops a write once if the learner has left out the {@code --at} of its step. It would reach
 * another node and spoil the task. Thread-safe.
 */
public final class ForgottenOption {
  private final AtomicReference<String> refused = new AtomicReference<>("");

  /**
   * Why the write does not run. Empty if it is not this step, or if the learner has typed it twice.
   */
  public Optional<UsageException> check(Statement typed, String step) {
    return TypedLine.of(step).statements().stream()
        .filter(planned -> planned.runs(typed.name()) && node(typed).isEmpty())
        .filter(planned ->
            typed.values().stream()
                .anyMatch(word -> word.startsWith("/") && planned.values().contains(word)))
        .flatMap(planned -> node(planned).stream())
        .findFirst()
        .filter(node -> !typed.source().equals(refused.getAndSet(typed.source())))
        .map(node ->
            new UsageException(
                "this step needs --at "
                    + node
                    + ", or the client tries other nodes; nothing was written",
                "add that option, or type the same line again to run it as it is"));
  }

  private static Optional<String> node(Statement statement) {
    return statement.values().stream()
        .flatMap(word -> Stream.of(word.split("=", 2)))
        .dropWhile(word -> !word.equals("--at"))
        .skip(1)
        .findFirst();
  }
}
