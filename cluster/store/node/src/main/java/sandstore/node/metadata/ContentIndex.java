// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import com.google.protobuf.ByteString;
import java.util.Comparator;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePMap;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.proto.CommitFile;
import sandstore.wire.chunk.StoragePolicy;

/**
 * Finds the current files of a folder with deduplication by their length and SHA-256. It is derived
 * from the tree, so no snapshot and no hash has it.
 *
 * <ul>
 *   <li>A <i>scope</i> is the id of the folder whose policy has dedup; {@link #NO_SCOPE} elsewhere.
 *   <li>A <i>content</i> is one list of chunks. Equal files that are stored separately have
 *       different contents.
 * </ul>
 */
record ContentIndex(TreePMap<Key, Owners> contents) {
  static final long NO_SCOPE = 0;

  static final ContentIndex EMPTY = new ContentIndex(TreePMap.empty());

  /** The last two parts are from {@link StateHash}. */
  record Key(long scope, long length, ByteString sha256, long form, long content)
      implements Comparable<Key> {
    private static final Comparator<Key> ORDER =
        Comparator.comparingLong(Key::scope)
            .thenComparingLong(Key::length)
            .thenComparing(Key::sha256, ByteString.unsignedLexicographicalComparator())
            .thenComparingLong(Key::form)
            .thenComparingLong(Key::content);

    static Key of(long scope, CommitFile commit, long content) {
      return new Key(
          scope,
          commit.getLength(),
          commit.getSha256(),
          StateHash.form(StoragePolicy.of(commit.getPolicy()).withoutVersions()),
          content);
    }

    @Override
    public int compareTo(Key other) {
      return ORDER.compare(this, other);
    }
  }

  /**
   * How many files have a content. Only the chunks and their size count in {@code packed}, because
   * nodes can keep different owners there.
   */
  record Owners(int count, ByteString packed) {
    FileVersion file() {
      return FileVersion.unpacked(packed.toByteArray());
    }
  }

  /** The scope of the files in a folder, if that of its parent is {@code inherited}. */
  static long scope(Inode.Folder folder, long inherited) {
    return folder.policy() == null ? inherited : folder.policy().dedup() ? folder.id() : NO_SCOPE;
  }

  /** Adds a file or a subtree whose parent has this scope. */
  ContentIndex plus(Inode inode, long scope) {
    return changed(inode, scope, 1);
  }

  ContentIndex minus(@Nullable Inode inode, long scope) {
    return inode == null || contents.isEmpty() ? this : changed(inode, scope, -1);
  }

  private ContentIndex changed(Inode inode, long inherited, int change) {
    if (!(inode instanceof Inode.Folder folder)) {
      return counted((FileVersion) inode, inherited, change);
    }
    long scope = scope(folder, inherited);
    ContentIndex index = this;
    for (FolderPage page : folder.entries().pages()) {
      for (int i = 0; i < page.size(); i++) {
        if (scope != NO_SCOPE || page.packed(i) == null) {
          index = index.changed(page.child(i), scope, change);
        }
      }
    }
    return index;
  }

  private ContentIndex counted(FileVersion file, long scope, int change) {
    if (scope == NO_SCOPE || file.length() == 0 || file.sha256().isEmpty()) {
      return this;
    }
    Key key =
        new Key(
            scope,
            file.length(),
            file.sha256(),
            StateHash.form(file.policy()),
            StateHash.content(file));
    Owners before = contents.get(key);
    Owners after =
        before == null
            ? new Owners(change, ByteString.copyFrom(file.packed()))
            : new Owners(before.count() + change, before.packed());
    return new ContentIndex(after.count() == 0 ? contents.minus(key) : contents.plus(key, after));
  }

  /** The keys from this one on, in order. */
  Stream<Key> from(Key first) {
    return Stream.iterate(contents.ceilingKey(first), Objects::nonNull, contents::higherKey);
  }
}
