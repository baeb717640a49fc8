// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.input;

import com.google.common.base.Splitter;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;

/**
 * Stops a write once if the learner has left out the {@code --at} of its step. It would reach
 * another node and spoil the task. Thread-safe.
 */
public final class ForgottenOption {
  private static final Pattern AT = Pattern.compile(" (--at \\S+)");

  private final AtomicReference<String> refused = new AtomicReference<>("");

  /**
   * Why the write does not run. Empty if it is not this step, or if the learner has typed it twice.
   */
  public Optional<UsageException> check(Statement typed, String step) {
    Matcher at = AT.matcher(step);
    List<String> planned = Splitter.on(' ').splitToList(step);
    boolean forgotten =
        at.find()
            && planned.get(0).equals(typed.name())
            && typed.arguments().stream()
                .anyMatch(word -> word.text().startsWith("/") && planned.contains(word.text()))
            && typed.arguments().stream().noneMatch(word -> word.text().startsWith("--at"));
    return forgotten && !typed.source().equals(refused.getAndSet(typed.source()))
        ? Optional.of(
            new UsageException(
                "this step needs "
                    + at.group(1)
                    + ", or the client tries other nodes; nothing was written",
                "add that option, or type the same line again to run it as it is"))
        : Optional.empty();
  }
}
