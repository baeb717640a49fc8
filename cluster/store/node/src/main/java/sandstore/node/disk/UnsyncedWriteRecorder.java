package sandstore.node.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.function.Function;
import sandstore.wire.events.RingFormat;
import sandstore.wire.unsynced.UnsyncedWrite;
import sandstore.wire.unsynced.UnsyncedWriteFormat;
import sandstore.wire.unsynced.UnsyncedWrites;

/**
 * Writes the ledger of changes that are not durable, in a memory-mapped file, and holds its current
 * state. An entry costs a copy and a checksum, and no system call. Thread-safe.
 *
 * <p>It continues the ledger of an earlier process, because changes that were not forced then are
 * still not durable.
 */
final class UnsyncedWriteRecorder {
  private final MappedByteBuffer file;
  private final UnsyncedWrites state = new UnsyncedWrites();
  private ByteBuffer segment;
  private long generation;
  private int at;
  private long sequence;
  private int files;

  private UnsyncedWriteRecorder(MappedByteBuffer file) {
    this.file = file;
    this.generation = RingFormat.newest(file);
    if (generation > 0) {
      UnsyncedWriteFormat.read(
          RingFormat.segment(file, RingFormat.slot(generation)), generation, state);
    }
    for (UnsyncedWrites.Name name : state.names()) {
      sequence = Math.max(sequence, Math.max(name.sequence(), name.kept()));
    }
    for (UnsyncedWrites.DirtyFile body : state.dirtyFiles()) {
      files = Math.max(files, body.file());
      body.overwritten().forEach(o -> sequence = Math.max(sequence, o.sequence()));
    }
    this.segment = file; // begin() replaces it
    begin();
  }

  static UnsyncedWriteRecorder open(Path path) throws IOException {
    return new UnsyncedWriteRecorder(MappedFile.open(path, UnsyncedWriteFormat.BYTES));
  }

  /** Starts the next segment with a copy of the current state. */
  private void begin() {
    generation++;
    segment = RingFormat.segment(file, RingFormat.slot(generation));
    at = UnsyncedWriteFormat.begin(segment, generation, state);
    if (at < 0) {
      throw new IllegalStateException("more is unforced than the ledger can hold");
    }
  }

  /** Writes an entry. It survives SIGKILL when this returns. */
  synchronized void add(UnsyncedWrite unsyncedWrite) {
    byte[] record = UnsyncedWriteFormat.encode(unsyncedWrite);
    int next = RingFormat.writeRecord(segment, generation, at, record);
    if (next < 0) {
      begin();
      next = RingFormat.writeRecord(segment, generation, at, record);
    }
    at = next;
    unsyncedWrite.applyTo(state);
  }

  /** Returns a new number, for a change or for a kept file. */
  synchronized long next() {
    return ++sequence;
  }

  /** The newest number that {@link #next} returned. */
  synchronized long sequence() {
    return sequence;
  }

  /** Returns a new number for a file. */
  synchronized int nextFile() {
    return ++files;
  }

  /** Reads the state. It does not change meanwhile. */
  synchronized <T> T ask(Function<UnsyncedWrites, T> question) {
    return question.apply(state);
  }
}
