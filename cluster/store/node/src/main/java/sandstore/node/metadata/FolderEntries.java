package sandstore.node.metadata;

import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;

/**
 * The entries of a folder: a path-copying map, sorted by the code points of the names, which is
 * also the order of their UTF-8 bytes. A {@link FolderPage} holds up to 32 entries, and a tree
 * finds each page by its original first name. So an entry has a few bytes of overhead instead of a
 * hundred, and the garbage collector sees two objects for a page instead of ten for a file.
 */
final class FolderEntries implements Iterable<Map.Entry<String, Inode>> {
  static final FolderEntries EMPTY =
      new FolderEntries(TreePMap.empty(FolderEntries::byCodePoints), 0);

  private final TreePMap<String, FolderPage> pages;
  private final int size;

  private FolderEntries(TreePMap<String, FolderPage> pages, int size) {
    this.pages = pages;
    this.size = size;
  }

  int size() {
    return size;
  }

  boolean isEmpty() {
    return size == 0;
  }

  @Nullable Inode get(String name) {
    Map.Entry<String, FolderPage> page = pages.floorEntry(name);
    int at = page == null ? -1 : page.getValue().find(bytes(name));
    return page == null || at < 0 ? null : page.getValue().child(at);
  }

  FolderEntries with(String name, Inode child) {
    Map.Entry<String, FolderPage> found = pages.floorEntry(name);
    if (pages.isEmpty()) {
      return new FolderEntries(
          pages.plus(name, FolderPage.EMPTY.inserted(0, bytes(name), child)), 1);
    }
    // A name before the first page goes into the first page.
    Map.Entry<String, FolderPage> page = found == null ? pages.firstEntry() : found;
    byte[] key = bytes(name);
    int at = page.getValue().find(key);
    if (at >= 0) {
      return new FolderEntries(pages.plus(page.getKey(), page.getValue().with(at, child)), size);
    }
    TreePMap<String, FolderPage> others = found == null ? pages.minus(page.getKey()) : pages;
    String first = found == null ? name : page.getKey();
    FolderPage grown = page.getValue().inserted(-1 - at, key, child);
    if (grown.size() <= FolderPage.MAX_ENTRIES) {
      return new FolderEntries(others.plus(first, grown), size + 1);
    }
    // Split at the end for an append, so that ascending inserts fill their pages.
    int cut = -1 - at == grown.size() - 1 ? grown.size() - 1 : grown.size() / 2;
    return new FolderEntries(
        others.plus(first, grown.part(0, cut)).plus(grown.name(cut), grown.part(cut, grown.size())),
        size + 1);
  }

  FolderEntries without(String name) {
    Map.Entry<String, FolderPage> page = pages.floorEntry(name);
    int at = page == null ? -1 : page.getValue().find(bytes(name));
    if (page == null || at < 0) {
      return this;
    }
    FolderPage shrunk = page.getValue().without(at);
    return new FolderEntries(
        shrunk.size() == 0 ? pages.minus(page.getKey()) : pages.plus(page.getKey(), shrunk),
        size - 1);
  }

  @Override
  public Iterator<Map.Entry<String, Inode>> iterator() {
    return after(null);
  }

  /** The entries after this name, which need not exist. Null gives all entries. */
  Iterator<Map.Entry<String, Inode>> after(@Nullable String name) {
    Map.Entry<String, FolderPage> first = name == null ? null : pages.floorEntry(name);
    if (name == null || first == null) {
      return new Walk(pages.values().iterator(), 0);
    }
    int at = first.getValue().find(bytes(name));
    return new Walk(
        pages.tailMap(first.getKey(), true).values().iterator(), at < 0 ? -1 - at : at + 1);
  }

  /** The pages in order, for a reader that does not want to unpack the files. */
  Iterable<FolderPage> pages() {
    return pages.values();
  }

  private static final class Walk implements Iterator<Map.Entry<String, Inode>> {
    private final Iterator<FolderPage> pages;
    private FolderPage page = FolderPage.EMPTY;
    private int next;

    Walk(Iterator<FolderPage> pages, int first) {
      this.pages = pages;
      if (pages.hasNext()) {
        page = pages.next();
        next = first;
      }
    }

    @Override
    public boolean hasNext() {
      while (next >= page.size() && pages.hasNext()) {
        page = pages.next();
        next = 0;
      }
      return next < page.size();
    }

    @Override
    public Map.Entry<String, Inode> next() {
      if (!hasNext()) {
        throw new NoSuchElementException();
      }
      Map.Entry<String, Inode> entry = Map.entry(page.name(next), page.child(next));
      next++;
      return entry;
    }
  }

  private static byte[] bytes(String name) {
    return name.getBytes(StandardCharsets.UTF_8);
  }

  /** Unlike {@link String#compareTo}, this sorts surrogate pairs after all other characters. */
  static int byCodePoints(String a, String b) {
    int most = Math.min(a.length(), b.length());
    for (int i = 0; i < most; i++) {
      char x = a.charAt(i);
      char y = b.charAt(i);
      if (x != y) {
        boolean surrogates = Character.isSurrogate(x) && !Character.isSurrogate(y);
        boolean other = Character.isSurrogate(y) && !Character.isSurrogate(x);
        return surrogates ? 1 : other ? -1 : Character.compare(x, y);
      }
    }
    return Integer.compare(a.length(), b.length());
  }
}
