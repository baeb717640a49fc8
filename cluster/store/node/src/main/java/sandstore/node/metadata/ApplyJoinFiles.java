// SPDX-License-Identifier: Apache-2.0
package sandstore.node.metadata;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.proto.Attribute;
import sandstore.proto.Failure;
import sandstore.proto.JoinFiles;
import sandstore.proto.JoinSource;
import sandstore.proto.OperationResult;
import sandstore.proto.Origin;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.object.ObjectKeys;

/**
 * Makes an object of the chunks of other files: a copy of one, or the parts of an upload. No byte
 * moves; each chunk gets one more owner. The object must be what a put would have stored:
 *
 * <ul>
 *   <li>Its chunks have the form that its folder asks for, and can be read.
 *   <li>All its chunks but the last have one size.
 *   <li>In a folder with deduplication, it is the copy of a file with a SHA-256. Only a put looks
 *       for equal files.
 * </ul>
 */
final class ApplyJoinFiles {
  private ApplyJoinFiles() {}

  static OperationResult apply(NamespaceDraft draft, JoinFiles request) {
    List<FileVersion> sources =
        request.getSourcesList().stream()
            .map(source -> find(draft, request.getPrefix(), source))
            .toList();
    if (sources.isEmpty()) {
      throw Results.badRequest("a join needs a source");
    }
    FileVersion content = joined(sources, ApplyCommitFile.attributes(request.getAttributesList()));
    CheckedPath path = ApplyCommitFile.target(draft, request.getPath(), request.getBucketDepth());
    FileVersion before = ApplyCommitFile.current(draft, path);
    if (request.hasIfEtag()) {
      ApplyCommitFile.checkEtag(request.getIfEtag(), before, path);
    }
    requireFit(draft, path, content);
    require(
        !draft.tree.policy(path).dedup()
            || !(content.sha256().isEmpty()
                || request.getPrefix().startsWith(ObjectKeys.UPLOADS + "/")),
        "deduplication needs the bytes");
    draft.share(content); // the version null, which goes next, can be the source
    NullVersion.replaceIfSuspended(draft, path);
    FileVersion after = new FileReplacement(draft).share(path, before, content);
    content.chunks().forEach(chunk -> draft.chunks = draft.chunks.release(chunk.name()));
    Origin origin = sources.size() == 1 ? Origin.COPIED : Origin.JOINED;
    return OperationResult.newBuilder().setFile(draft.reportCommitted(path, after, origin)).build();
  }

  private static FileVersion find(NamespaceDraft draft, String prefix, JoinSource source) {
    String key = VersionTable.key(CheckedPath.parse(prefix + source.getPath()));
    return Stream.concat(
            Stream.ofNullable(VersionTable.current(draft.tree, key)),
            draft.versions.readable(key).stream().map(OlderVersion::file))
        .filter(file -> file.etag() == source.getEtag())
        .findFirst()
        .orElseThrow(
            () -> new DefiniteFailure(Failure.Code.VERSION_GONE, key + " was replaced or removed"));
  }

  private static FileVersion joined(List<FileVersion> sources, List<Attribute> attributes) {
    FileVersion first = sources.get(0);
    // Equal parts that are smaller than the cluster's chunks become the chunks of the object.
    int chunkSize =
        sources.size() > 1 && first.chunks().size() == 1 && first.policy().chunkSize() == 0
            ? Math.max(first.plainLength(0), StoragePolicy.MIN_CHUNK_SIZE)
            : first.chunkSize();
    List<PlacedChunk> chunks = new ArrayList<>();
    long length = 0;
    for (FileVersion source : sources) {
      require(
          source.length() == 0 || source.policy().equals(first.policy()),
          "the parts have different forms");
      for (int i = 0; i < source.chunks().size(); i++) {
        require(
            length == (long) chunks.size() * chunkSize && source.plainLength(i) <= chunkSize,
            "the parts are not whole chunks");
        require(chunks.size() < ChunkKey.MAX_CHUNKS, "the parts have too many chunks");
        chunks.add(source.chunks().get(i));
        length += source.plainLength(i);
      }
    }
    ByteString sha256 = sources.size() == 1 ? first.sha256() : ByteString.EMPTY;
    return new FileVersion(
        0, 0, 0, length, chunkSize, 0, sha256, List.copyOf(chunks), attributes, first.policy());
  }

  private static void requireFit(NamespaceDraft draft, CheckedPath path, FileVersion content) {
    StoragePolicy policy = draft.tree.policy(path);
    require(
        content.length() == 0 || content.policy().equals(policy.withoutVersions()),
        "the folder has another form");

    require(new SiteRules(draft).allows(path, content, false), "a second site lacks the chunks");
    for (PlacedChunk chunk : draft.chunks.current(content.chunks())) {
      require(chunk.nodes().size() >= chunk.redundancy().needed(), "a chunk is lost");
    }
  }

  private static void require(boolean condition, String otherwise) {
    if (!condition) {
      throw new DefiniteFailure(
          Failure.Code.UNSUPPORTED, "the chunks cannot be shared: " + otherwise);
    }
  }
}
