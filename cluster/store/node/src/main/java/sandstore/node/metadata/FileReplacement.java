// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.object.ObjectKeys;

/**
 * Replaces files in a draft. The version that leaves the tree becomes an older version if the
 * folder's policy says so. Otherwise it releases its chunks.
 */
record FileReplacement(NamespaceDraft draft) {
  private static final String UPLOADS = ObjectKeys.UPLOADS.substring(1);

  /** For one key: all versions, and a delete marker alone above, between and below them. */
  private static final int MAX_RECORDS = 2 * StoragePolicy.MAX_VERSIONS + 1;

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
    new SiteRules(draft).replace(before, after);
    int limit = before != null && mayKeep ? limit(path, draft.tree.policy(path.parent())) : 0;
    List<PlacedChunk> earlier = before == null ? List.of() : before.chunks();
    for (int i = 0; i < earlier.size(); i++) {
      ChunkName name = earlier.get(i).name();
      if (limit > 0 && after.has(i, name)) {
        draft.chunks = draft.chunks.share(name);
      } else if (limit == 0 && !after.has(i, name)) {
        draft.release(name);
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
    return share(path, before, content, limit(path, draft.tree.policy(path)));
  }

  /** Like {@link #share}, but keeps the replaced version also if the folder keeps no more. */
  FileVersion restore(CheckedPath path, @Nullable FileVersion before, FileVersion content) {
    int limit = limit(path, draft.tree.policy(path));
    return share(
        path, before, content, limit > 0 || draft.legacy ? limit : StoragePolicy.MAX_VERSIONS);
  }

  private FileVersion share(
      CheckedPath path, @Nullable FileVersion before, FileVersion content, int limit) {
    long id = before == null ? draft.newInode() : before.id();
    FileVersion after = content.as(id, nextVersion(path, before), draft.index, draft.nowMillis);
    putShared(path, before, after, limit);
    draft.checkQuotas(path);
    return after;
  }

  /** Puts a version at a path. Each of its chunks has an owner already. */
  void putShared(CheckedPath path, @Nullable FileVersion before, FileVersion after, int limit) {
    draft.share(after);
    new SiteRules(draft).replace(before, after);
    draft.put(path, after);
    if (before == null) {
      recount(path);
    } else {
      retire(path, before, limit, false);
    }
    draft.reportReleased();
  }

  /**
   * Keeps or releases a version that has left the tree.
   *
   * @param limit how many older versions the path keeps
   * @param removed false if another version takes its place
   */
  void retire(CheckedPath path, FileVersion file, int limit, boolean removed) {
    if (limit > 0) {
      OlderVersion older = OlderVersion.of(file);
      keep(path, removed ? older.removed(draft.index, draft.nowMillis) : older, limit);
      return;
    }
    draft.release(file);
    if (removed) {
      markGone(VersionTable.key(path), file);
    }
    recount(path);
  }

  /** Puts a delete marker above the older versions of a file that has left without a trace. */
  void markGone(String key, FileVersion file) {
    List<OlderVersion> older = new ArrayList<>(draft.versions.of(key));
    if (!draft.legacy && !older.isEmpty()) {
      older.add(0, OlderVersion.marker(file.version(), draft.index, draft.nowMillis));
      store(key, older);
    }
  }

  /** Puts a delete marker on a key that has no current version. */
  void markAbsent(String key) {
    List<OlderVersion> older = new ArrayList<>(draft.versions.of(key));
    if (older.isEmpty() || older.get(0).removedIndex() != draft.index) {
      long number = older.isEmpty() ? 0 : older.get(0).file().version();
      older.add(0, OlderVersion.marker(number, draft.index, draft.nowMillis));
      OlderVersion.mergeMarkers(older);
      store(key, older);
    }
  }

  /** The parts of unfinished uploads have no versions. */
  static int limit(CheckedPath path, StoragePolicy policy) {
    return path.names().get(0).equals(UPLOADS) ? 0 : policy.versions();
  }

  private void keep(CheckedPath path, OlderVersion newest, int limit) {
    String key = VersionTable.key(path);
    List<OlderVersion> all = new ArrayList<>(draft.versions.of(key));
    if (newest.file().etag() == draft.replacedEtag) {
      draft.release(newest.file());
      if (newest.removedIndex() != 0) {
        all.add(0, OlderVersion.marker(newest.file().version(), draft.index, draft.nowMillis));
      }
      store(key, all);
      return;
    }
    all.add(0, newest);
    List<OlderVersion> readable = all.stream().filter(OlderVersion::hasContent).toList();
    if (readable.size() > limit) {
      if (limit == StoragePolicy.MAX_VERSIONS) {
        draft.overflowingFile = key;
      }
      long oldest = readable.get(limit - 1).file().etag();
      while (all.get(all.size() - 1).file().etag() != oldest) {
        draft.release(all.remove(all.size() - 1).file());
      }
    }
    store(key, all);
  }

  /** Beyond {@link #MAX_RECORDS}, this drops the oldest markers that hide no version. */
  private void store(String key, List<OlderVersion> all) {
    for (int i = all.size() - 1; i > 0 && all.size() > MAX_RECORDS; i--) {
      if (!all.get(i).hasContent() && (i == all.size() - 1 || all.get(i + 1).removedIndex() != 0)) {
        all.remove(i);
        if (draft.tree.policy(CheckedPath.trusted(key)).versions() == StoragePolicy.MAX_VERSIONS) {
          draft.overflowingFile = key;
        }
      }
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
    List<OlderVersion> older = draft.restorable(key);
    FileVersion file = older.get(0).file();
    // A rename may have taken the file's id to another path.
    FileVersion revived =
        file.as(draft.newInode(), file.version(), file.etag(), file.modifiedMillis());
    draft.put(path, revived);
    new SiteRules(draft).replace(null, revived);
    draft.versions = draft.versions.with(key, older.subList(1, older.size()), draft.tree);
    return revived;
  }
}
