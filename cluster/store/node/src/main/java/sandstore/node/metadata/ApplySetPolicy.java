// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.BucketSettings;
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
    boolean hadIds = draft.tree.policy(path).versions() > 0 && !before.bucket().getSuspended();
    draft.tree = draft.tree.limited(path, after);
    if (draft.hasBucketFormat && path.depth() == 1) {
      after = after.withBucket(versioning(draft, request, before.bucket(), hadIds));
      draft.tree = draft.tree.limited(path, after);
    }
    return OperationResult.newBuilder().setFile(after.info(path.toString())).build();
  }

  /** Records whether the bucket gives version ids from this entry on. */
  private static BucketSettings versioning(
      NamespaceDraft draft, SetPolicy request, BucketSettings before, boolean hadIds) {
    boolean keeps = draft.tree.policy(CheckedPath.parse(request.getPath())).versions() > 0;
    boolean named = request.getChanges().hasVersions() || request.getInherit();
    boolean suspended = keeps && (named ? request.getSuspend() : before.getSuspended());
    BucketSettings after = before.toBuilder().setSuspended(suspended).build();
    return hadIds == (keeps && !suspended)
        ? after
        : NullVersion.switched(after, hadIds, draft.index);
  }
}
