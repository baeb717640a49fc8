// SPDX-License-Identifier: Apache-2.0
package sandstore;

import static java.nio.file.StandardOpenOption.APPEND;
import static java.nio.file.StandardOpenOption.CREATE;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * With {@code -Dtest.times=FILE}, adds a line to that file for each test class: its processor
 * seconds with those of its child processes, the share of the children, the elapsed seconds, and
 * its name. Only Linux reports the time of children that have ended.
 */
public final class ProcessorTime implements BeforeAllCallback, AfterAllCallback {
  private static final ExtensionContext.Namespace STORE =
      ExtensionContext.Namespace.create(ProcessorTime.class);

  /** The position of {@code cutime} in {@code /proc/PID/stat}, after the name of the program. */
  private static final int ENDED_CHILDREN = 13;

  private static final double TICKS_PER_SECOND = 100;

  /** In seconds. */
  record Reading(double own, double children, double elapsed) {
    static Reading now() {
      ProcessHandle self = ProcessHandle.current();
      double children =
          Stream.concat(Stream.of(self), self.descendants())
              .mapToDouble(each -> (each.equals(self) ? 0 : used(each)) + usedByEnded(each))
              .sum();
      return new Reading(used(self), children, System.nanoTime() / 1e9);
    }
  }

  @Override
  public void beforeAll(ExtensionContext context) {
    file(context).ifPresent(_ -> context.getStore(STORE).put(context.getUniqueId(), Reading.now()));
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException {
    Reading before = context.getStore(STORE).get(context.getUniqueId(), Reading.class);
    if (before != null) {
      Reading after = Reading.now();
      double children = after.children() - before.children();
      String line =
          String.format(
              Locale.ROOT,
              "%7.1f %7.1f %7.1f  %s%n",
              after.own() - before.own() + children,
              children,
              after.elapsed() - before.elapsed(),
              context.getRequiredTestClass().getName());
      Files.writeString(file(context).orElseThrow(), line, CREATE, APPEND);
    }
  }

  private static Optional<Path> file(ExtensionContext context) {
    return context.getConfigurationParameter("test.times").map(Path::of);
  }

  private static double used(ProcessHandle process) {
    return process.info().totalCpuDuration().orElse(Duration.ZERO).toMillis() / 1e3;
  }

  private static double usedByEnded(ProcessHandle process) {
    try {
      String stat = Files.readString(Path.of("/proc", Long.toString(process.pid()), "stat"));
      String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
      return (Long.parseLong(fields[ENDED_CHILDREN]) + Long.parseLong(fields[ENDED_CHILDREN + 1]))
          / TICKS_PER_SECOND;
    } catch (IOException _) {
      return 0; // the process has ended, or this is not Linux
    }
  }
}
