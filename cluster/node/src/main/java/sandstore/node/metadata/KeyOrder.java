package sandstore.node.metadata;

import com.google.common.collect.AbstractIterator;
import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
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
final class KeyOrder extends AbstractIterator<Map.Entry<String, Inode>> {
  private static final String ENCODED = "%";

  private final PriorityQueue<Map.Entry<String, Inode>> ready =
      new PriorityQueue<>(Map.Entry.comparingByKey(FolderEntries::byCodePoints));
  private final PeekingIterator<Map.Entry<String, Inode>> names;

  /**
   * @param from a part of a key; most entries whose keys all come before it are skipped
   */
  KeyOrder(FolderEntries entries, String from) {
    add("", entries.get(ENCODED));
    var encoded = Iterators.peekingIterator(entries.after(ENCODED));
    while (encoded.hasNext() && encoded.peek().getKey().startsWith(ENCODED)) {
      var entry = encoded.next();
      String part = ObjectKeys.decode(entry.getKey());
      if (part != null) {
        add(part, entry.getValue());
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
    names =
        Iterators.peekingIterator(
            Iterators.filter(entries.after(from), entry -> !entry.getKey().startsWith(ENCODED)));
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

  @Override
  protected Map.@Nullable Entry<String, Inode> computeNext() {
    while (names.hasNext()
        && (ready.isEmpty()
            || FolderEntries.byCodePoints(names.peek().getKey(), ready.element().getKey()) < 0)) {
      var entry = names.next();
      add(entry.getKey(), entry.getValue());
    }
    return ready.isEmpty() ? endOfData() : ready.remove();
  }
}
