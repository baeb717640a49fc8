package sandstore.node.metadata;

import static sandstore.node.metadata.Results.badRequest;

import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.Failure;
import sandstore.proto.OperationResult;
import sandstore.proto.Remove;
import sandstore.wire.DefiniteFailure;

/** Removes a file or an empty folder. A recursive request removes a whole subtree. */
final class ApplyRemove {
  private ApplyRemove() {}

  static OperationResult apply(NamespaceDraft draft, Remove request) {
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
    long files = draft.remove(path);
    draft.effects.add(new Namespace.Effect.Removed(path.toString(), files, draft.index));
    return Results.DONE;
  }
}
