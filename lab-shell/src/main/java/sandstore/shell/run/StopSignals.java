// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.run;

import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.jline.utils.Signals;

/**
 * Receives the signals that end a run. The JVM does not shut down, so the store serves the
 * program's clean-up.
 */
final class StopSignals {
  static final int INTERRUPT = 2;
  private static final Map<String, Integer> NUMBERS =
      Map.of("HUP", 1, "INT", INTERRUPT, "TERM", 15);

  /** Completes with the number of the first signal. */
  final CompletableFuture<Integer> first = new CompletableFuture<>();

  private final AtomicInteger interrupts = new AtomicInteger();
  private volatile boolean terminated;

  /** Replaces the handlers of this process. */
  StopSignals() {
    NUMBERS.forEach((name, number) ->
        Signals.register(
            name,
            () -> {
              if (number == INTERRUPT) {
                interrupts.incrementAndGet();
              } else {
                terminated = true;
              }
              first.complete(number);
            }));
  }

  /** How often Ctrl-C was pressed. */
  int interrupts() {
    return interrupts.get();
  }

  /** Whether SIGTERM or SIGHUP has arrived. */
  boolean isTerminated() {
    return terminated;
  }
}
