// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.OperationResult;
import sandstore.proto.Origin;
import sandstore.proto.Restore;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.object.ObjectKeys;

/**
 * Brings back an older version or a removed folder. A removed file returns as it was. Any other
 * version becomes a new one, so the version that it replaces is kept, too.
 */
final class ApplyRestore {
  /** A folder can have a million files. */
  private static final int MAX_REPORTED = 100;

  private ApplyRestore() {}

  static OperationResult apply(NamespaceDraft draft, Restore request) {
    CheckedPath path = CheckedPath.parse(request.getPath());
    List<OlderVersion> older = draft.versions.of(VersionTable.key(path));
    var removed = draft.versions.folders().get(path.toString());
    Inode there = draft.tree.find(path);
    boolean folder =
        there == null
            ? older.isEmpty() || (removed != null && removed.index() > older.get(0).removedIndex())
            : there instanceof Folder;
    FileInfo info =
        request.getVersion() == 0 && folder
            ? restoreFolder(
                draft,
                path,
                request.getAll() || (there == null && removed == null)
                    ? -1
                    : removed == null ? 0 : removed.index())
            : restoreFile(draft, path, older, request.getVersion());
    return OperationResult.newBuilder().setFile(info).build();
  }

  private static FileInfo restoreFile(
      NamespaceDraft draft, CheckedPath path, List<OlderVersion> older, long version) {
    FileVersion wanted =
        older.stream()
            .map(OlderVersion::file)
            .filter(file -> version == 0 || file.version() == version)
            .findFirst()
            .orElseThrow(
                () ->
                    notFound(path + " has no older version" + (version == 0 ? "" : " " + version)));
    makeFolders(draft, path.parent());
    FileVersion before = ApplyCommitFile.current(draft, path);
    FileReplacement replacement = new FileReplacement(draft);
    FileVersion after =
        before == null && wanted.version() == older.get(0).file().version()
            ? replacement.revive(path)
            : replacement.share(path, before, wanted);
    draft.checkQuotas(path);
    return draft.reportCommitted(path, after, Origin.RESTORED);
  }

  /**
   * Restores what one entry removed, unless its path is taken now.
   *
   * @param index of that entry; -1 for all entries
   */
  private static FileInfo restoreFolder(NamespaceDraft draft, CheckedPath path, long index) {
    long before = draft.tree.files() + draft.tree.folders();
    for (String key : draft.versions.foldersWithin(path)) {
      long removedBy = Objects.requireNonNull(draft.versions.folders().get(key)).index();
      if ((index < 0 || removedBy == index) && !isBlocked(draft, CheckedPath.trusted(key))) {
        makeFolders(draft, CheckedPath.parse(key));
        draft.versions = draft.versions.withFolder(key, null);
      }
    }
    List<CheckedPath> restored = new ArrayList<>();
    for (String key : draft.versions.filesWithin(path)) {
      long removedBy = draft.versions.of(key).get(0).removedIndex();
      if (removedBy != 0
          && (index < 0 || removedBy == index)
          && VersionTable.current(draft.tree, key) == null
          && !isBlocked(draft, CheckedPath.trusted(key))) {
        restored.add(revive(draft, CheckedPath.parse(key)));
      }
    }
    if (draft.tree.files() + draft.tree.folders() == before) {
      throw notFound(
          "nothing to restore at " + path + " (ls --versions " + path + " shows what is kept)");
    }
    restored.forEach(draft::checkQuotas);
    return draft.tree.require(path).info(path.toString());
  }

  private static CheckedPath revive(NamespaceDraft draft, CheckedPath at) {
    makeFolders(draft, at.parent());
    CheckedPath path = draft.tree.find(at) instanceof Folder ? at.resolve(ObjectKeys.SELF) : at;
    FileVersion file = new FileReplacement(draft).revive(path);
    if (draft.effects.size() < MAX_REPORTED) {
      var unused = draft.reportCommitted(path, file, Origin.RESTORED);
    }
    return path;
  }

  /** Whether a file is at this path or above it. */
  private static boolean isBlocked(NamespaceDraft draft, CheckedPath path) {
    return IntStream.rangeClosed(1, path.depth())
        .anyMatch(depth -> draft.tree.find(path.prefix(depth)) instanceof FileVersion);
  }

  /** Makes the missing folders, with the quotas and policies that they had. */
  private static void makeFolders(NamespaceDraft draft, CheckedPath path) {
    for (int depth = 1; depth <= path.depth(); depth++) {
      CheckedPath at = path.prefix(depth);
      if (draft.tree.find(at) == null) {
        Folder made = Folder.empty(draft.newInode(), draft.nowMillis);
        var old = draft.versions.folders().get(at.toString());
        draft.put(
            at,
            old == null
                ? made
                : made.limited(old.folder().limits()).withPolicy(old.folder().policy()));
      }
    }
  }

  private static DefiniteFailure notFound(String message) {
    return new DefiniteFailure(Failure.Code.NOT_FOUND, message);
  }
}
