// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.proto.CommitFile;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.Origin;
import sandstore.wire.DefiniteFailure;

/**
 * Gives a committed file the chunks of an equal one. The leader has verified those. The log orders
 * this and the removal of their last owner, so either they are still there, or the file keeps its
 * own.
 */
record SharedCommit(NamespaceDraft draft, CheckedPath path, CommitFile request) {
  /**
   * Returns the new version; empty if the file must keep its own chunks.
   *
   * @param own the new version with the uploaded chunks, which become garbage
   * @throws DefiniteFailure VERSION_GONE if there are neither shared nor uploaded chunks
   */
  Optional<FileInfo> apply(@Nullable FileVersion before, FileVersion own) {
    FileVersion equal =
        request.hasShares() ? new EqualFiles(draft.tree, draft.chunks).named(path, request) : null;
    if (equal != null && new SiteRules(draft).allows(path, equal, request.getConvert())) {
      return Optional.of(share(before, own, equal));
    }
    if (request.getOnlyShared()) {
      throw new DefiniteFailure(
          Failure.Code.VERSION_GONE, "no sound file is equal to " + path + "; nothing has changed");
    }
    return Optional.empty();
  }

  private FileInfo share(@Nullable FileVersion before, FileVersion own, FileVersion equal) {
    boolean converts = request.getConvert();
    if (converts
        && request.getOnlyShared()
        && before != null
        && StateHash.content(before) == request.getShares()) {
      return draft.tree.described(path, before);
    }
    if (!converts) { // a quota must not depend on whether the chunks could be shared
      var unused = ApplyCommitFile.dryRun(draft.scratch(), path, own.length());
    }
    draft.chunks = draft.chunks.claim(own, null);
    draft.release(own);
    FileVersion after =
        new FileVersion(
            own.id(),
            own.version(),
            own.etag(),
            own.length(),
            equal.chunkSize(),
            own.modifiedMillis(),
            own.sha256(),
            equal.chunks(),
            own.attributes(),
            own.policy());
    new FileReplacement(draft)
        .putShared(
            path,
            before,
            after,
            converts ? 0 : FileReplacement.limit(path, draft.tree.policy(path)));
    return draft
        .reportCommitted(path, after, converts ? Origin.CONVERTED : Origin.SHARED)
        .toBuilder()
        .setShared(true)
        .build();
  }
}
