// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.object.ObjectKeys;

/**
 * Replaces and removes files in a draft. The version that leaves the tree becomes an older version
 * if the folder's policy says so. Otherwise it releases its chunks.
 */
record FileReplacement(NamespaceDraft draft) {
  private static final String UPLOADS = ObjectKeys.UPLOADS.substring(1);

  /** The number for the next version at a path. It is above those of all kept versions. */
  long nextVersion(CheckedPath path, @Nullable FileVersion current) {
    long newest = current == null ? 0 : current.version();
    if (draft.versions.isEmpty()) {
      return newest + 1;
    }
    List<OlderVersion> older = draft.versions.of(VersionTable.key(path));
    return Math.max(newest, older.isEmpty() ? 0 : older.get(0).file().version()) + 1;
  }

  /** Puts an uploaded version at a path. It may name chunks of the version before it. */
  void commit(CheckedPath path, @Nullable FileVersion before, FileVersion after, boolean mayKeep) {
    draft.chunks = draft.chunks.claim(after, before);
    int limit = before != null && mayKeep ? limit(path, draft.tree.policy(path.parent())) : 0;
    for (PlacedChunk chunk : before == null ? List.<PlacedChunk>of() : before.chunks()) {
      if (limit > 0 && after.has(chunk.name())) {
        draft.chunks = draft.chunks.share(chunk.name());
      } else if (limit == 0 && !after.has(chunk.name())) {
        draft.release(chunk.name());
      }
    }
    draft.put(path, after);
    if (before != null && limit > 0) {
      keep(path, OlderVersion.of(before), limit);
    } else {
      recount(path);
    }
    draft.reportReleased();
  }

  /** Makes a new version at a path from the chunks of an existing one. */
  FileVersion share(CheckedPath path, @Nullable FileVersion before, FileVersion content) {
    long id = before == null ? draft.newInode() : before.id();
    FileVersion after = content.as(id, nextVersion(path, before), draft.index, draft.nowMillis);
    draft.share(after);
    draft.put(path, after);
    if (before == null) {
      recount(path);
    } else {
      retire(path, before, draft.tree.policy(path), false);
    }
    draft.reportReleased();
    draft.checkQuotas(path);
    return after;
  }

  /**
   * Removes a subtree, and returns its number of files.
   *
   * @param replaced whether another file or folder takes its place
   */
  long remove(CheckedPath path, boolean replaced) {
    Inode gone = draft.tree.require(path);
    draft.tree = draft.tree.without(path);
    var unused = retireAll(path, gone, draft.tree.policy(path), !replaced);
    draft.reportReleased();
    return gone.files();
  }

  /** Returns whether anything was kept. */
  private boolean retireAll(
      CheckedPath path, Inode inode, StoragePolicy inherited, boolean removed) {
    if (!(inode instanceof Folder folder)) {
      return retire(path, (FileVersion) inode, inherited, removed);
    }
    StoragePolicy policy = folder.policy() == null ? inherited : folder.policy();
    boolean kept = false;
    for (var entry : folder.entries()) {
      kept |= retireAll(path.resolve(entry.getKey()), entry.getValue(), policy, removed);
    }
    // An empty folder must not hide an earlier one of the same name that had files.
    kept |= limit(path, policy) > 0 && !draft.versions.folders().containsKey(path.toString());
    if (kept && removed) {
      var record = new VersionTable.RemovedFolder(folder.emptied(), draft.index);
      draft.versions = draft.versions.withFolder(path.toString(), record);
    }
    return kept;
  }

  private boolean retire(
      CheckedPath path, FileVersion file, StoragePolicy policy, boolean removed) {
    int limit = limit(path, policy);
    if (limit == 0) {
      draft.release(file);
      recount(path);
    } else {
      OlderVersion older = OlderVersion.of(file);
      keep(path, removed ? older.removed(draft.index, draft.nowMillis) : older, limit);
    }
    return limit > 0;
  }

  /** The parts of unfinished uploads have no versions. */
  private static int limit(CheckedPath path, StoragePolicy policy) {
    return path.names().get(0).equals(UPLOADS) ? 0 : policy.versions();
  }

  private void keep(CheckedPath path, OlderVersion newest, int limit) {
    String key = VersionTable.key(path);
    List<OlderVersion> all = new ArrayList<>(draft.versions.of(key));
    all.add(0, newest);
    while (all.size() > limit) {
      draft.release(all.remove(all.size() - 1).file());
    }
    draft.versions = draft.versions.with(key, all, draft.tree);
  }

  /** Updates what the older versions add to quotas, after the current version has changed. */
  void recount(CheckedPath path) {
    if (!draft.versions.isEmpty()) {
      String key = VersionTable.key(path);
      draft.versions = draft.versions.with(key, draft.versions.of(key), draft.tree);
    }
  }

  /** Makes the newest older version current again, as it was. Its folder must exist. */
  FileVersion revive(CheckedPath path) {
    String key = VersionTable.key(path);
    List<OlderVersion> older = draft.versions.of(key);
    FileVersion file = older.get(0).file();
    // A rename may have taken the file's id to another path.
    FileVersion revived =
        file.as(draft.newInode(), file.version(), file.etag(), file.modifiedMillis());
    draft.put(path, revived);
    draft.versions = draft.versions.with(key, older.subList(1, older.size()), draft.tree);
    return revived;
  }

  /**
   * Lets older versions follow a rename. If the new path has older versions already, those stay and
   * the moved file continues their numbers; its own stay at the old path.
   */
  void renamed(CheckedPath from, CheckedPath to) {
    for (String key : draft.versions.filesWithin(to)) {
      continueNumbers(key);
    }
    int prefix = from.toString().length();
    for (String key : draft.versions.filesWithin(from)) {
      String target = to + key.substring(prefix);
      List<OlderVersion> older = draft.versions.of(key);
      boolean moves = draft.versions.of(target).isEmpty();
      draft.versions = draft.versions.with(key, moves ? List.of() : older, draft.tree);
      if (moves) {
        draft.versions = draft.versions.with(target, older, draft.tree);
        continueNumbers(target);
      }
    }
    for (String path : draft.versions.foldersWithin(from)) {
      String target = to + path.substring(prefix);
      var removed = draft.versions.folders().get(path);
      if (!draft.versions.folders().containsKey(target)) {
        draft.versions = draft.versions.withFolder(path, null).withFolder(target, removed);
      }
    }
    if (!draft.versions.isEmpty()) { // the key of an object in a folder is that folder's path
      recount(from);
      continueNumbers(VersionTable.key(to));
    }
  }

  private void continueNumbers(String key) {
    CheckedPath at = CheckedPath.trusted(key);
    CheckedPath path = draft.tree.find(at) instanceof Folder ? at.resolve(ObjectKeys.SELF) : at;
    long next = nextVersion(path, null);
    if (draft.tree.find(path) instanceof FileVersion file && file.version() < next) {
      draft.put(path, file.as(file.id(), next, file.etag(), file.modifiedMillis()));
    }
    recount(path);
  }
}
