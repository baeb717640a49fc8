package sandstore.node.metadata;

import java.util.Map;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.object.ObjectKeys;

/**
 * The place of an object in the tree. Folders below a bucket come and go with their objects. An
 * object whose path is a folder lies in that folder, as {@link ObjectKeys#SELF}.
 *
 * @param bucketDepth the number of names in the path of the bucket
 */
record ObjectLocation(CheckedPath path, int bucketDepth) {
  /**
   * @throws DefiniteFailure NOT_A_FOLDER if the bucket does not exist
   */
  static ObjectLocation of(FolderTree tree, String text, int bucketDepth) {
    CheckedPath path = CheckedPath.parse(text);
    if (bucketDepth < 1 || bucketDepth > path.depth()) {
      throw Results.badRequest("the bucket is not a part of " + path);
    }
    requireBucket(tree, path.prefix(bucketDepth));
    return new ObjectLocation(path, bucketDepth);
  }

  static Folder requireBucket(FolderTree tree, CheckedPath bucket) {
    if (tree.find(bucket) instanceof Folder folder) {
      return folder;
    }
    throw new DefiniteFailure(Failure.Code.NOT_A_FOLDER, "no such bucket: " + bucket);
  }

  /** The path of the object's file, which need not exist. */
  CheckedPath file(FolderTree tree) {
    return tree.find(path) instanceof Folder ? self(path) : path;
  }

  /**
   * @throws DefiniteFailure NOT_FOUND
   */
  CheckedPath existingFile(FolderTree tree) {
    CheckedPath file = file(tree);
    if (tree.find(file) instanceof FileVersion) {
      return file;
    }
    throw new DefiniteFailure(Failure.Code.NOT_FOUND, "no such object: " + path);
  }

  /** Makes the missing folders, and returns the path of the file. */
  CheckedPath makeParents(NamespaceDraft draft) {
    draft.refuseReservedName(path);
    for (int depth = bucketDepth + 1; depth < path.depth(); depth++) {
      CheckedPath at = path.prefix(depth);
      Inode there = draft.tree.find(at);
      if (!(there instanceof Folder)) {
        draft.put(at, Folder.empty(draft.newInode(), draft.nowMillis));
      }
      if (there instanceof FileVersion file) {
        moved(draft, file, at, self(at));
      }
    }
    return file(draft.tree);
  }

  /** Removes the folders that are no longer needed. A folder with a quota or a policy stays. */
  void removeParents(NamespaceDraft draft, CheckedPath removed) {
    for (CheckedPath at = removed.parent(); at.depth() > bucketDepth; at = at.parent()) {
      Folder folder = draft.tree.requireFolder(at);
      if (!folder.limits().isNone() || folder.policy() != null) {
        return;
      }
      if (!folder.entries().isEmpty()) {
        if (folder.entries().size() == 1
            && folder.entries().get(ObjectKeys.SELF) instanceof FileVersion file) {
          moved(draft, file, self(at), at);
        }
        return;
      }
      draft.tree = draft.tree.without(at);
    }
  }

  private static void moved(
      NamespaceDraft draft, FileVersion file, CheckedPath from, CheckedPath to) {
    draft.put(to, file);
    draft.effects.add(
        new Namespace.Effect.Renamed(from.toString(), to.toString(), 0, Map.of(), draft.index));
  }

  private static CheckedPath self(CheckedPath folder) {
    return CheckedPath.parse(folder.child(ObjectKeys.SELF));
  }
}
