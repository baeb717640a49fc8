// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import sandstore.node.metadata.Inode.FileVersion;
import sandstore.proto.CopyFile;
import sandstore.proto.OperationResult;
import sandstore.proto.Origin;

/**
 * Copies a file without copying a byte: each of its chunks gets one more owner. The log orders this
 * and any removal, so the garbage collector cannot take a chunk in between.
 */
final class ApplyCopyFile {
  private ApplyCopyFile() {}

  static OperationResult apply(NamespaceDraft draft, CopyFile request) {
    CheckedPath from = CheckedPath.parse(request.getFrom());
    CheckedPath to = CheckedPath.parse(request.getTo());
    FileVersion source = draft.tree.requireFile(from);
    if (from.equals(to)) {
      throw Results.badRequest("cannot copy " + from + " onto itself");
    }
    FileVersion before = ApplyCommitFile.current(draft, to);
    if (request.hasIfEtag()) {
      ApplyCommitFile.checkEtag(request.getIfEtag(), before, to);
    }
    new SiteRules(draft).check(to, source, false);
    FileVersion copy = new FileReplacement(draft).share(to, before, source);
    return OperationResult.newBuilder()
        .setFile(draft.reportCommitted(to, copy, Origin.COPIED))
        .build();
  }
}
