package sandstore.lab.figures;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import sandstore.lab.process.ProcessTable;
import sandstore.wire.ProcFiles;

/** Reads the memory and processor time of a process from the operating system. */
public final class ProcessMeter {
  private ProcessMeter() {}

  /** Resident memory in MiB: {@code VmRSS} on Linux, {@code ps} elsewhere. */
  public static double residentMiB(long pid) throws IOException, InterruptedException {
    Path status = ProcFiles.path(pid, "status");
    if (Files.exists(status)) {
      return number(status, "VmRSS:") / 1024;
    }
    Process ps = new ProcessBuilder("ps", "-o", "rss=", "-p", Long.toString(pid)).start();
    String kib = new String(ps.getInputStream().readAllBytes(), StandardCharsets.US_ASCII).strip();
    ps.waitFor();
    return kib.isEmpty() ? Double.NaN : Long.parseLong(kib) / 1024.0;
  }

  /** The sum of the proportional set sizes, in MiB. */
  public static double proportionalMiB(List<Long> pids) throws IOException, InterruptedException {
    double sum = 0;
    for (long pid : pids) {
      sum += proportionalMiB(pid);
    }
    return sum;
  }

  /**
   * Proportional set size in MiB: a page that n processes share counts 1/n. Resident memory if the
   * system does not report it.
   */
  private static double proportionalMiB(long pid) throws IOException, InterruptedException {
    Path rollup = ProcFiles.path(pid, "smaps_rollup");
    return Files.exists(rollup) ? number(rollup, "Pss:") / 1024 : residentMiB(pid);
  }

  /**
   * How often the live threads of a process have gone to sleep; NaN on systems other than Linux.
   */
  public static double threadSwitches(long pid) {
    try (Stream<Path> threads = Files.list(ProcFiles.path(pid, "task"))) {
      return threads
          .mapToDouble(thread -> number(thread.resolve("status"), "voluntary_ctxt_switches:"))
          .filter(Double::isFinite)
          .sum();
    } catch (IOException unknown) {
      return Double.NaN;
    }
  }

  /**
   * The number after a label in a file of {@code /proc}; NaN if the process or thread has ended.
   */
  private static double number(Path file, String label) {
    try {
      return Files.readAllLines(file).stream()
          .filter(line -> line.startsWith(label))
          .mapToDouble(line -> Long.parseLong(line.replaceAll("[^0-9]", "")))
          .findFirst()
          .orElse(Double.NaN);
    } catch (IOException ended) {
      return Double.NaN;
    }
  }

  /** Processor seconds of the live compiler threads of a JVM; 0 on systems other than Linux. */
  public static double compilerSeconds(long pid) {
    try (Stream<Path> threads = Files.list(ProcFiles.path(pid, "task"))) {
      return threads.mapToLong(ProcessMeter::compilerNanos).sum() / 1e9;
    } catch (IOException unknown) {
      return 0;
    }
  }

  private static long compilerNanos(Path thread) {
    try {
      if (!Files.readString(thread.resolve("comm")).contains(" Compiler")) {
        return 0;
      }
      String statistics = Files.readString(thread.resolve("schedstat"));
      return Long.parseLong(Splitter.on(' ').splitToList(statistics).get(0));
    } catch (IOException ended) {
      return 0;
    }
  }

  /** Processor seconds of all these processes; NaN if one has ended. */
  public static double cpuSeconds(List<Long> pids) {
    return pids.stream().mapToDouble(pid -> cpuSeconds(pid)).sum();
  }

  /** Processor seconds of a process, user and system; NaN if it has ended. */
  public static double cpuSeconds(long pid) {
    return ProcessTable.cpuTime(List.of(pid)).map(time -> time.toNanos() / 1e9).orElse(Double.NaN);
  }
}
