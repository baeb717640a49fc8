// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import com.google.common.base.CharMatcher;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.IntStream;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.OperationResult;
import sandstore.proto.Origin;
import sandstore.proto.Policy;
import sandstore.proto.Restore;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.StoragePolicy;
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
    if (request.getSafe()) {
      return OperationResult.newBuilder().setFile(restoreSafe(draft, path)).build();
    }
    List<OlderVersion> older = draft.restorable(VersionTable.key(path));
    var removed = draft.versions.folders().get(path.toString());
    Inode there = draft.tree.find(path);
    boolean folder =
        there == null
            ? older.stream().noneMatch(OlderVersion::hasContent)
                || (removed != null
                    && wasFolderLast(draft, removed.index(), older.get(0).removedIndex()))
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

  /** The lagging version becomes an older one, because its site may return. */
  private static FileInfo restoreSafe(NamespaceDraft draft, CheckedPath path) {
    FileVersion current = draft.tree.requireFile(path);
    FileVersion safe = draft.lagging.safe(current.id());
    if (safe == null) {
      throw notFound(
          path
              + (draft.lagging.byId().containsKey(current.id())
                  ? " has no safe version: none has reached a second site"
                  : " does not lag, so it has no other safe version"));
    }
    FileReplacement replacement = new FileReplacement(draft);
    FileVersion after =
        safe.as(current.id(), replacement.nextVersion(path, current), draft.index, draft.nowMillis);
    replacement.putShared(path, current, after, StoragePolicy.MAX_VERSIONS); // no quota refuses it
    return draft.reportCommitted(path, after, Origin.RESTORED);
  }

  /** The two removals are one entry if the folder held the object of its own name. */
  private static boolean wasFolderLast(NamespaceDraft draft, long folderIndex, long fileIndex) {
    return folderIndex > fileIndex || (folderIndex == fileIndex && !draft.legacy);
  }

  private static FileInfo restoreFile(
      NamespaceDraft draft, CheckedPath path, List<OlderVersion> older, long version) {
    FileVersion wanted =
        older.stream()
            .filter(OlderVersion::hasContent)
            .map(OlderVersion::file)
            .filter(file -> version == 0 || file.version() == version)
            .findFirst()
            .orElseThrow(() ->
                notFound(path + " has no older version" + (version == 0 ? "" : " " + version)));
    makeFolders(draft, path.parent());
    FileVersion before = ApplyCommitFile.current(draft, path);
    if (draft.hasExactVersions && before == null && version == 0 && !older.get(0).isRemovedFile()) {
      throw notFound(
          "the last version of %s was not kept; restore it with --version %s to get an older one"
              .formatted(path, wanted.version()));
    }
    if (before != null) {
      new SiteRules(draft).check(path, wanted, false);
    }
    FileReplacement replacement = new FileReplacement(draft);
    FileVersion after =
        before == null && wanted.version() == older.get(0).file().version()
            ? replacement.revive(path)
            : replacement.restore(path, before, wanted);
    draft.checkQuotas(path);
    return draft.reportCommitted(path, after, Origin.RESTORED);
  }

  /**
   * Restores what one entry removed, unless its path is taken now.
   *
   * @param index of that entry; -1 for all entries
   */
  private static FileInfo restoreFolder(NamespaceDraft draft, CheckedPath path, long index) {
    long before = draft.tree.hash();
    for (String key : draft.versions.foldersWithin(path)) {
      var removed = Objects.requireNonNull(draft.versions.folders().get(key));
      if ((index < 0 || removed.index() == index) && !isBlocked(draft, CheckedPath.trusted(key))) {
        CheckedPath at = CheckedPath.parse(key);
        if (!draft.legacy && draft.tree.find(at) != null) {
          restoreSettings(draft, at, removed.folder());
        }
        makeFolders(draft, at);
        draft.versions = draft.versions.withFolder(key, null);
      }
    }
    List<CheckedPath> restored = new ArrayList<>();
    List<String> keys = new ArrayList<>(draft.versions.filesWithin(path));
    if (!draft.legacy) { // the deepest first, or the object a would block the object a/b
      keys.sort(Comparator.comparingInt(key -> -CharMatcher.is('/').countIn(key)));
    }
    for (String key : keys) {
      OlderVersion newest = draft.restorable(key).get(0);
      if (newest.isRemovedFile()
          && (index < 0 || newest.removedIndex() == index)
          && VersionTable.current(draft.tree, key) == null
          && !isBlocked(draft, CheckedPath.trusted(key))) {
        revive(draft, key).ifPresent(restored::add);
      }
    }
    if (draft.tree.hash() == before) {
      throw notFound(
          "nothing to restore at " + path + " (ls --versions " + path + " shows what is kept)");
    }
    restored.forEach(draft::checkQuotas);
    return draft.tree.require(path).info(path.toString());
  }

  /**
   * Gives a folder that was made again the quota and the policy of the removed one, unless it has
   * its own. It never keeps fewer versions than now, and it keeps some if the removed one did.
   */
  private static void restoreSettings(NamespaceDraft draft, CheckedPath path, Folder removed) {
    Folder folder = draft.tree.requireFolder(path);
    StoragePolicy old = removed.policy();
    StoragePolicy own = folder.policy();
    if (old != null && (own == null || own.versions() == 0)) {
      int versions = Math.max(old.versions(), draft.tree.policy(path).versions());
      folder =
          folder.withPolicy(
              (own == null ? old : own).with(Policy.newBuilder().setVersions(versions).build()));
    }
    folder = folder.hasBucket() ? folder : folder.withBucket(removed.bucket());
    draft.tree =
        draft.tree.limited(
            path, folder.limits().isNone() ? folder.limited(removed.limits()) : folder);
  }

  private static Optional<CheckedPath> revive(NamespaceDraft draft, String key) {
    CheckedPath at = CheckedPath.parse(key);
    CheckedPath path = draft.tree.find(at) instanceof Folder ? at.resolve(ObjectKeys.SELF) : at;
    // A rename to the name %self can leave versions under a key that is not that of their path.
    String own = VersionTable.key(path);
    if (draft.legacy ? draft.versions.of(own).isEmpty() : !own.equals(key)) {
      return Optional.empty();
    }
    makeFolders(draft, at.parent());
    FileVersion file = new FileReplacement(draft).revive(path);
    if (draft.effects.size() < MAX_REPORTED) {
      var unused = draft.reportCommitted(path, file, Origin.RESTORED);
    }
    return Optional.of(path);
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
                : made.limited(old.folder().limits())
                    .withPolicy(old.folder().policy())
                    .withBucket(old.folder().bucket()));
      }
    }
  }

  private static DefiniteFailure notFound(String message) {
    return new DefiniteFailure(Failure.Code.NOT_FOUND, message);
  }
}
