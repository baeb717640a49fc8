package sandstore.node.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.node.disk.DiskFile;
import sandstore.node.journal.QuarantinedException;
import sandstore.wire.checksum.Crc32c;

/**
 * Stores a peer's term and vote. Not thread-safe.
 *
 * <p>The file has two slots, one page apart, each with a version and a checksum. A change writes
 * and forces the first slot, then the second. Only then does the node act on it. So a start can
 * recover:
 *
 * <ul>
 *   <li>Of two valid slots, the newer one counts.
 *   <li>One valid slot is enough. If the other is torn, the node never acted on its version. If it
 *       was corrupted later, both had the same content.
 *   <li>With no valid slot, the file is damaged.
 * </ul>
 */
public final class MetaFile implements Closeable {
  /**
   * The term and the vote.
   *
   * @param version counts the changes
   * @param vote the peer that got this node's vote in this term; empty for none
   */
  public record HardState(long version, long term, String vote) {
    /** The state of a new peer. */
    public static final HardState NONE = new HardState(1, 0, "");
  }

  private static final long MAGIC = 0x53414e444d455441L; // SANDMETA
  private static final int SLOT_BYTES = 4096;
  private static final int HEAD_BYTES = 28;
  private static final int MAX_NAME_BYTES = 1024;

  private final DiskFile file;
  private HardState state;

  private MetaFile(DiskFile file, HardState state) {
    this.file = file;
    this.state = state;
  }

  /** The result may come from the page cache, and need not be durable: see {@link #write}. */
  public static HardState read(Disk disk, Path path) throws IOException {
    try (DiskFile file = disk.open(path, Disk.Mode.READ)) {
      HardState first = read(file, 0);
      HardState second = read(file, 1);
      HardState newest =
          first == null || (second != null && second.version() > first.version()) ? second : first;
      if (newest == null) {
        throw new QuarantinedException("meta", "both copies of term and vote are damaged");
      }
      return newest;
    }
  }

  /**
   * Creates or replaces the file, and opens it.
   *
   * <p>Call this before you rely on the result of {@link #read}. After a failed force, the
   * operating system returns bytes that are not on disk, and never writes them.
   */
  public static MetaFile write(Disk disk, Path path, HardState state) throws IOException {
    ByteBuffer both = ByteBuffer.allocate(2 * SLOT_BYTES);
    both.put(0, encode(state).array());
    both.put(SLOT_BYTES, encode(state).array());
    disk.writeAtomically(path, both.array());
    return new MetaFile(disk.open(path, Disk.Mode.WRITE), state);
  }

  private static @Nullable HardState read(DiskFile file, int slot) throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(SLOT_BYTES);
    if (!file.readFully(bytes, (long) slot * SLOT_BYTES)) {
      return null;
    }
    bytes.flip();
    int length = bytes.getInt(24);
    if (bytes.getLong(0) != MAGIC || length < 0 || length > MAX_NAME_BYTES) {
      return null;
    }
    int checked = HEAD_BYTES + length;
    if (Crc32c.of(bytes.slice(0, checked)) != bytes.getInt(checked)) {
      return null;
    }
    String vote = UTF_8.decode(bytes.slice(HEAD_BYTES, length)).toString();
    return new HardState(bytes.getLong(8), bytes.getLong(16), vote);
  }

  private static ByteBuffer encode(HardState p) {
    byte[] vote = p.vote().getBytes(UTF_8);
    if (vote.length > MAX_NAME_BYTES) {
      throw new IllegalArgumentException("too long for a peer: " + p.vote());
    }
    ByteBuffer bytes = ByteBuffer.allocate(SLOT_BYTES);
    bytes.putLong(MAGIC).putLong(p.version()).putLong(p.term()).putInt(vote.length).put(vote);
    int crc = Crc32c.of(bytes.duplicate().flip());
    return bytes.putInt(crc).clear();
  }

  public HardState state() {
    return state;
  }

  /** Both slots are durable on return. After a failure, the node must halt. */
  public HardState save(long term, String vote) throws IOException {
    HardState next = new HardState(state.version() + 1, term, Objects.requireNonNull(vote));
    for (int slot = 0; slot < 2; slot++) {
      file.writeFully(encode(next), (long) slot * SLOT_BYTES);
      file.force();
    }
    state = next;
    return next;
  }

  @Override
  public void close() throws IOException {
    file.close();
  }
}
