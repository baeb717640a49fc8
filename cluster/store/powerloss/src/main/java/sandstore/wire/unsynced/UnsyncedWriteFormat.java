package sandstore.wire.unsynced;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import sandstore.wire.events.RingFormat;

/**
 * The file format of the ledger: segments as in {@link RingFormat}, of which only the newest
 * counts. A segment starts with a snapshot of the state. Its header is written after the snapshot,
 * so a kill in between leaves the previous segment valid. Pure: it works on buffers.
 */
public final class UnsyncedWriteFormat {
  public static final int BYTES = 1 << 20;

  /** The disk layer rejects longer paths, so that an entry always fits into a record. */
  public static final int MAX_PATH_BYTES = 1024;

  private UnsyncedWriteFormat() {}

  /** Returns the state in a file; an empty state if the file has no valid segment. */
  public static UnsyncedWrites read(ByteBuffer file) {
    UnsyncedWrites state = new UnsyncedWrites();
    long generation = RingFormat.newest(file);
    if (generation > 0) {
      read(RingFormat.segment(file, RingFormat.slot(generation)), generation, state);
    }
    return state;
  }

  /** Applies the entries of one segment to the state. */
  public static void read(ByteBuffer segment, long generation, UnsyncedWrites state) {
    for (byte[] record : RingFormat.records(segment, generation)) {
      decode(record).applyTo(state);
    }
  }

  /**
   * Writes a snapshot of the state into a segment, and then makes the segment the newest.
   *
   * @return the offset of the next record; -1 if the state does not fit, and the previous segment
   *     stays valid
   */
  public static int begin(ByteBuffer segment, long generation, UnsyncedWrites state) {
    int at = RingFormat.HEADER_BYTES;
    for (UnsyncedWrite entry : state.entries()) {
      at = RingFormat.writeRecord(segment, generation, at, encode(entry));
      if (at < 0) {
        return -1;
      }
    }
    RingFormat.writeHeader(segment, generation);
    return at;
  }

  /** Encodes an entry as one record. */
  public static byte[] encode(UnsyncedWrite entry) {
    if (entry instanceof UnsyncedWrite.Created e) {
      return out(1, 8, e.path()).putLong(e.sequence()).array();
    }
    if (entry instanceof UnsyncedWrite.Deleting e) {
      return out(2, 16, e.path()).putLong(e.sequence()).putLong(e.kept()).array();
    }
    if (entry instanceof UnsyncedWrite.Renaming e) {
      ByteBuffer out = out(3, 24, e.from(), e.to());
      return out.putLong(e.sequence()).putLong(e.keptFrom()).putLong(e.keptTo()).array();
    }
    if (entry instanceof UnsyncedWrite.Renamed e) {
      return out(4, 0, e.from(), e.to()).array();
    }
    if (entry instanceof UnsyncedWrite.FolderForced e) {
      return out(5, 8, e.folder()).putLong(e.upTo()).array();
    }
    if (entry instanceof UnsyncedWrite.Named e) {
      return out(6, 16, e.path()).putLong(e.sequence()).putLong(e.kept()).array();
    }
    if (entry instanceof UnsyncedWrite.Dirty e) {
      String[] paths = e.paths().toArray(String[]::new);
      return out(7, 12, paths).putInt(e.file()).putLong(e.forced()).array();
    }
    if (entry instanceof UnsyncedWrite.Overwritten e) {
      ByteBuffer out = out(8, 20 + e.old().length);
      return out.putLong(e.sequence()).putInt(e.file()).putLong(e.position()).put(e.old()).array();
    }
    if (entry instanceof UnsyncedWrite.Forced e) {
      return out(9, 20).putInt(e.file()).putLong(e.length()).putLong(e.upTo()).array();
    }
    if (entry instanceof UnsyncedWrite.DurableRename e) {
      return out(11, 0, e.from(), e.to()).array();
    }
    return out(10, 4).putInt(((UnsyncedWrite.Clean) entry).file()).array();
  }

  /** Starts a record with its kind and strings, and leaves room for the other fields. */
  private static ByteBuffer out(int kind, int fieldBytes, String... strings) {
    int size = 2 + fieldBytes;
    List<byte[]> all = new ArrayList<>(strings.length);
    for (String s : strings) {
      byte[] bytes = s.getBytes(UTF_8);
      all.add(bytes);
      size += Short.BYTES + bytes.length;
    }
    ByteBuffer out = ByteBuffer.allocate(size).put((byte) kind).put((byte) strings.length);
    all.forEach(bytes -> out.putShort((short) bytes.length).put(bytes));
    return out;
  }

  static UnsyncedWrite decode(byte[] record) {
    ByteBuffer in = ByteBuffer.wrap(record);
    int kind = in.get();
    List<String> strings = new ArrayList<>();
    for (int left = in.get(); left > 0; left--) {
      byte[] bytes = new byte[in.getShort()];
      in.get(bytes);
      strings.add(new String(bytes, UTF_8));
    }
    return switch (kind) {
      case 1 -> new UnsyncedWrite.Created(in.getLong(), strings.get(0));
      case 2 -> new UnsyncedWrite.Deleting(in.getLong(), strings.get(0), in.getLong());
      case 3 ->
          new UnsyncedWrite.Renaming(
              in.getLong(), strings.get(0), strings.get(1), in.getLong(), in.getLong());
      case 4 -> new UnsyncedWrite.Renamed(strings.get(0), strings.get(1));
      case 5 -> new UnsyncedWrite.FolderForced(strings.get(0), in.getLong());
      case 6 -> new UnsyncedWrite.Named(in.getLong(), strings.get(0), in.getLong());
      case 7 -> new UnsyncedWrite.Dirty(in.getInt(), in.getLong(), strings);
      case 8 -> new UnsyncedWrite.Overwritten(in.getLong(), in.getInt(), in.getLong(), rest(in));
      case 9 -> new UnsyncedWrite.Forced(in.getInt(), in.getLong(), in.getLong());
      case 10 -> new UnsyncedWrite.Clean(in.getInt());
      case 11 -> new UnsyncedWrite.DurableRename(strings.get(0), strings.get(1));
      default -> throw new IllegalArgumentException("a ledger has no entry of kind " + kind);
    };
  }

  private static byte[] rest(ByteBuffer in) {
    byte[] bytes = new byte[in.remaining()];
    in.get(bytes);
    return bytes;
  }
}
