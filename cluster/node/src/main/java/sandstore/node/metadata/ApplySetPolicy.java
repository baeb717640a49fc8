// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.OperationResult;
import sandstore.proto.SetPolicy;
import sandstore.wire.chunk.StoragePolicy;

/** Changes a folder's policy. Existing files and older versions stay as they are. */
final class ApplySetPolicy {
  private ApplySetPolicy() {}

  static OperationResult apply(NamespaceDraft draft, SetPolicy request) {
    CheckedPath path = CheckedPath.parse(request.getPath());
    Folder before = draft.tree.requireFolder(path);
    StoragePolicy policy = draft.tree.policy(path).with(request.getChanges());
    boolean needless =
        policy.isDefault() && (path.isRoot() || draft.tree.policyFolder(path.parent()) == null);
    Folder after = before.withPolicy(request.getInherit() || needless ? null : policy);
    draft.tree = draft.tree.limited(path, after);
    return OperationResult.newBuilder().setFile(after.info(path.toString())).build();
  }
}
