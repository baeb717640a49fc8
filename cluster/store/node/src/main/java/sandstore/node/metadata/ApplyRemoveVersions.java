// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.OperationResult;
import sandstore.proto.Origin;
import sandstore.proto.RemoveVersions;
import sandstore.wire.DefiniteFailure;

/** Deletes versions for good, whatever the policy says. */
final class ApplyRemoveVersions {
  private ApplyRemoveVersions() {}

  static OperationResult apply(NamespaceDraft draft, RemoveVersions request) {
    CheckedPath path = CheckedPath.parse(request.getPath());
    long id =
        request.getNullVersion()
            ? new NullVersion(draft.tree, draft.versions, path).forDeletion()
            : request.getId();
    boolean marker =
        id != 0
            && draft.versions.of(VersionTable.key(path)).stream()
                .anyMatch(v -> v.removedIndex() == id);
    if (id == 0) {
      removeAll(draft, path, request);
    } else {
      removeOne(draft, path, request.toBuilder().setId(id).build());
    }
    draft.reportReleased();
    return marker && draft.hasBucketFormat && request.getBucketDepth() != 0
        ? OperationResult.newBuilder().setFile(FileInfo.newBuilder().setVersioned(true)).build()
        : Results.DONE;
  }

  private static void removeAll(NamespaceDraft draft, CheckedPath path, RemoveVersions request) {
    if (path.isRoot() && request.getCurrent()) {
      throw Results.badRequest("the root folder stays");
    }
    Inode there = draft.tree.find(path);
    String own = draft.legacy || there instanceof Folder ? path.toString() : VersionTable.key(path);
    Set<String> files = new LinkedHashSet<>(draft.versions.filesWithin(path));
    if (!draft.versions.of(own).isEmpty()) {
      files.add(own);
    }
    List<String> folders = draft.versions.foldersWithin(path);
    if (files.isEmpty() && folders.isEmpty()) {
      there = draft.tree.require(path);
    }
    boolean hasMore =
        (there instanceof Folder folder && !folder.entries().isEmpty())
            || files.stream().anyMatch(key -> !key.equals(own));
    if (hasMore && !request.getRecursive()) {
      throw new DefiniteFailure(
          Failure.Code.NOT_EMPTY,
          "folder " + path + " has files or older versions (-r removes them)");
    }
    if (there != null && request.getCurrent()) {
      removeFromTree(draft, path, there);
    }
    for (String key : files) {
      draft.versions.of(key).forEach(version -> draft.release(version.file()));
      draft.versions = draft.versions.with(key, List.of(), draft.tree);
    }
    folders.forEach(key -> draft.versions = draft.versions.withFolder(key, null));
    new FileReplacement(draft).recount(path);
  }

  private static void removeFromTree(NamespaceDraft draft, CheckedPath path, Inode inode) {
    draft.tree = draft.tree.without(path);
    FolderTree.forEachFile(
        inode,
        file -> {
          draft.release(file);
          new SiteRules(draft).forget(file);
        });
    draft.effects.add(new Namespace.Effect.Removed(path.toString(), inode.files(), draft.index));
  }

  private static void removeOne(NamespaceDraft draft, CheckedPath path, RemoveVersions request) {
    ObjectLocation object =
        request.getBucketDepth() == 0
            ? null
            : ObjectLocation.of(draft.tree, request.getPath(), request.getBucketDepth());
    CheckedPath at = object == null ? path : object.file(draft.tree);
    String key = VersionTable.key(path);
    List<OlderVersion> older = new ArrayList<>(draft.versions.of(key));
    boolean isCurrent =
        draft.tree.find(at) instanceof FileVersion file && file.etag() == request.getId();
    boolean uncovers =
        isCurrent || (!older.isEmpty() && older.get(0).removedIndex() == request.getId());
    if (isCurrent) {
      removeFromTree(draft, at, draft.tree.require(at));
    } else {
      removeOlder(draft, older, request.getId(), path);
    }
    draft.versions = draft.versions.with(key, older, draft.tree);
    if (uncovers
        && !older.isEmpty()
        && older.get(0).removedIndex() == 0
        && VersionTable.current(draft.tree, key) == null) {
      at = object == null ? path : object.makeParents(draft);
      var unused = ApplyCommitFile.current(draft, at); // refuses a folder
      var reported =
          draft.reportCommitted(at, new FileReplacement(draft).revive(at), Origin.RESTORED);
      if (!draft.legacy) {
        draft.checkQuotas(at);
      }
    } else if (object != null && isCurrent) {
      object.removeParents(draft, at);
    }
  }

  /** Deletes a version or a delete marker from the list. The other of the two stays. */
  static void removeOlder(
      NamespaceDraft draft, List<OlderVersion> older, long id, CheckedPath path) {
    for (int i = 0; i < older.size(); i++) {
      OlderVersion version = older.get(i);
      if (version.removedIndex() == id) {
        if (version.hasContent()) {
          older.set(i, version.removed(0, 0));
          if (draft.hasBucketFormat) {
            OlderVersion.mergeMarkers(older);
          }
        } else {
          older.remove(i);
        }
        return;
      }
      if (version.file().etag() == id) {
        draft.release(older.remove(i).file());
        if (!draft.legacy && version.removedIndex() != 0) {
          older.add(
              i,
              OlderVersion.marker(
                  version.file().version(), version.removedIndex(), version.removedMillis()));
        } else if (i < older.size() && version.removedIndex() != 0) {
          older.set(i, older.get(i).removed(version.removedIndex(), version.removedMillis()));
        }
        return;
      }
    }
    throw new DefiniteFailure(Failure.Code.NOT_FOUND, path + " has no such version");
  }
}
