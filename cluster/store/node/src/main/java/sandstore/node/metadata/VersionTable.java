// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.pcollections.HashTreePMap;
import org.pcollections.PMap;
import org.pcollections.TreePMap;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.wire.object.ObjectKeys;

/**
 * The older versions of files, and the removed folders that held some, by path. A path need not
 * exist in the tree.
 *
 * @param pathsByKey the paths in {@code files}, by their decoded names as objects; derived
 * @param bytesAt what the older versions at or below each path add to a quota; derived
 * @param hash the sum over all records
 */
record VersionTable(
    TreePMap<String, History> files,
    TreePMap<String, RemovedFolder> folders,
    TreePMap<String, String> pathsByKey,
    PMap<String, Long> bytesAt,
    long hash) {
  static final VersionTable EMPTY =
      new VersionTable(
          TreePMap.empty(FolderEntries::byCodePoints),
          TreePMap.empty(FolderEntries::byCodePoints),
          TreePMap.empty(FolderEntries::byCodePoints),
          HashTreePMap.empty(),
          0);

  private static final String SELF = "/" + ObjectKeys.SELF;

  /**
   * The older versions of one path.
   *
   * @param versions newest first; never empty
   * @param bytes of the chunks that the current version does not have, each counted once
   */
  record History(List<OlderVersion> versions, long bytes) {}

  /**
   * A folder without its entries.
   *
   * @param index the entry that removed it
   */
  record RemovedFolder(Inode.Folder folder, long index) {}

  /** An object keeps its key while it lies in a folder of the same name. */
  static String key(CheckedPath path) {
    String text = path.toString();
    return path.depth() > 1 && text.endsWith(SELF)
        ? text.substring(0, text.length() - SELF.length())
        : text;
  }

  /** The current version for a key; null if there is none. */
  static @Nullable FileVersion current(FolderTree tree, String key) {
    Inode inode = tree.find(CheckedPath.trusted(key));
    Inode file =
        inode instanceof Inode.Folder folder ? folder.entries().get(ObjectKeys.SELF) : inode;
    return file instanceof FileVersion version ? version : null;
  }

  boolean isEmpty() {
    return files.isEmpty() && folders.isEmpty();
  }

  /** The older versions for a key, newest first. */
  List<OlderVersion> of(String key) {
    History history = files.get(key);
    return history == null ? List.of() : history.versions();
  }

  /** Like {@link #of}, without the delete markers that are alone. */
  List<OlderVersion> readable(String key) {
    return of(key).stream().filter(OlderVersion::hasContent).toList();
  }

  /** The most records of one key at or below a path, which ends with a slash. */
  int longestHistory(String prefix) {
    String path = prefix.substring(0, prefix.length() - 1);
    int longest =
        of(path.endsWith(SELF) ? path.substring(0, path.length() - SELF.length()) : path).size();
    for (History history : files.subMap(prefix, true, path + (char) ('/' + 1), false).values()) {
      longest = Math.max(longest, history.versions().size());
    }
    return longest;
  }

  long bytesBelow(CheckedPath path) {
    return files.isEmpty() ? 0 : bytesAt.getOrDefault(path.toString(), 0L);
  }

  /** The keys at or below a path that come after some text, in order. */
  static Iterable<String> within(TreePMap<String, ?> map, CheckedPath path, String after) {
    String at = path.toString();
    String prefix = path.child("");
    String end = prefix.substring(0, prefix.length() - 1) + (char) ('/' + 1);
    String from = FolderEntries.byCodePoints(after, prefix) > 0 ? after : prefix;
    return Iterables.concat(
        map.containsKey(at) && FolderEntries.byCodePoints(at, after) > 0 ? List.of(at) : List.of(),
        FolderEntries.byCodePoints(from, end) < 0
            ? map.subMap(from, false, end, false).keySet()
            : List.of());
  }

  List<String> filesWithin(CheckedPath path) {
    return files.isEmpty() ? List.of() : ImmutableList.copyOf(within(files, path, ""));
  }

  List<String> foldersWithin(CheckedPath path) {
    return folders.isEmpty() ? List.of() : ImmutableList.copyOf(within(folders, path, ""));
  }

  /** Sets the older versions for a key. Call it again whenever the current version changes. */
  VersionTable with(String key, List<OlderVersion> versions, FolderTree tree) {
    History before = files.get(key);
    long bytes = versions.isEmpty() ? 0 : ownBytes(versions, current(tree, key));
    long change = bytes - (before == null ? 0 : before.bytes());
    PMap<String, Long> counted = bytesAt;
    CheckedPath path = CheckedPath.trusted(key);
    for (int depth = 0; change != 0 && depth <= path.depth(); depth++) {
      String at = path.prefix(depth).toString();
      long sum = counted.getOrDefault(at, 0L) + change;
      counted = sum == 0 ? counted.minus(at) : counted.plus(at, sum);
    }
    return new VersionTable(
        versions.isEmpty()
            ? files.minus(key)
            : files.plus(key, new History(List.copyOf(versions), bytes)),
        folders,
        indexed(path, key, !versions.isEmpty()),
        counted,
        hash - hash(key, of(key)) + hash(key, versions));
  }

  private TreePMap<String, String> indexed(CheckedPath path, String key, boolean present) {
    if (present == files.containsKey(key)) {
      return pathsByKey;
    }
    StringBuilder decoded = new StringBuilder();
    for (String name : path.names()) {
      String part = ObjectKeys.decode(name);
      if (part == null) {
        return pathsByKey;
      }
      decoded.append('/').append(part);
    }
    String objectKey = key.contentEquals(decoded) ? key : decoded.toString();
    return present ? pathsByKey.plus(objectKey, key) : pathsByKey.minus(objectKey);
  }

  /** The entry that removed the file at this path, if its version is kept; otherwise 0. */
  long removedIndex(CheckedPath path) {
    List<OlderVersion> older = of(key(path));
    return older.isEmpty() ? 0 : older.get(0).removedIndex();
  }

  private static long ownBytes(List<OlderVersion> versions, @Nullable FileVersion current) {
    Set<ChunkName> counted = new HashSet<>();
    if (current != null) {
      current.chunks().forEach(chunk -> counted.add(chunk.name()));
    }
    long bytes = 0;
    for (OlderVersion version : versions) {
      List<PlacedChunk> chunks = version.file().chunks();
      for (int i = 0; i < chunks.size(); i++) {
        bytes += counted.add(chunks.get(i).name()) ? version.file().plainLength(i) : 0;
      }
    }
    return bytes;
  }

  /** Sets the removed folder at a path; null forgets it. */
  VersionTable withFolder(String path, @Nullable RemovedFolder removed) {
    RemovedFolder before = folders.get(path);
    long rest = hash - (before == null ? 0 : StateHash.removedFolder(path, before));
    return removed == null
        ? new VersionTable(files, folders.minus(path), pathsByKey, bytesAt, rest)
        : new VersionTable(
            files,
            folders.plus(path, removed),
            pathsByKey,
            bytesAt,
            rest + StateHash.removedFolder(path, removed));
  }

  private static long hash(String key, List<OlderVersion> versions) {
    long sum = 0;
    for (OlderVersion version : versions) {
      sum += StateHash.older(key, version);
    }
    return sum;
  }

  /** Computes {@link #hash} from scratch. */
  long recomputedHash() {
    long sum = 0;
    for (var file : files.entrySet()) {
      sum += hash(file.getKey(), file.getValue().versions());
    }
    for (var folder : folders.entrySet()) {
      sum += StateHash.removedFolder(folder.getKey(), folder.getValue());
    }
    return sum;
  }
}
