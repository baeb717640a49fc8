// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.run;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.stream.Stream;
import sandstore.lab.process.ProcessTable;
import sandstore.wire.program.Watchdog;

/**
 * The user's program, and all processes that it starts. Not thread-safe.
 *
 * <p>The program stays in the terminal's process group, so it can read keys and gets Ctrl-C itself.
 * A child can outlive its parent, so children are recorded while they run. A variable in their
 * environment also finds those that have detached between two checks.
 */
final class TestedProgram implements AutoCloseable {
  private static final String MARKER = "SANDSTORE_LAB_RUN";
  private static final Duration CLEAN_UP = Duration.ofSeconds(20);
  private static final Duration LEFTOVER_GRACE = Duration.ofSeconds(5);
  private static final Duration POLL = Duration.ofMillis(200);

  private final String id = UUID.randomUUID().toString();
  private final Process process;
  private final Watchdog watchdog = Watchdog.start(); // for a SIGKILL of the lab
  private final Set<ProcessHandle> running = new HashSet<>();

  TestedProgram(ProcessBuilder builder) throws IOException {
    builder.environment().put(MARKER, id);
    try {
      process = builder.start();
    } catch (IOException e) {
      watchdog.close();
      throw e;
    }
    process.getOutputStream().close();
    track(Stream.of(process.toHandle()));
  }

  /** Waits until the program has ended, or the condition is true. */
  void awaitEndOr(BooleanSupplier condition) throws IOException, InterruptedException {
    while (!condition.getAsBoolean() && !process.waitFor(POLL.toMillis(), TimeUnit.MILLISECONDS)) {
      track(descendants());
    }
  }

  /**
   * Ends the program after a signal: first it may handle Ctrl-C, then SIGTERM. Another Ctrl-C ends
   * each wait.
   */
  void stop(StopSignals signals, Consumer<String> report) throws IOException {
    track(Stream.concat(descendants(), marked()));
    if (!signals.isTerminated() && process.isAlive()) {
      report.accept(
          "the command has " + CLEAN_UP.toSeconds() + " s to clean up; another Ctrl-C ends it");
      awaitAll(
          CLEAN_UP, () -> !process.isAlive() || signals.isTerminated() || signals.interrupts() > 1);
    }
    int interrupts = signals.interrupts();
    terminate(CLEAN_UP, () -> signals.interrupts() > interrupts);
  }

  /** Ends the children that have outlived the program, and returns their number. */
  int endLeftovers() throws IOException {
    track(marked());
    track(descendants());
    int count = running.size();
    terminate(LEFTOVER_GRACE, () -> false);
    return count;
  }

  int exitStatus() throws InterruptedException {
    return process.waitFor();
  }

  private void terminate(Duration grace, BooleanSupplier impatient) throws IOException {
    running.forEach(ProcessHandle::destroy);
    awaitAll(grace, impatient);
    track(marked());
    running.forEach(ProcessHandle::destroyForcibly);
    awaitAll(LEFTOVER_GRACE, () -> false);
  }

  private void awaitAll(Duration atMost, BooleanSupplier enough) throws IOException {
    long deadline = System.nanoTime() + atMost.toNanos();
    while (!running.isEmpty() && !enough.getAsBoolean() && System.nanoTime() - deadline < 0) {
      Uninterruptibles.sleepUninterruptibly(POLL);
      track(descendants());
    }
  }

  private void track(Stream<ProcessHandle> found) throws IOException {
    for (ProcessHandle child : found.toList()) {
      if (running.add(child)) {
        watchdog.add(child.pid());
      }
    }
    for (ProcessHandle child : List.copyOf(running)) {
      if (ProcessTable.hasEnded(child)) {
        running.remove(child);
        watchdog.forget(child.pid());
      }
    }
  }

  /** Also those of detached children, whose environment the system may hide. */
  private Stream<ProcessHandle> descendants() {
    return running.stream()
        .filter(known -> known.isAlive() && known.parent().filter(running::contains).isEmpty())
        .flatMap(ProcessHandle::descendants);
  }

  private Stream<ProcessHandle> marked() {
    return ProcessTable.withVariable(MARKER + "=" + id);
  }

  /** Kills what still runs. */
  @Override
  public void close() throws IOException {
    watchdog.close();
  }
}
