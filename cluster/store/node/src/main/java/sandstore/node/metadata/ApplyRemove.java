package sandstore.node.metadata;

import static sandstore.node.metadata.Results.badRequest;

import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.OperationResult;
import sandstore.proto.Remove;
import sandstore.wire.DefiniteFailure;

/** Removes a file or an empty folder. A recursive request removes a whole subtree. */
final class ApplyRemove {
  private ApplyRemove() {}

  static OperationResult apply(NamespaceDraft draft, Remove request) {
    if (request.getBucketDepth() != 0) {
      return removeObject(draft, request);
    }
    CheckedPath path = CheckedPath.parse(request.getPath());
    if (path.isRoot()) {
      throw badRequest("the root folder stays");
    }
    if (draft.tree.require(path) instanceof Folder folder
        && !folder.entries().isEmpty()
        && !request.getRecursive()) {
      throw new DefiniteFailure(
          Failure.Code.NOT_EMPTY, "folder " + path + " is not empty (rm -r removes it)");
    }
    remove(draft, path, request);
    return Results.DONE;
  }

  private static OperationResult removeObject(NamespaceDraft draft, Remove request) {
    ObjectLocation object =
        ObjectLocation.of(draft.tree, request.getPath(), request.getBucketDepth());
    boolean bucket = object.path().depth() == object.bucketDepth();
    if (!bucket) {
      NullVersion.replaceIfSuspended(draft, object.path());
      if (marksAbsent(draft, request, object)) {
        new FileReplacement(draft).markAbsent(VersionTable.key(object.path()));
        draft.reportReleased();
        return marker(draft, object);
      }
    }
    CheckedPath path = bucket ? object.path() : object.existingFile(draft.tree);
    Inode inode = draft.tree.require(path);
    if (bucket && (inode.files() > 0 || !draft.versions.filesWithin(path).isEmpty())) {
      throw new DefiniteFailure(Failure.Code.NOT_EMPTY, "bucket " + path + " is not empty");
    }

    remove(draft, path, request);
    object.removeParents(draft, path);
    if (draft.versions.isEmpty() || draft.versions.removedIndex(path) != draft.index) {
      return Results.DONE;
    }
    return marker(draft, object);
  }

  private static boolean marksAbsent(NamespaceDraft draft, Remove request, ObjectLocation object) {
    return request.getMarksAbsent()
        && draft.hasBucketFormat
        && draft.tree.policy(object.path().prefix(1)).versions() > 0
        && FileReplacement.limit(object.path(), draft.tree.policy(object.path())) > 0
        && !(draft.tree.find(object.file(draft.tree)) instanceof Inode.FileVersion);
  }

  private static OperationResult marker(NamespaceDraft draft, ObjectLocation object) {
    boolean isNull = NullVersion.isWithoutId(draft.tree.bucket(object.path()), draft.index);
    return OperationResult.newBuilder()
        .setFile(
            FileInfo.newBuilder().setEtag(draft.index).setVersioned(true).setNullVersion(isNull))
        .build();
  }

  private static void remove(NamespaceDraft draft, CheckedPath path, Remove request) {
    if (request.hasIfEtag() && request.getIfEtag() != draft.tree.require(path).info("").getEtag()) {
      throw new DefiniteFailure(Failure.Code.ETAG_MISMATCH, path + " has another etag");
    }
    long files = SubtreeRemoval.remove(draft, path, false);
    draft.effects.add(new Namespace.Effect.Removed(path.toString(), files, draft.index));
  }
}
