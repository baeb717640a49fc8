package sandstore.lab.command.cluster;

import sandstore.lab.process.MachineMemory;
import sandstore.lab.reply.Style;
import sandstore.wire.text.English;

/** Compares the memory that nodes need with the free memory of this machine. */
final class MemoryCheck {
  /** Resident memory of an idle node; {@code figures --only idle} measures it. */
  static final int NODE_MIB = 100;

  private MemoryCheck() {}

  static String words(int nodes, MachineMemory memory) {
    long needed = (long) nodes * NODE_MIB;
    String text =
        English.count(nodes, "node takes", "nodes take") + " about " + needed + " MiB of memory";
    if (memory.availableBytes().isEmpty()) {
      return text;
    }
    long availableMib = memory.availableBytes().getAsLong() >> 20;
    text += ", of " + availableMib + " MiB that are free";
    text += memory.limit().map(limit -> " below the " + limit.describe()).orElse("");
    String effect =
        memory.limit().isPresent() ? "the kernel may kill nodes" : "this machine will be slow";
    return isShort(nodes, memory) ? Style.WARN.of(text + ": " + effect) : text;
  }

  /** Whether the nodes need more memory than is free. */
  static boolean isShort(int nodes, MachineMemory memory) {
    return (long) nodes * NODE_MIB > (memory.availableBytes().orElse(Long.MAX_VALUE) >> 20);
  }
}
