// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.LinkedHashMap;
import java.util.Map;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.wire.chunk.StoragePolicy;

/** Removes a file or a folder from a draft, and keeps what {@link ApplyRestore} needs. */
final class SubtreeRemoval {
  private final NamespaceDraft draft;
  private final boolean replaced;
  private final Map<CheckedPath, Folder> folders = new LinkedHashMap<>();
  private boolean keptFile;

  private SubtreeRemoval(NamespaceDraft draft, boolean replaced) {
    this.draft = draft;
    this.replaced = replaced;
  }

  /**
   * Removes a subtree, and returns its number of files.
   *
   * @param replaced whether another file or folder takes its place
   */
  static long remove(NamespaceDraft draft, CheckedPath path, boolean replaced) {
    Inode gone = draft.tree.require(path);
    draft.tree = draft.tree.without(path);
    SubtreeRemoval removal = new SubtreeRemoval(draft, replaced);
    if (removal.retire(path, gone, draft.tree.policy(path)) && !replaced) {
      removal.folders.forEach(removal::record);
    }
    draft.reportReleased();
    return gone.files();
  }

  /** Returns whether anything can be restored. */
  private boolean retire(CheckedPath path, Inode inode, StoragePolicy inherited) {
    if (!(inode instanceof Folder folder)) {
      int limit = FileReplacement.limit(path, inherited);
      new SiteRules(draft).forget((FileVersion) inode);
      new FileReplacement(draft).retire(path, (FileVersion) inode, limit, !replaced);
      keptFile |= limit > 0;
      return limit > 0;
    }
    StoragePolicy policy = folder.policy() == null ? inherited : folder.policy();
    boolean kept = false;
    for (var entry : folder.entries()) {
      kept |= retire(path.resolve(entry.getKey()), entry.getValue(), policy);
    }
    boolean versioned = FileReplacement.limit(path, policy) > 0;
    boolean recorded = draft.versions.folders().containsKey(path.toString());
    kept |=
        draft.legacy
            ? versioned && !recorded
            : versioned || recorded || draft.newestWithin(path).findAny().isPresent();
    if (kept) {
      folders.put(path, folder);
    }
    return kept;
  }

  /** A removal that keeps no file must not hide an earlier one whose files can return. */
  private void record(CheckedPath path, Folder folder) {
    var earlier = draft.versions.folders().get(path.toString());
    boolean hides =
        !draft.legacy
            && !keptFile
            && earlier != null
            && draft
                .newestWithin(path)
                .anyMatch(
                    version -> version.hasContent() && version.removedIndex() == earlier.index());
    if (!hides) {
      var removed = new VersionTable.RemovedFolder(folder.emptied(), draft.index);
      draft.versions = draft.versions.withFolder(path.toString(), removed);
    }
  }
}
