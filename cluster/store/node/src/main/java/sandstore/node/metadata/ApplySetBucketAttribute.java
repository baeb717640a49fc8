// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import sandstore.proto.Attribute;
import sandstore.proto.BucketSettings;
import sandstore.proto.OperationResult;
import sandstore.proto.SetBucketAttribute;

/** Sets or removes one attribute of a bucket, such as its CORS rules or its tags. */
final class ApplySetBucketAttribute {
  private static final int MAX_BYTES = 128 << 10;

  private ApplySetBucketAttribute() {}

  static OperationResult apply(NamespaceDraft draft, SetBucketAttribute request) {
    CheckedPath path = CheckedPath.parse(request.getPath());
    if (path.depth() != 1) {
      throw Results.badRequest("only a top-level folder has attributes");
    }
    Inode.Folder folder = ObjectLocation.requireBucket(draft.tree, path);
    Attribute attribute = request.getAttribute();
    BucketSettings.Builder settings = folder.bucket().toBuilder().clearAttributes();
    folder.bucket().getAttributesList().stream()
        .filter(other -> !other.getName().equals(attribute.getName()))
        .forEach(settings::addAttributes);
    if (!attribute.getValue().isEmpty()) {
      settings.addAttributes(attribute);
    }
    if (settings.build().getSerializedSize() > MAX_BYTES) {
      throw Results.badRequest("the settings of a bucket have at most " + MAX_BYTES + " bytes");
    }
    draft.tree = draft.tree.limited(path, folder.withBucket(settings.build()));
    return Results.DONE;
  }
}
