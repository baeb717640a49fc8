// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.program;

import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.wire.ProcFiles;
import sandstore.wire.ProcessTree;
import sandstore.wire.clock.RealTime;

/** The signs that this machine, and not a program, has caused a failure. */
@RealTime("it measures the machine")
public final class MachineFaults {
  private static final int NOT_FOUND = 127;
  private static final int KILLED = 128 + 9;
  private static final long LEAST_FREE_BYTES = 16 << 20;
  private static final Duration CONTROL_WORK = Duration.ofMillis(150);
  private static final int OVERLOAD_FACTOR = 3;

  /** The messages of shells, of the C library and of the languages. */
  private static final Pattern MESSAGE =
      Pattern.compile(
          "(?i)(: \\d+|line \\d+|^\\w*sh): .*: (command )?not found$|^(/usr/bin/)?env: .*no such file"
              + "|no space left on device|disk quota exceeded|cannot allocate memory|cannot fork"
              + "|insufficient memory for the java|requires go (>= )?\\d"
              + "|no module named|cannot find package|no required module provides");

  private MachineFaults() {}

  /** What the exit status of a program shows, if the lab has not ended it. */
  public static Optional<String> ofStatus(int status) {
    return switch (status) {
      case NOT_FOUND -> Optional.of("this machine lacks a command that it starts");
      case KILLED -> Optional.of("it was killed, as happens when the machine runs out of memory");
      default -> Optional.empty();
    };
  }

  /** What the standard error of a failed program shows. */
  public static Optional<String> ofErrors(List<String> lines) {
    return lines.stream().anyMatch(MESSAGE.asPredicate())
        ? Optional.of("this machine lacks a command, a library, a version, disk space or memory")
        : Optional.empty();
  }

  /** Whether the disk of this folder is full. */
  public static Optional<String> ofDisk(Path folder) throws IOException {
    return Files.getFileStore(folder).getUsableSpace() < LEAST_FREE_BYTES
        ? Optional.of("the disk of this machine is full")
        : Optional.empty();
  }

  /** The number of processes that Linux has killed for memory since its start; 0 if unknown. */
  public static long memoryKills() {
    try (Stream<String> lines = Files.lines(ProcFiles.path("vmstat"))) {
      return lines
          .filter(line -> line.startsWith("oom_kill "))
          .mapToLong(line -> Long.parseLong(line.substring(line.indexOf(' ') + 1)))
          .sum();
    } catch (IOException _) {
      return 0;
    }
  }

  /** A control run: this thread computes for a moment, and compares that with the time it took. */
  static boolean isOverloaded() {
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    long done = threads.getCurrentThreadCpuTime() + CONTROL_WORK.toNanos();
    long late = System.nanoTime() + OVERLOAD_FACTOR * CONTROL_WORK.toNanos();
    while (System.nanoTime() - late < 0) {
      if (threads.getCurrentThreadCpuTime() >= done) {
        return false;
      }
    }
    return true;
  }

  /**
   * Whether a silent program has not even begun with its input: it has not read it, and has used
   * less than this processor time. Without {@code /proc}, only the time counts.
   */
  public static boolean hasNotBegun(Process process, Duration busy) {
    Duration used =
        Stream.concat(Stream.of(process.toHandle()), ProcessTree.descendants(process).stream())
            .flatMap(one -> one.info().totalCpuDuration().stream())
            .reduce(Duration.ZERO, Duration::plus);
    // To open a pipe only for reading can block.
    try (var input = new RandomAccessFile(ProcFiles.path(process.pid(), "fd/0").toFile(), "rw")) {
      return used.compareTo(busy) < 0 && new FileInputStream(input.getFD()).available() > 0;
    } catch (IOException _) {
      return used.compareTo(busy) < 0;
    }
  }
}
