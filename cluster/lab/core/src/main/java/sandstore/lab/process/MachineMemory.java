// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import sandstore.wire.ProcFiles;

/**
 * The memory that new processes can use, as Linux reports it. In a container, {@code /proc/meminfo}
 * describes the whole host, so the limits of the control groups count too.
 *
 * @param availableBytes within the limit; empty on other systems
 * @param limit of a container, if it leaves less than the machine has available
 */
public record MachineMemory(OptionalLong availableBytes, Optional<Limit> limit) {
  /**
   * The memory limit of a control group.
   *
   * @param usedBytes without the page cache, which the kernel can drop
   * @param kills how many processes the kernel has killed for lack of memory
   */
  public record Limit(long bytes, long usedBytes, long kills) {
    long freeBytes() {
      return Math.max(0, bytes - usedBytes);
    }

    /** {@code container's limit of 512 MiB}. */
    public String describe() {
      return "container's limit of " + (bytes >> 20) + " MiB";
    }
  }

  /** Reads the present values. */
  public static MachineMemory read() {
    return ProcFiles.available()
        ? read(Path.of("/"))
        : new MachineMemory(OptionalLong.empty(), Optional.empty());
  }

  /**
   * @param root has the folders {@code proc} and {@code sys}
   */
  static MachineMemory read(Path root) {
    long available = number(root.resolve("proc/meminfo"), "MemAvailable:") << 10;
    if (available < 0) {
      return new MachineMemory(OptionalLong.empty(), Optional.empty());
    }
    Optional<Limit> limit =
        limits(root).stream()
            .filter(group -> group.bytes() > 0 && group.freeBytes() < available)
            .min(Comparator.comparingLong(Limit::freeBytes));
    return new MachineMemory(OptionalLong.of(limit.map(Limit::freeBytes).orElse(available)), limit);
  }

  /** Of this process's group and those above it (version 2), and of a container (version 1). */
  private static List<Limit> limits(Path root) {
    Path top = root.resolve("sys/fs/cgroup");
    List<Limit> limits = new ArrayList<>();
    Path group = top.resolve(value(root.resolve("proc/self/cgroup"), "0::/").orElse(""));
    for (; group != null && group.startsWith(top); group = group.getParent()) {
      limits.add(limit(group, "memory.max", "anon ", "memory.events"));
    }
    limits.add(
        limit(top.resolve("memory"), "memory.limit_in_bytes", "total_rss ", "memory.oom_control"));
    return limits;
  }

  private static Limit limit(Path group, String limitFile, String usedLabel, String eventsFile) {
    return new Limit(
        number(group.resolve(limitFile), ""),
        Math.max(0, number(group.resolve("memory.stat"), usedLabel)),
        Math.max(0, number(group.resolve(eventsFile), "oom_kill ")));
  }

  /** The number after a label; -1 if there is none. */
  private static long number(Path file, String label) {
    try {
      return Long.parseLong(value(file, label).orElse("-1").replace("kB", "").strip());
    } catch (NumberFormatException noLimit) {
      return -1;
    }
  }

  private static Optional<String> value(Path file, String label) {
    try {
      return Files.readAllLines(file).stream()
          .filter(line -> line.startsWith(label))
          .map(line -> line.substring(label.length()))
          .findFirst();
    } catch (IOException missing) {
      return Optional.empty();
    }
  }
}
