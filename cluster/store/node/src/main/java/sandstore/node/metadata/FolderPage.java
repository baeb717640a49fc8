package sandstore.node.metadata;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;

/**
 * Consecutive entries of a folder. Immutable. One array holds all names and all short file records,
 * because garbage collection pauses grow with the number of objects.
 */
final class FolderPage {
  static final int MAX_ENTRIES = 32;

  /** A longer file record is stored outside the array, because each change copies the array. */
  private static final int MAX_INLINE_BYTES = 255;

  private static final byte[] EXTERNAL = {0};
  private static final @Nullable Object[] NONE = {};
  static final FolderPage EMPTY = new FolderPage(0, new byte[0], NONE);

  private final int size;

  /**
   * For each entry: a length byte and the name, then a length byte and the file record. A record
   * length of 0 refers to {@link #external}.
   */
  private final byte[] entries;

  /** Folders and long file records, by position. Empty if the page has none. */
  private final @Nullable Object[] external;

  private FolderPage(int size, byte[] entries, @Nullable Object[] external) {
    this.size = size;
    this.entries = entries;
    this.external = external;
  }

  int size() {
    return size;
  }

  /** The position of a name, or -1 minus its insertion point. */
  int find(byte[] name) {
    int at = 0;
    for (int i = 0; i < size; i++) {
      int length = entries[at] & 0xFF;
      int order = Arrays.compareUnsigned(entries, at + 1, at + 1 + length, name, 0, name.length);
      if (order >= 0) {
        return order == 0 ? i : -1 - i;
      }
      at = after(after(at));
    }
    return -1 - size;
  }

  String name(int i) {
    int at = offset(i);
    return new String(entries, at + 1, entries[at] & 0xFF, StandardCharsets.UTF_8);
  }

  Inode child(int i) {
    byte[] file = packed(i);
    if (file != null) {
      return FileVersion.unpacked(file);
    }
    return (Inode) externalAt(i);
  }

  /** The packed record of a file; null for a folder. The caller must not change it. */
  byte @Nullable [] packed(int i) {
    int at = after(offset(i));
    int length = entries[at] & 0xFF;
    if (length > 0) {
      return Arrays.copyOfRange(entries, at + 1, at + 1 + length);
    }
    return externalAt(i) instanceof byte[] file ? file : null;
  }

  private Object externalAt(int i) {
    return Objects.requireNonNull(external[i]);
  }

  FolderPage with(int i, Inode child) {
    Object stored = stored(child);
    int at = after(offset(i));
    @Nullable Object[] others = copyExternal(size);
    others[i] = isInline(stored) ? null : stored;
    return new FolderPage(size, spliced(at, after(at), bytes(stored)), compact(others));
  }

  FolderPage inserted(int i, byte[] name, Inode child) {
    Object stored = stored(child);
    byte[] tail = bytes(stored);
    byte[] entry = new byte[1 + name.length + tail.length];
    entry[0] = (byte) name.length;
    System.arraycopy(name, 0, entry, 1, name.length);
    System.arraycopy(tail, 0, entry, 1 + name.length, tail.length);
    int at = offset(i);
    @Nullable Object[] others = copyExternal(size + 1);
    System.arraycopy(others, i, others, i + 1, size - i);
    others[i] = isInline(stored) ? null : stored;
    return new FolderPage(size + 1, spliced(at, at, entry), compact(others));
  }

  FolderPage without(int i) {
    int at = offset(i);
    @Nullable Object[] others = copyExternal(size);
    System.arraycopy(others, i + 1, others, i, size - i - 1);
    return new FolderPage(
        size - 1,
        spliced(at, after(after(at)), new byte[0]),
        compact(Arrays.copyOf(others, size - 1)));
  }

  /** The entries from..to, the last one not included. */
  FolderPage part(int from, int to) {
    return new FolderPage(
        to - from,
        Arrays.copyOfRange(entries, offset(from), offset(to)),
        compact(Arrays.copyOfRange(copyExternal(size), from, to)));
  }

  /** The stored form of a child: the folder itself, or the packed file. */
  private static Object stored(Inode child) {
    return child instanceof FileVersion file ? file.packed() : child;
  }

  private static boolean isInline(Object stored) {
    return stored instanceof byte[] file && file.length <= MAX_INLINE_BYTES;
  }

  /** The part of an entry that follows the name. */
  private static byte[] bytes(Object stored) {
    if (!(stored instanceof byte[] file) || !isInline(stored)) {
      return EXTERNAL;
    }
    byte[] bytes = new byte[1 + file.length];
    bytes[0] = (byte) file.length;
    System.arraycopy(file, 0, bytes, 1, file.length);
    return bytes;
  }

  /** The array with the bytes from..to replaced. */
  private byte[] spliced(int from, int to, byte[] by) {
    byte[] changed = new byte[entries.length - (to - from) + by.length];
    System.arraycopy(entries, 0, changed, 0, from);
    System.arraycopy(by, 0, changed, from, by.length);
    System.arraycopy(entries, to, changed, from + by.length, entries.length - to);
    return changed;
  }

  private @Nullable Object[] copyExternal(int length) {
    return Arrays.copyOf(external, length);
  }

  private static @Nullable Object[] compact(@Nullable Object[] others) {
    for (Object other : others) {
      if (other != null) {
        return others;
      }
    }
    return NONE;
  }

  private int offset(int i) {
    int at = 0;
    for (int k = 0; k < i; k++) {
      at = after(after(at));
    }
    return at;
  }

  /** The offset after the length byte at {@code at} and its data. */
  private int after(int at) {
    return at + 1 + (entries[at] & 0xFF);
  }
}
