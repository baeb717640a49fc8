package sandstore.node.repair;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.node.disk.Disk;
import sandstore.proto.Failure;
import sandstore.proto.Fence;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.error.ErrorText;

/**
 * The newest fence that this node has accepted, kept on its disk. Each repair command carries a
 * fence: the leader's term, and the index that it had applied. The node refuses commands that are
 * older than the newest one, so a deposed leader or a late message cannot delete replicas.
 * Thread-safe.
 */
public final class FencingIndex {
  /**
   * A fence.
   *
   * @param term of the leader that sent the command
   * @param index the last log index that this leader had applied
   */
  public record Point(long term, long index) implements Comparable<Point> {
    static Point of(Fence fence) {
      return new Point(fence.getTerm(), fence.getIndex());
    }

    Fence toProto() {
      return Fence.newBuilder().setTerm(term).setIndex(index).build();
    }

    @Override
    public int compareTo(Point other) {
      int byTerm = Long.compareUnsigned(term, other.term);
      return byTerm != 0 ? byTerm : Long.compareUnsigned(index, other.index);
    }
  }

  private final Disk disk;
  private final Path file;
  private @Nullable Point highest;
  private volatile boolean disabled;

  /**
   * @param file need not exist; it is read when the first command arrives
   */
  public FencingIndex(Disk disk, Path file) {
    this.disk = disk;
    this.file = file;
  }

  /** Whether to accept every command. The newest fence is still recorded. */
  public void disable(boolean disable) {
    disabled = disable;
  }

  /**
   * Accepts or refuses a command.
   *
   * @throws DefiniteFailure {@code STALE_FENCE} if the node has accepted a newer command; {@code
   *     DISK_FAILED} if the fence cannot be read or written: then no command is accepted
   */
  public synchronized void pass(Point order) {
    try {
      Point seen = newest();
      if (order.compareTo(seen) < 0) {
        refuse(order, seen);
        return;
      }
      if (order.compareTo(seen) > 0) {
        disk.writeAtomically(file, encode(order));
      }
      highest = order;
    } catch (IOException e) {
      throw unstorable(e);
    }
  }

  /**
   * Accepts or refuses a command that only adds a replica. The commands of one leader overtake each
   * other, so only an older term refuses it. It still makes older deletions stale.
   *
   * @throws DefiniteFailure as {@link #pass(Point)}
   */
  public synchronized void passInTerm(Point order) {
    Point seen = newest();
    pass(order.term() == seen.term() && order.compareTo(seen) < 0 ? seen : order);
  }

  private Point newest() {
    try {
      return highest == null ? read() : highest;
    } catch (IOException e) {
      throw unstorable(e);
    }
  }

  private static DefiniteFailure unstorable(IOException e) {
    return new DefiniteFailure(
        Failure.Code.DISK_FAILED, "cannot store the newest fence: " + ErrorText.of(e), e);
  }

  /** Like {@link #pass(Point)}, and runs the action before another command can pass. */
  public synchronized <T> T pass(Point order, Supplier<T> action) {
    pass(order);
    return action.get();
  }

  /**
   * Checks a command that is still running.
   *
   * @throws DefiniteFailure {@code STALE_FENCE} if a leader of a later term has sent a command
   *     since
   */
  public synchronized void checkTerm(Point order) {
    Point seen = highest;
    if (seen != null && Long.compareUnsigned(order.term(), seen.term()) < 0) {
      refuse(order, seen);
    }
  }

  private void refuse(Point order, Point seen) {
    if (disabled) {
      return;
    }
    throw new DefiniteFailure(
        Failure.Code.STALE_FENCE,
        "a repair command of term %s at index %s is older than one of term %s at index %s"
            .formatted(order.term(), order.index(), seen.term(), seen.index()));
  }

  private Point read() throws IOException {
    // A killed process may have renamed the file and not forced the folder.
    disk.forceFolder(Objects.requireNonNull(file.getParent()));
    if (!disk.exists(file)) {
      return new Point(0, 0);
    }
    String text = new String(disk.readAll(file), StandardCharsets.US_ASCII);
    String[] words = text.strip().split(" ");
    try {
      Point point = new Point(Long.parseLong(words[0]), Long.parseLong(words[1]));
      if (words.length == 3 && words[2].equals(checksum(point))) {
        return point;
      }
    } catch (NumberFormatException | ArrayIndexOutOfBoundsException e) {
      throw new IOException(file + " is damaged", e);
    }
    throw new IOException(file + " is damaged");
  }

  private static byte[] encode(Point point) {
    return (point.term() + " " + point.index() + " " + checksum(point) + "\n")
        .getBytes(StandardCharsets.US_ASCII);
  }

  private static String checksum(Point point) {
    byte[] bytes = (point.term() + " " + point.index()).getBytes(StandardCharsets.US_ASCII);
    return Integer.toHexString(Crc32c.of(bytes, 0, bytes.length));
  }
}
