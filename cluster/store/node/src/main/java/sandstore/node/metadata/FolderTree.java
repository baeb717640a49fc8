package sandstore.node.metadata;

import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.BucketSettings;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.object.ObjectKeys;

/**
 * All folders and files. A change copies the path to the root and shares the rest.
 *
 * @param folders how many, the root included
 * @param hash the sum over the records of all folders, files and their names
 */
record FolderTree(Folder root, long folders, long hash, ContentIndex contents) {
  static final int MAX_ENTRIES = 1_000_000;
  static final long ROOT_ID = 1;
  static final FolderTree EMPTY = of(Folder.empty(ROOT_ID, 0));

  /** Counts and hashes everything below this root. */
  static FolderTree of(Folder root) {
    Tally tally = new Tally();
    tally.add(root);
    return new FolderTree(
        root, tally.folders, tally.hash, ContentIndex.EMPTY.plus(root, ContentIndex.NO_SCOPE));
  }

  /** How many files. */
  long files() {
    return root.files();
  }

  /** The change in the folder count and the hash. */
  private static final class Tally {
    long folders;
    long hash;

    void add(Inode inode) {
      count(inode, 1);
    }

    void remove(Inode inode) {
      count(inode, -1);
    }

    private void count(Inode inode, int sign) {
      if (inode instanceof FileVersion file) {
        hash += sign * StateHash.file(file);
      } else if (inode instanceof Folder folder) {
        folders += sign;
        hash += sign * StateHash.folder(folder);
        for (var entry : folder.entries()) {
          hash += sign * StateHash.entry(folder.id(), entry.getKey(), entry.getValue().id());
          count(entry.getValue(), sign);
        }
      }
    }
  }

  @Nullable Inode find(CheckedPath path) {
    Inode at = root;
    for (String name : path.names()) {
      at = at instanceof Folder folder ? folder.entries().get(name) : null;
      if (at == null) {
        return null;
      }
    }
    return at;
  }

  /**
   * @throws DefiniteFailure NOT_FOUND naming what is missing, NOT_A_FOLDER naming what is in the
   *     way
   */
  Inode require(CheckedPath path) {
    Inode at = root;
    for (int depth = 0; depth < path.depth(); depth++) {
      if (!(at instanceof Folder folder)) {
        throw notAFolder(path.prefix(depth));
      }
      Inode child = folder.entries().get(path.names().get(depth));
      if (child == null) {
        throw depth == path.depth() - 1
            ? new DefiniteFailure(Failure.Code.NOT_FOUND, "no such file or folder: " + path)
            : noFolder(path.prefix(depth + 1));
      }
      at = child;
    }
    return at;
  }

  /** Like {@link #require}, for a folder. */
  Folder requireFolder(CheckedPath path) {
    Inode inode = find(path);
    if (inode == null) {
      require(path.depth() > 0 ? path.parent() : path);
      throw noFolder(path);
    }
    if (!(inode instanceof Folder folder)) {
      throw notAFolder(path);
    }
    return folder;
  }

  /** The nearest folder at or above a path that has a policy; null if there is none. */
  @Nullable CheckedPath policyFolder(CheckedPath path) {
    int nearest = -1;
    Inode at = root;
    for (int depth = 0; at instanceof Folder folder; depth++) {
      nearest = folder.policy() == null ? nearest : depth;
      at = depth < path.depth() ? folder.entries().get(path.names().get(depth)) : null;
    }
    return nearest < 0 ? null : path.prefix(nearest);
  }

  /** The policy that applies at a path, which need not exist. */
  StoragePolicy policy(CheckedPath path) {

    CheckedPath folder = policyFolder(path);
    return folder == null
        ? StoragePolicy.DEFAULT
        : Objects.requireNonNull(requireFolder(folder).policy());
  }

  /** The scope of {@link ContentIndex} at a path, which need not exist. */
  long scope(CheckedPath path) {
    CheckedPath folder = policyFolder(path);
    return folder == null
        ? ContentIndex.NO_SCOPE
        : ContentIndex.scope(requireFolder(folder), ContentIndex.NO_SCOPE);
  }

  /**
   * Whether a write to this path is answered before a second site has it. The part of an upload
   * follows its bucket.
   */
  boolean isAsync(CheckedPath path) {
    boolean part = path.depth() > 2 && path.prefix(1).toString().equals(ObjectKeys.UPLOADS);
    return policy(part ? CheckedPath.ROOT.resolve(path.names().get(1)) : path).async();
  }

  /** Describes a file or folder at this path. For a file, it says whether its versions are kept. */
  FileInfo described(CheckedPath path, Inode inode) {
    FileInfo info = inode.info(path.toString());
    return inode instanceof FileVersion file && policy(path.parent()).versions() > 0
        ? info.toBuilder()
            .setVersioned(true)
            .setNullVersion(NullVersion.isWithoutId(bucket(path), file.etag()))
            .build()
        : info;
  }

  /** The settings of the top-level folder of a path, which need not exist. */
  BucketSettings bucket(CheckedPath path) {
    return !path.isRoot() && root.entries().get(path.names().get(0)) instanceof Folder folder
        ? folder.bucket()
        : BucketSettings.getDefaultInstance();
  }

  /** Like {@link #require}, for a file. */
  FileVersion requireFile(CheckedPath path) {
    if (require(path) instanceof FileVersion file) {
      return file;
    }
    throw new DefiniteFailure(Failure.Code.IS_A_FOLDER, "is a folder: " + path);
  }

  static DefiniteFailure notAFolder(CheckedPath path) {
    return new DefiniteFailure(Failure.Code.NOT_A_FOLDER, "not a folder: " + path);
  }

  private static DefiniteFailure noFolder(CheckedPath path) {
    return new DefiniteFailure(
        Failure.Code.NOT_FOUND, "no such folder: " + path + " (mkdir -p " + path + " makes it)");
  }

  /**
   * Adds a file or an empty folder in place of whatever has that path. The parent must exist.
   *
   * @throws DefiniteFailure NO_SPACE when the folder is full
   */
  FolderTree with(CheckedPath path, Inode inode) {
    Folder parent = requireFolder(path.parent());
    Inode before = parent.entries().get(path.name());
    FolderTree next = linked(path, parent, before, inode);
    Tally tally = new Tally();
    tally.add(inode);
    if (before != null) {
      tally.remove(before);
    }
    long scope = scope(path.parent());
    return next.counted(tally, contents.minus(before, scope).plus(inode, scope));
  }

  private FolderTree counted(Tally tally, ContentIndex index) {
    return new FolderTree(root, folders + tally.folders, hash + tally.hash, index);
  }

  /** Removes the subtree at a path. */
  FolderTree without(CheckedPath path) {
    Tally tally = new Tally();
    Inode gone = require(path);
    tally.remove(gone);
    return unlinked(path).counted(tally, contents.minus(gone, scope(path.parent())));
  }

  /** Moves a file or folder to a path that must be free. Nothing below it is copied. */
  FolderTree moved(CheckedPath from, CheckedPath to) {
    FolderTree without = unlinked(from);
    Inode inode = require(from);
    FolderTree next =
        without.linked(to, without.requireFolder(to.parent()), without.find(to), inode);
    long left = scope(from.parent());
    long entered = scope(to.parent());
    return left == entered
        ? next
        : next.counted(new Tally(), contents.minus(inode, left).plus(inode, entered));
  }

  /**
   * Binds a name to an inode. It does not update the folder count.
   *
   * @param before the inode that has the name now; null if there is none
   */
  private FolderTree linked(CheckedPath path, Folder parent, @Nullable Inode before, Inode inode) {
    if (before == null && parent.entries().size() >= MAX_ENTRIES) {
      throw new DefiniteFailure(
          Failure.Code.NO_SPACE,
          "folder " + path.parent() + " is full: it has " + MAX_ENTRIES + " entries");
    }
    long old = before == null ? 0 : StateHash.entry(parent.id(), path.name(), before.id());
    return new FolderTree(
        copy(root, path, 0, parent.replacing(path.name(), before, inode)),
        folders,
        hash - old + StateHash.entry(parent.id(), path.name(), inode.id()),
        contents);
  }

  private FolderTree unlinked(CheckedPath path) {
    Folder parent = requireFolder(path.parent());
    long old = StateHash.entry(parent.id(), path.name(), require(path).id());
    return new FolderTree(
        copy(root, path, 0, parent.without(path.name())), folders, hash - old, contents);
  }

  /** Replaces a folder by one that differs only in its settings. */
  FolderTree limited(CheckedPath path, Folder limited) {
    long change = StateHash.folder(limited) - StateHash.folder(requireFolder(path));
    Folder next = path.isRoot() ? limited : copy(root, path.inside(), 0, limited);
    long inherited = path.isRoot() ? ContentIndex.NO_SCOPE : scope(path.parent());
    return new FolderTree(
        next,
        folders,
        hash + change,
        scope(path) == ContentIndex.scope(limited, inherited)
            ? contents
            : contents.minus(require(path), inherited).plus(limited, inherited));
  }

  /** Copies the folders on the way to the parent of {@code path}, which becomes {@code parent}. */
  private static Folder copy(Folder at, CheckedPath path, int depth, Folder parent) {
    if (depth == path.depth() - 1) {
      return parent;
    }
    String name = path.names().get(depth);
    if (!(at.entries().get(name) instanceof Folder next)) {
      throw new IllegalStateException("no folder on the way to " + path);
    }
    return at.replacing(name, next, copy(next, path, depth + 1, parent));
  }

  /** All files at or below an inode, in order of path. */
  static void forEachFile(Inode inode, Consumer<FileVersion> visitor) {
    if (inode instanceof FileVersion file) {
      visitor.accept(file);
    } else if (inode instanceof Folder folder) {
      folder.entries().forEach(entry -> forEachFile(entry.getValue(), visitor));
    }
  }

  /** Like {@link #forEachFile}, with the path of each file. */
  static void forEachPath(
      CheckedPath path, Inode inode, BiConsumer<CheckedPath, FileVersion> visitor) {
    if (inode instanceof FileVersion file) {
      visitor.accept(path, file);
    } else if (inode instanceof Folder folder) {
      folder.entries().forEach(e -> forEachPath(path.resolve(e.getKey()), e.getValue(), visitor));
    }
  }
}
