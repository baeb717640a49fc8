package sandstore.node.metadata;

import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.OperationResult;
import sandstore.proto.SetQuota;

/** Sets or removes a folder's quota. Existing files stay, even if they exceed it. */
final class ApplySetQuota {
  private ApplySetQuota() {}

  static OperationResult apply(NamespaceDraft draft, SetQuota request) {
    CheckedPath path = CheckedPath.parse(request.getPath());
    Folder limited = draft.tree.requireFolder(path).limited(FolderLimits.of(request.getQuota()));
    draft.tree = draft.tree.limited(path, limited);
    return OperationResult.newBuilder().setFile(limited.info(path.toString())).build();
  }
}
