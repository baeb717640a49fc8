// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.stream.Collectors.joining;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.wire.ProcFiles;

/**
 * Facts about the processes of this machine: from {@code /proc} on Linux, and from {@code ps}
 * elsewhere.
 */
public final class ProcessTable {
  /**
   * Linux prints {@code [days-]hours:minutes:seconds}, and macOS {@code
   * minutes:seconds.hundredths}.
   */
  private static final Pattern TIME =
      Pattern.compile("(?:(\\d+)-)?(?:(\\d+):)?(\\d+):(\\d+(?:[.,]\\d+)?)");

  private static final Pattern PID = Pattern.compile(" *(\\d{1,10}) ");

  private ProcessTable() {}

  /** The sum of the user and system time of those processes that still run; empty if none does. */
  public static Optional<Duration> cpuTime(List<Long> pids) {
    List<ProcessHandle> live =
        pids.stream()
            .filter(pid -> pid > 0)
            .flatMap(pid -> ProcessHandle.of(pid).stream())
            .toList();
    // On macOS, Java reports only the time of its own process.
    return live.isEmpty() || ProcFiles.available()
        ? live.stream()
            .flatMap(process -> process.info().totalCpuDuration().stream())
            .reduce(Duration::plus)
        : cpuTimeFromPs(live);
  }

  static Optional<Duration> cpuTimeFromPs(List<ProcessHandle> processes) {
    String pids =
        processes.stream().map(process -> Long.toString(process.pid())).collect(joining(","));
    return output("ps", "-o", "time=", "-p", pids)
        .flatMap(line -> parseTime(line).stream())
        .reduce(Duration::plus);
  }

  static Optional<Duration> parseTime(String text) {
    Matcher time = TIME.matcher(text.strip());
    if (!time.matches()) {
      return Optional.empty();
    }
    String days = Objects.toString(time.group(1), "0");
    String hours = Objects.toString(time.group(2), "0");
    return Optional.of(
        Duration.parse("P%sDT%sH%sM%sS".formatted(days, hours, time.group(3), time.group(4))));
  }

  /**
   * The processes that started with a variable in their environment, as far as the system shows it
   * to this user. macOS hides it for system programs such as {@code /bin/sh}.
   *
   * @param assignment {@code NAME=value} in ASCII, with a unique value, because it is searched as
   *     text
   */
  public static Stream<ProcessHandle> withVariable(String assignment) {
    return ProcFiles.available()
        ? ProcessHandle.allProcesses()
            .filter(process -> read(process, "environ").contains(assignment))
        : withVariableFromPs(assignment);
  }

  static Stream<ProcessHandle> withVariableFromPs(String assignment) {
    // Without a dash, e adds the environment on both macOS and Linux.
    return output("ps", "axeww", "-o", "pid=", "-o", "command=")
        .filter(line -> line.contains(assignment))
        .map(PID::matcher)
        .filter(Matcher::lookingAt)
        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid.group(1))).stream());
  }

  /**
   * Also true for a zombie on Linux: Java counts it as alive, and a container may never collect it.
   */
  public static boolean hasEnded(ProcessHandle process) {
    return !process.isAlive() || read(process, "status").contains("State:\tZ");
  }

  /** Empty without {@code /proc}, and for a process that has ended or belongs to another user. */
  private static String read(ProcessHandle process, String name) {
    try {
      return Files.readString(ProcFiles.path(process.pid(), name), ISO_8859_1);
    } catch (IOException unreadable) {
      return "";
    }
  }

  /** The lines that a command prints; none if it cannot run. */
  private static Stream<String> output(String... command) {
    ProcessBuilder builder = new ProcessBuilder(command).redirectError(Redirect.DISCARD);
    try (BufferedReader reader = builder.start().inputReader(ISO_8859_1)) {
      List<String> lines = reader.lines().toList();
      return lines.stream();
    } catch (IOException | UncheckedIOException unavailable) {
      return Stream.empty();
    }
  }
}
