// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.List;
import java.util.Map;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.wire.object.ObjectKeys;

/**
 * Lets older versions follow a rename that the tree has already. If the new path has older
 * versions, those stay and the moved file continues their numbers; its own stay at the old path.
 *
 * @param renumbered receives the new numbers of files, by their new paths
 */
record VersionRename(
    NamespaceDraft draft, CheckedPath from, CheckedPath to, Map<String, Long> renumbered) {
  /** An event must stay small, also for a large folder. A survey shows the other numbers. */
  private static final int MAX_REPORTED = 20;

  void apply() {
    if (!draft.versions.isEmpty()) {
      moveVersions();
    }
    if (draft.hasExactVersions && !draft.lagging.byId().isEmpty()) {
      if (draft.tree.require(to) instanceof FileVersion) {
        numberSafeVersion(VersionTable.key(to));
      } else { // in a folder, only a file with older versions can have met another history
        draft.versions.filesWithin(to).forEach(this::numberSafeVersion);
      }
    }
  }

  /**
   * The safe version can come from the other path, with a number of that path. It keeps its number
   * if that names no other version here. The current version always gets a higher one.
   */
  private void numberSafeVersion(String key) {
    FileVersion current = VersionTable.current(draft.tree, key);
    FileVersion safe = current == null ? null : draft.lagging.safe(current.id());
    if (current == null || safe == null) {
      return;
    }
    CheckedPath at = CheckedPath.trusted(key);
    CheckedPath path = draft.tree.find(at) instanceof Folder ? at.resolve(ObjectKeys.SELF) : at;
    long number = safe.version();
    if (draft.versions.of(key).stream()
        .map(OlderVersion::file)
        .anyMatch(older -> older.version() == safe.version() && older.etag() != safe.etag())) {
      number = new FileReplacement(draft).nextVersion(path, null);
      new SiteRules(draft).renumberSafe(current, number);
    }
    if (current.version() <= number) {
      renumber(path, current, number + 1);
    }
  }

  private void renumber(CheckedPath path, FileVersion file, long number) {
    draft.put(path, file.as(file.id(), number, file.etag(), file.modifiedMillis()));
    if (renumbered.size() < MAX_REPORTED) {
      renumbered.put(path.toString(), number);
    }
  }

  private void moveVersions() {
    // A file does not take the versions of an earlier folder of its name, nor a folder those of a
    // file.
    if (draft.legacy || draft.tree.require(to) instanceof Folder) {
      moveSubtree();
    } else {
      move(VersionTable.key(from), VersionTable.key(to));
    }
    // The key of an object in a folder is that folder's path.
    new FileReplacement(draft).recount(from);
    continueNumbers(VersionTable.key(to));
  }

  private void moveSubtree() {
    List<String> taken = draft.versions.filesWithin(to);
    for (String key : draft.versions.filesWithin(from)) {
      if (draft.legacy
          || !key.equals(from.toString())
          || VersionTable.current(draft.tree, to.toString()) != null) {
        move(key, renamed(key));
      }
    }
    taken.forEach(this::continueNumbers);
    for (String path : draft.versions.foldersWithin(from)) {
      String target = renamed(path);
      var removed = draft.versions.folders().get(path);
      if (!draft.versions.folders().containsKey(target)) {
        draft.versions = draft.versions.withFolder(path, null).withFolder(target, removed);
      }
    }
  }

  /** Refuses a path that is too long, because no request could name its versions. */
  private String renamed(String path) {
    String target = to + path.substring(from.toString().length());
    return draft.legacy ? target : CheckedPath.parse(target).toString();
  }

  private void move(String key, String target) {
    List<OlderVersion> older = draft.versions.of(key);
    boolean moves = draft.versions.of(target).isEmpty();
    draft.versions = draft.versions.with(key, moves ? List.of() : older, draft.tree);
    FileVersion file = VersionTable.current(draft.tree, target);
    if (moves) {
      draft.versions = draft.versions.with(target, older, draft.tree);
      continueNumbers(target);
    } else if (file != null) {
      new FileReplacement(draft).markGone(key, file);
    }
  }

  private void continueNumbers(String key) {
    CheckedPath at = CheckedPath.trusted(key);
    CheckedPath path = draft.tree.find(at) instanceof Folder ? at.resolve(ObjectKeys.SELF) : at;
    FileReplacement replacement = new FileReplacement(draft);
    long next = replacement.nextVersion(path, null);
    if (draft.tree.find(path) instanceof FileVersion file && file.version() < next) {
      renumber(path, file, next);
    }
    replacement.recount(path);
  }
}
