// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.clock;

import java.io.IOException;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The recent states of a clock, in memory that several processes share. Any of them can be killed
 * or paused between two instructions, so no process ever waits for another:
 *
 * <ul>
 *   <li>A writer fills a slot of a ring, and then publishes it with one compare-and-set of the
 *       newest version. Other writers skip that slot meanwhile, and also the newest slot.
 *   <li>A reader checks the slot's version after it has read the slot, and so detects a reuse.
 *   <li>A state gets its start time only after it is published, from the first process that reads
 *       it. With an earlier time, a delayed writer would move the clock backwards or make it jump.
 * </ul>
 */
final class ClockFile {
  /** What a writer chooses. See {@link ClockState}. */
  record Change(double rate, long limitNanos, Set<Breakpoint> armed, @Nullable BreakpointHit hit) {
    static Change of(ClockState state) {
      return new Change(state.rate(), state.limitNanos(), state.armed(), state.hit());
    }
  }

  static final int SLOTS = 1024;
  private static final int SLOT_BYTES = 256;
  private static final int BYTES = (1 + SLOTS) * SLOT_BYTES;
  private static final long FORMAT = 0x53_43_4c_4f_43_4b_00_01L;
  private static final VarHandle WORD =
      MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

  /** The odd version after a state belongs to the stop at that state's limit. */
  private static final long VERSION_STEP = 2;

  // Offsets in the header, which begins with the format.
  private static final int NEWEST = 8;
  private static final int LAST_ISSUED = 16;

  // Offsets in a slot. It repeats the previous state, from which its own cluster time follows.
  private static final int WRITING = 0;
  private static final int VERSION = 8;
  private static final int START = 16;
  private static final int RATE = 24;
  private static final int LIMIT = 32;
  private static final int PREVIOUS_VERSION = 40;
  private static final int PREVIOUS_RATE = 48;
  private static final int PREVIOUS_START = 56;
  private static final int PREVIOUS_CLUSTER = 64;
  private static final int PREVIOUS_LIMIT = 72;
  private static final int ARMED = 80;
  private static final int HIT = 84;
  private static final int HIT_NODE = 88;
  private static final int HIT_DETAIL = 120;

  private final ByteBuffer memory;
  private final LongSupplier realTime;
  private volatile ClockState cached = ClockState.normal(0, 0, 0);

  private ClockFile(ByteBuffer memory, LongSupplier realTime) {
    this.memory = memory;
    this.realTime = realTime;
  }

  /** Replaces the file. A process that still maps the old one cannot disturb the new clock. */
  static ClockFile create(Path file, LongSupplier realTime) throws IOException {
    Files.deleteIfExists(file);
    Files.write(file, new byte[BYTES]); // not sparse: a full disk must fail now, not at a change
    return new ClockFile(map(file), realTime).initialize();
  }

  static ClockFile open(Path file, LongSupplier realTime) throws IOException {
    ByteBuffer memory = map(file);
    if (memory.getLong(0) != FORMAT) {
      throw new IOException(file + " is not a clock of this version");
    }
    return new ClockFile(memory, realTime);
  }

  static ClockFile inMemory(LongSupplier realTime) {
    ByteBuffer memory = ByteBuffer.allocateDirect(BYTES + Long.BYTES).alignedSlice(Long.BYTES);
    return new ClockFile(memory, realTime).initialize();
  }

  private static ByteBuffer map(Path file) throws IOException {
    try (var channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
      if (channel.size() != BYTES) {
        throw new IOException(file + " is not a clock of this version");
      }
      return channel.map(FileChannel.MapMode.READ_WRITE, 0, BYTES);
    }
  }

  private ClockFile initialize() {
    long now = realTime.getAsLong();
    ClockState first = ClockState.normal(0, now, now);
    publish(first, Change.of(first));
    memory.putLong(0, FORMAT);
    return this;
  }

  /** The newest state. If it has not changed, this costs one read of the shared memory. */
  ClockState newest() {
    while (true) {
      ClockState state = cached;
      long version = word(NEWEST);
      if (state.version() == version) {
        return state;
      }
      state = read(version);
      if (state != null) {
        cached = state;
        return state;
      }
      if (word(NEWEST) == version) {
        return cached; // another program has overwritten the file
      }
    }
  }

  /** The newest state that matches, or else the oldest state that the ring still has. */
  ClockState find(Predicate<ClockState> matches) {
    ClockState state = newest();
    while (!matches.test(state)) {
      long version = memory.getLong(slot(state.version()) + PREVIOUS_VERSION);
      ClockState previous = version != 0 && isIntact(state.version()) ? read(version) : null;
      if (previous == null) {
        break;
      }
      state = previous;
    }
    return state;
  }

  /** Publishes a change, unless {@code previous} is no longer the newest state. */
  boolean publish(ClockState previous, Change change) {
    while (true) {
      long version = (long) WORD.getAndAdd(memory, LAST_ISSUED, VERSION_STEP) + VERSION_STEP;
      int slot = slot(version);
      if (WORD.compareAndSet(memory, slot + WRITING, 0L, 1L)) {
        try {
          if (slot != slot(word(NEWEST))) {
            write(version, previous, change);
            return WORD.compareAndSet(memory, NEWEST, previous.version(), version);
          }
        } finally {
          WORD.setVolatile(memory, slot + WRITING, 0L);
        }
      }
    }
  }

  private void write(long version, ClockState previous, Change change) {
    int slot = slot(version);
    WORD.setVolatile(memory, slot + VERSION, version);
    VarHandle.storeStoreFence();
    WORD.setVolatile(memory, slot + START, notStarted(version));
    memory.putDouble(slot + RATE, change.rate());
    memory.putLong(slot + LIMIT, change.limitNanos());
    memory.putLong(slot + PREVIOUS_VERSION, previous.version());
    memory.putDouble(slot + PREVIOUS_RATE, previous.rate());
    memory.putLong(slot + PREVIOUS_START, previous.realNanos());
    memory.putLong(slot + PREVIOUS_CLUSTER, previous.clusterNanos());
    memory.putLong(slot + PREVIOUS_LIMIT, previous.limitNanos());
    memory.putInt(slot + ARMED, bits(change.armed()));
    BreakpointHit hit = change.hit();
    memory.putInt(slot + HIT, hit == null ? 0 : bit(hit.breakpoint()));
    putText(slot + HIT_NODE, slot + HIT_DETAIL, hit == null ? "" : hit.node());
    putText(slot + HIT_DETAIL, slot + SLOT_BYTES, hit == null ? "" : hit.detail());
  }

  /** Reads a published state; null if its slot has been reused. */
  private @Nullable ClockState read(long version) {
    int slot = slot(version);
    if (word(slot + START) == notStarted(version)) {
      WORD.compareAndSet(memory, slot + START, notStarted(version), realTime.getAsLong());
    }
    long start = word(slot + START);
    long cluster =
        new ClockState(
                0,
                memory.getDouble(slot + PREVIOUS_RATE),
                memory.getLong(slot + PREVIOUS_START),
                memory.getLong(slot + PREVIOUS_CLUSTER),
                memory.getLong(slot + PREVIOUS_LIMIT),
                Set.of(),
                null)
            .clusterAt(start);
    ClockState state =
        new ClockState(
            version,
            memory.getDouble(slot + RATE),
            start,
            cluster,
            Math.max(cluster, memory.getLong(slot + LIMIT)),
            breakpoints(memory.getInt(slot + ARMED)),
            readHit(slot));
    return isIntact(version) ? state : null;
  }

  private @Nullable BreakpointHit readHit(int slot) {
    Set<Breakpoint> hit = breakpoints(memory.getInt(slot + HIT));
    return hit.isEmpty()
        ? null
        : new BreakpointHit(
            hit.iterator().next(),
            text(slot + HIT_NODE, slot + HIT_DETAIL),
            text(slot + HIT_DETAIL, slot + SLOT_BYTES));
  }

  private boolean isIntact(long version) {
    VarHandle.acquireFence();
    return word(slot(version) + VERSION) == version;
  }

  /** Differs for each version, so that a reader that was paused cannot start a later state. */
  private static long notStarted(long version) {
    return Long.MIN_VALUE + version;
  }

  private static int slot(long version) {
    return (1 + Math.floorMod(version / VERSION_STEP, SLOTS)) * SLOT_BYTES;
  }

  private long word(int offset) {
    return (long) WORD.getVolatile(memory, offset);
  }

  /** Writes a length byte and as much of the text as fits. */
  private void putText(int from, int to, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    int length = Math.min(bytes.length, to - from - 1);
    memory.put(from, (byte) length).put(from + 1, bytes, 0, length);
  }

  private String text(int from, int to) {
    byte[] bytes = new byte[Math.min(Byte.toUnsignedInt(memory.get(from)), to - from - 1)];
    memory.get(from + 1, bytes);
    return new String(bytes, StandardCharsets.UTF_8);
  }

  private static int bit(Breakpoint breakpoint) {
    return switch (breakpoint) {
      case ELECTION -> 1;
      case COMMIT -> 2;
      case TRUNCATION -> 4;
      case SNAPSHOT -> 8;
      case REPAIR -> 16;
      case WRITE -> 32;
    };
  }

  private static int bits(Set<Breakpoint> breakpoints) {
    int bits = 0;
    for (Breakpoint breakpoint : breakpoints) {
      bits |= bit(breakpoint);
    }
    return bits;
  }

  private static Set<Breakpoint> breakpoints(int bits) {
    Set<Breakpoint> breakpoints = EnumSet.noneOf(Breakpoint.class);
    for (Breakpoint breakpoint : Breakpoint.values()) {
      if ((bits & bit(breakpoint)) != 0) {
        breakpoints.add(breakpoint);
      }
    }
    return breakpoints;
  }
}
