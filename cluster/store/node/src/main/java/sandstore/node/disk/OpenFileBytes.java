package sandstore.node.disk;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.wire.unsynced.UnsyncedWrite;

/**
 * Tracks which bytes of one file are durable. All handles of the file share it. Thread-safe.
 *
 * <p>A force may or may not cover a write that is running when the force begins, so such a write
 * counts as not covered.
 */
final class OpenFileBytes {
  /** If more bytes than this were overwritten since the last force, the file is forced at once. */
  private static final int MAX_KEPT_BYTES = 16 << 10;

  private static final int PIECE_BYTES = 4096;

  /**
   * The start of a write or of a force.
   *
   * @param length of a write: its position; of a force: how long the durable part will be
   */
  record Moment(long sequence, long length) {}

  private final UnsyncedWriteRecorder unsyncedWriteRecorder;
  private final int file;
  private final List<Moment> writing = new ArrayList<>(2);
  private @Nullable String path; // null after the file was deleted or replaced
  private long forced;
  private long written;
  private int keptBytes;
  private boolean dirty; // the ledger has an entry for this file
  private boolean broken;
  int handles; // guarded by the disk

  /**
   * @param length current length of the file
   * @param forced length of its durable part
   * @param dirty whether the ledger has an entry for this file
   */
  OpenFileBytes(
      UnsyncedWriteRecorder unsyncedWriteRecorder,
      int file,
      String path,
      long length,
      long forced,
      boolean dirty) {
    this.unsyncedWriteRecorder = unsyncedWriteRecorder;
    this.file = file;
    this.path = path;
    this.written = length;
    this.forced = forced;
    this.dirty = dirty;
  }

  /** Records a write before it happens, with the durable bytes that it overwrites. */
  synchronized Moment beginWrite(DiskFile old, int length, long position) throws IOException {
    if (!dirty && path != null) {
      unsyncedWriteRecorder.add(new UnsyncedWrite.Dirty(file, forced, List.of(path)));
      dirty = true;
    }
    // The write gets its number before the old bytes get theirs, so a force covers all or none.
    long sequence = unsyncedWriteRecorder.next();
    int over = (int) Math.max(0, Math.min(length, forced - position));
    if (over <= MAX_KEPT_BYTES) {
      recordOldBytes(old, position, over);
    }
    keptBytes += over;
    Moment write = new Moment(sequence, position);
    writing.add(write);
    return write;
  }

  private void recordOldBytes(DiskFile old, long position, int length) throws IOException {
    int left = length;
    long from = position;
    while (left > 0) {
      ByteBuffer piece = ByteBuffer.allocate(Math.min(left, PIECE_BYTES));
      int n = Math.max(0, old.read(piece, from));
      if (n == 0) {
        return; // the file is shorter now
      }
      byte[] bytes = new byte[n];
      piece.flip().get(bytes);
      unsyncedWriteRecorder.add(
          new UnsyncedWrite.Overwritten(unsyncedWriteRecorder.next(), file, from, bytes));
      from += n;
      left -= n;
    }
  }

  /**
   * @return whether the caller must force the file now, because it has overwritten too much
   */
  synchronized boolean endWrite(Moment write, int length) {
    writing.remove(write);
    written = Math.max(written, write.length() + length);
    return keptBytes > MAX_KEPT_BYTES;
  }

  /** Returns what a force that begins now will cover. */
  synchronized Moment beginForce() throws IOException {
    if (broken) {
      throw new IOException("a force of this file failed, and may not be tried again");
    }
    long upTo = unsyncedWriteRecorder.sequence();
    long length = written;
    for (Moment write : writing) {
      upTo = Math.min(upTo, write.sequence() - 1);
      length = Math.min(length, write.length());
    }
    return new Moment(upTo, length);
  }

  synchronized void endForce(Moment force) {
    forced = Math.min(written, Math.max(forced, force.length()));
    keptBytes = 0;
    if (!dirty) {
      return;
    }
    dirty = !writing.isEmpty() || written > forced || hasOverwrittenAfter(force.sequence());
    unsyncedWriteRecorder.add(
        dirty
            ? new UnsyncedWrite.Forced(file, forced, force.sequence())
            : new UnsyncedWrite.Clean(file));
  }

  private boolean hasOverwrittenAfter(long sequence) {
    return unsyncedWriteRecorder.ask(state -> {
      var body = state.dirtyFile(file);
      return body != null && body.overwritten().stream().anyMatch(old -> old.sequence() > sequence);
    });
  }

  synchronized void forceFailed() {
    broken = true;
  }

  /** The new length counts as durable at once. */
  synchronized void beginTruncate(long size) {
    forced = Math.min(forced, size);
    written = Math.min(written, size);
    if (dirty) {
      unsyncedWriteRecorder.add(new UnsyncedWrite.Forced(file, forced, 0));
    }
  }

  /** Whether the file has unforced bytes and can still be forced. */
  synchronized boolean wantsForce() {
    return dirty && !broken;
  }

  synchronized boolean isDirty() {
    return dirty;
  }

  synchronized @Nullable String path() {
    return path;
  }

  /**
   * Records a change of the file's name.
   *
   * @param to null if the file has no name any more
   */
  synchronized void moved(UnsyncedWrite change, @Nullable String to) {
    unsyncedWriteRecorder.add(change);
    path = to;
  }

  /** The file has no name any more. */
  synchronized void deleted() {
    path = null;
  }
}
