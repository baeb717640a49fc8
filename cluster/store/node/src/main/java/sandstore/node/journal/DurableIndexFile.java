package sandstore.node.journal;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.disk.DiskFile;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.clock.RealTime;

/**
 * Records which entries of a log are durable. A log that has fewer entries is damaged.
 *
 * <p>The file has three slots, one page apart, each with a checksum and a sequence number. The
 * valid slot with the highest number counts. A write never touches the newest durable slot, or the
 * slot that is being forced, so a torn write leaves a valid slot. A background thread forces the
 * file.
 */
@RealTime("a disk finishes its work during a stop")
final class DurableIndexFile implements Closeable {
  /**
   * @param generation segments of other generations are obsolete
   * @param first the index of the oldest entry
   * @param last the index of the newest durable entry; first - 1 if there is none
   * @param lastTerm the term of that entry; 0 if there is none
   * @param stamp see {@link RecordLog#stamp(long)}
   */
  record Range(long generation, long first, long last, long lastTerm, long stamp) {}

  private static final long MAGIC = 0x53414e4457495431L; // SANDWIT1
  private static final int SLOTS = 3;
  private static final int SLOT_BYTES = 4096;
  private static final int CHECKED_BYTES = 7 * Long.BYTES;
  private static final int RECORD_BYTES = CHECKED_BYTES + Integer.BYTES;
  private static final long FIRST_SEQUENCE = 1;
  private static final int NONE = -1;

  /**
   * Updates within this time share one force. A force of this file costs as much as a force of the
   * log, and the disk does one at a time.
   */
  private static final long FORCE_DELAY_NANOS = 20_000_000;

  private final DiskFile file;
  private final Thread forcer;
  private Range range;
  private long sequence = FIRST_SEQUENCE;
  private int latest; // the slot that holds `range`
  private int durable; // the newest slot that was forced
  private int forcing = NONE;
  private long durableSequence = FIRST_SEQUENCE;
  private int waiters; // threads that wait for a force
  private boolean closed;
  private @Nullable IOException failure;

  /** Opens a file that {@link #write} has just written with this range. */
  DurableIndexFile(Disk disk, Path path, Range range) throws IOException {
    this.file = disk.open(path, Disk.Mode.WRITE);
    this.range = range;
    this.forcer = new Thread(this::forceLoop, "durable-index");
    forcer.setDaemon(true);
    forcer.start();
  }

  /** Creates or replaces the file, with the range in each slot. Durable on return. */
  static void write(Disk disk, Path path, Range range) throws IOException {
    ByteBuffer all = ByteBuffer.allocate(SLOTS * SLOT_BYTES);
    for (int slot = 0; slot < SLOTS; slot++) {
      all.put(slot * SLOT_BYTES, encode(FIRST_SEQUENCE, range), 0, RECORD_BYTES);
    }
    disk.writeAtomically(path, all.array());
  }

  /**
   * Returns the entries that the log must have. They were forced before the range was written. The
   * range itself may not be durable, because a force of this file may have failed.
   */
  static Range read(Disk disk, Path path) throws IOException {
    if (!disk.exists(path)) {
      throw new QuarantinedException("log", "the log's durable index file is missing");
    }
    try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
      long newest = 0;
      @Nullable Range found = null;
      for (int slot = 0; slot < SLOTS; slot++) {
        ByteBuffer bytes = read(file, slot);
        if (bytes != null && bytes.getLong(8) > newest) {
          newest = bytes.getLong(8);
          found = decode(bytes.position(16));
        }
      }
      if (found == null) {
        throw new QuarantinedException("log", "the log's durable index file is damaged");
      }
      return found;
    }
  }

  private static @Nullable ByteBuffer read(DiskFile file, int slot) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(RECORD_BYTES);
    if (!file.readFully(bytes, (long) slot * SLOT_BYTES)) {
      return null;
    }
    bytes.flip();
    int crc = bytes.getInt(CHECKED_BYTES);
    boolean good = bytes.getLong(0) == MAGIC && Crc32c.of(bytes.limit(CHECKED_BYTES)) == crc;
    return good ? bytes : null;
  }

  private static Range decode(ByteBuffer in) {
    return new Range(in.getLong(), in.getLong(), in.getLong(), in.getLong(), in.getLong());
  }

  private static ByteBuffer encode(long sequence, Range p) {
    ByteBuffer bytes = ByteBuffer.allocate(RECORD_BYTES);
    bytes.putLong(MAGIC).putLong(sequence);
    bytes.putLong(p.generation()).putLong(p.first()).putLong(p.last());
    bytes.putLong(p.lastTerm()).putLong(p.stamp());
    int crc = Crc32c.of(bytes.duplicate().flip());
    return bytes.putInt(crc).flip();
  }

  synchronized Range range() {
    return range;
  }

  /** Writes the range, so that it survives a crash of the process. The force follows shortly. */
  synchronized void update(Range newRange) throws IOException {
    check();
    boolean first = sequence == durableSequence; // then the forcer is idle
    int slot = 0;
    while (slot == durable || slot == forcing || (forcing == NONE && slot == latest)) {
      slot++;
    }
    file.writeFully(encode(sequence + 1, newRange), (long) slot * SLOT_BYTES);
    sequence++;
    range = newRange;
    latest = slot;
    if (first) {
      notifyAll();
    }
  }

  /** Durable when this returns. */
  synchronized void force(Range newRange) throws IOException {
    update(newRange);
    long mine = sequence;
    waiters++;
    notifyAll();
    try {
      while (durableSequence < mine) {
        check();
        wait();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterruptedIOException("interrupted while the durable index file was forced");
    } finally {
      waiters--;
    }
  }

  private void check() throws IOException {
    if (failure != null) {
      throw new IOException("the log's durable index file could not be forced", failure);
    }
    if (closed) {
      throw new IOException("the log is closed");
    }
  }

  private void forceLoop() {
    try {
      for (long upTo = takeUnforced(); upTo != NONE; upTo = takeUnforced()) {
        file.force();
        forced(upTo);
      }
    } catch (IOException e) {
      synchronized (this) {
        failure = e;
        notifyAll();
      }
    }
  }

  /** Waits for an update, and returns its sequence; {@link #NONE} if closed and all is forced. */
  private synchronized long takeUnforced() {
    try {
      while (durableSequence == sequence) {
        if (closed) {
          return NONE;
        }
        wait();
      }
      long until = System.nanoTime() + FORCE_DELAY_NANOS;
      for (long left = FORCE_DELAY_NANOS; left > 0 && waiters == 0 && !closed; ) {
        TimeUnit.NANOSECONDS.timedWait(this, left);
        left = until - System.nanoTime();
      }
    } catch (InterruptedException e) {
      return NONE; // only the end of the process interrupts this thread
    }
    forcing = latest;
    return sequence;
  }

  private synchronized void forced(long upTo) {
    durable = forcing;
    forcing = NONE;
    durableSequence = upTo;
    notifyAll();
  }

  @Override
  public void close() throws IOException {
    synchronized (this) {
      closed = true;
      notifyAll();
    }
    try {
      forcer.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    file.close();
  }
}
