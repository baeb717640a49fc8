package sandstore.node.metadata;

import static sandstore.node.metadata.Results.badRequest;

import com.google.protobuf.ByteString;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Inode.FileVersion;
import sandstore.node.metadata.Inode.Folder;
import sandstore.proto.Attribute;
import sandstore.proto.ChunkRef;
import sandstore.proto.CommitFile;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.MemberEntry;
import sandstore.proto.OperationResult;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.PackedChunkList;

/**
 * Makes a new version of a file visible, atomically. Chunks that only the previous version had
 * become garbage. Shared chunks stay: an append keeps all but the last.
 */
final class ApplyCommitFile {
  static final int MIN_CHUNK_SIZE = 64 << 10;
  static final int MAX_CHUNK_SIZE = 64 << 20;
  private static final int MAX_ATTRIBUTE_BYTES = 32 << 10;

  private ApplyCommitFile() {}

  static OperationResult apply(NamespaceDraft draft, CommitFile request) {
    CheckedPath path = target(draft, request.getPath(), request.getBucketDepth());
    FileVersion before = current(draft, path);
    checkEtag(request, before, path);
    FileVersion after =
        new FileVersion(
            before == null ? draft.newInode() : before.id(),
            before == null ? 1 : before.version() + 1,
            draft.index,
            request.getLength(),
            request.getChunkSize(),
            before != null && request.getKeepModified() ? before.modifiedMillis() : draft.nowMillis,
            sha256(request),
            withoutLostReplicas(draft, request, chunks(request)),
            attributes(request));
    draft.replaceChunks(before, after);
    draft.put(path, after);
    draft.checkQuotas(path);
    FileInfo info = after.info(path.toString());
    draft.effects.add(new Namespace.Effect.Committed(info, draft.index, uploads(request)));
    return OperationResult.newBuilder().setFile(info).build();
  }

  /**
   * Runs the checks of a commit that need no chunks. The caller must discard the draft.
   *
   * @return the version that the commit would replace; null if there is none
   */
  static @Nullable FileVersion dryRun(NamespaceDraft draft, CheckedPath path, long length) {
    FileVersion before = current(draft, path);
    long id = before == null ? draft.newInode() : before.id();
    long now = draft.nowMillis;
    var file =
        new FileVersion(id, 1, draft.index, length, 0, now, ByteString.EMPTY, List.of(), List.of());
    draft.put(path, file);
    draft.checkQuotas(path);
    return before;
  }

  /** The path of the file. For an object, this makes the missing folders. */
  static CheckedPath target(NamespaceDraft draft, String path, int bucketDepth) {
    return bucketDepth == 0
        ? CheckedPath.parse(path)
        : ObjectLocation.of(draft.tree, path, bucketDepth).makeParents(draft);
  }

  private static List<Attribute> attributes(CommitFile request) {
    long bytes = 0;
    for (Attribute attribute : request.getAttributesList()) {
      bytes += 2 + attribute.getSerializedSize();
    }
    if (bytes > MAX_ATTRIBUTE_BYTES) {
      throw badRequest("the attributes of a file have at most " + MAX_ATTRIBUTE_BYTES + " bytes");
    }
    return request.getAttributesList();
  }

  private static List<String> uploads(CommitFile request) {
    return request.getChunksList().stream().map(c -> c.getId().getUpload()).distinct().toList();
  }

  private static @Nullable FileVersion current(NamespaceDraft draft, CheckedPath path) {
    if (path.isRoot() || draft.tree.find(path) instanceof Folder) {
      throw new DefiniteFailure(Failure.Code.IS_A_FOLDER, "is a folder: " + path);
    }
    draft.tree.requireFolder(path.parent());
    return draft.tree.find(path) instanceof FileVersion file ? file : null;
  }

  /** Etag 0 means "no file", in the request and in the failure. */
  private static void checkEtag(
      CommitFile request, @Nullable FileVersion before, CheckedPath path) {
    long etag = before == null ? 0 : before.etag();
    if (request.hasIfEtag() && request.getIfEtag() != etag) {
      String message =
          before == null
              ? "there is no " + path + " any more"
              : path + " has etag " + etag + ", not " + request.getIfEtag();
      var failure = Failure.newBuilder().setCode(Failure.Code.ETAG_MISMATCH).setEtag(etag);
      throw new DefiniteFailure(failure.setMessage(message).build());
    }
  }

  private static ByteString sha256(CommitFile request) {
    int size = request.getSha256().size();
    if (size != 0 && size != 32) {
      throw badRequest("a SHA-256 has 32 bytes, not " + size);
    }
    return request.getSha256();
  }

  /** Checks that all chunks but the last are full, and that their lengths add up. */
  private static List<PlacedChunk> chunks(CommitFile request) {
    int chunkSize = request.getChunkSize();
    List<ChunkRef> refs =
        PackedChunkList.plainOrPacked(
            request.getChunksList(), request.getPacked(), chunkSize, request.getLength());
    int count = refs.size();
    if (count > ChunkKey.MAX_CHUNKS) {
      throw badRequest("a file has at most " + ChunkKey.MAX_CHUNKS + " chunks, not " + count);
    }
    if ((chunkSize < MIN_CHUNK_SIZE || chunkSize > MAX_CHUNK_SIZE)
        && (count > 0 || chunkSize != 0)) {
      throw badRequest(
          "a chunk size is 64 KiB to 64 MiB, not " + Integer.toUnsignedString(chunkSize));
    }
    List<PlacedChunk> chunks = new ArrayList<>(count);
    long length = 0;
    for (ChunkRef ref : refs) {
      PlacedChunk chunk = PlacedChunk.of(ref);
      int position = chunks.size();
      if (chunk.name().index() != position) {
        throw badRequest(
            "the chunk at position " + position + " has index " + chunk.name().index());
      }
      boolean last = position == count - 1;
      if (last ? chunk.length() > chunkSize : chunk.length() != chunkSize) {
        throw badRequest("chunk " + position + " has " + chunk.length() + " bytes of " + chunkSize);
      }
      length += chunk.length();
      chunks.add(chunk);
    }
    if (length != request.getLength()) {
      throw badRequest("the chunks have " + length + " bytes, the file " + request.getLength());
    }
    return List.copyOf(chunks);
  }

  /**
   * Drops the replicas on nodes that were removed, or began a new generation, after the leader
   * verified the chunks. It skips chunks that a file already has: the chunk table knows their
   * replicas.
   */
  private static List<PlacedChunk> withoutLostReplicas(
      NamespaceDraft draft, CommitFile request, List<PlacedChunk> chunks) {
    Set<NodeId> gone = new HashSet<>();
    for (MemberEntry member : draft.members.all()) {
      boolean since =
          request.getVerifiedIndex() > 0 && member.getSinceIndex() > request.getVerifiedIndex();
      if (since || member.getState() == MemberEntry.State.REMOVED) {
        gone.add(PlacedChunk.node(member.getNode()));
      }
    }
    if (gone.isEmpty()) {
      return chunks;
    }
    return chunks.stream()
        .map(chunk -> draft.chunks.isReferenced(chunk.name()) ? chunk : without(gone, chunk))
        .toList();
  }

  private static PlacedChunk without(Set<NodeId> gone, PlacedChunk chunk) {
    List<NodeId> left = chunk.replicas().stream().filter(n -> !gone.contains(n)).toList();
    if (left.isEmpty()) {
      throw new DefiniteFailure(
          Failure.Code.INSUFFICIENT_REPLICAS,
          "the copies of chunk " + chunk.name() + " are gone with their nodes; nothing is visible");
    }
    return left.size() == chunk.replicas().size() ? chunk : chunk.on(left);
  }
}
