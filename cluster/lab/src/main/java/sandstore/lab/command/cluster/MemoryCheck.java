package sandstore.lab.command.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.reply.Style;

/** Compares the memory that nodes need with the free memory of this machine. */
final class MemoryCheck {
  /** Resident memory of an idle node; {@code figures --only idle} measures it. */
  static final int NODE_MIB = 100;

  private static final Path MEMINFO = Path.of("/proc/meminfo");
  private static final int KIB_IN_MIB = 1024;
  private static final long UNKNOWN = -1;

  private MemoryCheck() {}

  static String words(int nodes) {
    return words(nodes, availableMib());
  }

  /**
   * @param availableMib memory that other programs do not need; negative if not known
   */
  static String words(int nodes, long availableMib) {
    long needed = (long) nodes * NODE_MIB;
    String text =
        Quantities.count(nodes, "node takes", "nodes take") + " about " + needed + " MiB of memory";
    if (availableMib < 0) {
      return text;
    }
    text += ", of " + availableMib + " MiB that are free";
    return needed > availableMib ? Style.WARN.of(text + ": this machine will be slow") : text;
  }

  private static long availableMib() {
    try {
      for (String line : Files.readAllLines(MEMINFO)) {
        if (line.startsWith("MemAvailable:")) {
          return Long.parseLong(line.replaceAll("[^0-9]", "")) / KIB_IN_MIB;
        }
      }
      return UNKNOWN;
    } catch (IOException | NumberFormatException e) {
      return UNKNOWN; // not Linux
    }
  }
}
