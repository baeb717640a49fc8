package sandstore.node.metadata;

import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.wire.object.ObjectKeys;

/**
 * The entries of a folder in the order of their keys. The key of a subfolder ends with a slash, so
 * {@code a-b} comes before the folder {@code a}.
 *
 * <p>Plain names are almost in this order, and are read as needed. Encoded names are not, so the
 * constructor reads all of them.
 */
final class KeyOrder {
  private static final String ENCODED = "%";

  private final PriorityQueue<Map.Entry<String, Inode>> ready =
      new PriorityQueue<>(Map.Entry.comparingByKey(FolderEntries::byCodePoints));
  private final Iterator<Map.Entry<String, Inode>> names;

  private final List<String> withoutKey = new ArrayList<>();

  /** The last plain name that was read. All further keys come after it. */
  private String read = "";

  /**
   * @param from a part of a key; most entries whose keys all come before it are skipped
   */
  KeyOrder(FolderEntries entries, String from) {
    add("", entries.get(ENCODED));
    for (var encoded = entries.after(ENCODED); encoded.hasNext(); ) {
      var entry = encoded.next();
      if (!entry.getKey().startsWith(ENCODED)) {
        break;
      }
      String part = ObjectKeys.decode(entry.getKey());
      if (part != null) {
        add(part, entry.getValue());
      } else if (!entry.getKey().equals(ObjectKeys.SELF)
          && !(entry.getValue() instanceof Folder folder && folder.files() == 0)) {
        withoutKey.add(entry.getKey());
      }
    }
    for (int end = 1;
        end <= Math.min(from.length(), CheckedPath.MAX_NAME_BYTES) && !from.startsWith(ENCODED);
        end++) {
      if (end == from.length() || from.charAt(end) < '/') {
        String name = from.substring(0, end);
        add(name, entries.get(name));
      }
    }
    names = entries.after(from);
  }

  private void add(String part, @Nullable Inode inode) {
    if (inode instanceof Folder folder) {
      long below = folder.files();
      if (folder.entries().get(ObjectKeys.SELF) instanceof FileVersion self) {
        ready.add(Map.entry(part, self));
        below--;
      }
      if (below > 0) {
        ready.add(Map.entry(part + "/", folder));
      }
    } else if (inode != null) {
      ready.add(Map.entry(part, inode));
    }
  }

  /** The names of files, and of folders with files, for which there is no key. */
  List<String> withoutKey() {
    return withoutKey;
  }

  /** The next key and what it names; null after the last. */
  Map.@Nullable Entry<String, Inode> next() {
    while (names.hasNext()
        && (ready.isEmpty() || FolderEntries.byCodePoints(read, ready.element().getKey()) < 0)) {
      var entry = names.next();
      if (!entry.getKey().startsWith(ENCODED)) {
        read = entry.getKey();
        add(read, entry.getValue());
      }
    }
    return ready.poll();
  }
}
