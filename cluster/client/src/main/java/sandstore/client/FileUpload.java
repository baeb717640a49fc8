package sandstore.client;

import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.proto.ChunkRef;
import sandstore.proto.CommitFile;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.proto.Operation;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.checksum.Crc32c;
import sandstore.wire.chunk.PackedChunkList;

/**
 * One put or append. Nothing is visible until {@code CommitFile} is proposed, so every earlier
 * failure is definite. After that, the outcome is that of the commit.
 *
 * @param beforeCommit gets the SHA-256 of the content before the commit is proposed
 */
record FileUpload(
    ClientResources client,
    MetadataUpdates updates,
    String path,
    CallContext call,
    Progress progress,
    Consumer<ByteString> beforeCommit) {
  private static final int APPEND_TRIES = 5;

  /** The stored version. {@code sha256} is empty if the client saw only a part of the file. */
  record Written(FileInfo info, long index, ByteString sha256) {}

  Written put(InputStream from, long length, @Nullable Long ifEtag) throws InterruptedException {
    CommitFile.Builder commit = CommitFile.newBuilder();
    if (ifEtag != null) {
      commit.setIfEtag(ifEtag);
    }
    if (length == 0) {
      // An empty file needs no plan and no early check: it takes one request and one log entry.
      ChunkedUpload.requireEmpty(from);
      return commit(commit.setSha256(ByteString.copyFrom(Sha256.begin().digest())), List.of());
    }
    checkPreconditions(length, ifEtag);
    var stored = new ChunkedUpload(client, call, path).store(from, length, 0, 0, progress);
    commit.setLength(stored.length()).setChunkSize(stored.chunkSize()).setSha256(stored.sha256());
    return commit(commit, stored.chunks());
  }

  /**
   * Fails before the upload if the put cannot succeed. The read also finds a node that reaches a
   * majority, and that node then plans the upload. A node in a minority would use only its side of
   * the partition. Skipped if the caller named the node.
   */
  private void checkPreconditions(long length, @Nullable Long ifEtag) throws InterruptedException {
    if (call.oneNode()) {
      return;
    }
    FileInfo current = new MetadataReads(client.loop()).beforePut(path, 0, length, call);
    if (ifEtag != null && ifEtag != current.getEtag()) {
      throw new DefiniteFailure(
          Failure.newBuilder()
              .setCode(Failure.Code.ETAG_MISMATCH)
              .setEtag(current.getEtag())
              .setMessage(path + " has etag " + current.getEtag() + ", not " + ifEtag)
              .build());
    }
  }

  /**
   * Rewrites the last chunk with the new bytes, unless it is full. The other chunks stay. A
   * compare-and-set on the etag prevents a lost update between two appends.
   */
  Written append(InputStream from) throws InterruptedException {
    ReplayableStream source = new ReplayableStream(from);
    for (int tries = 1; ; tries++) {
      Manifest manifest = new MetadataReads(client.loop()).manifest(path, call).getManifest();
      try {
        return appendTo(manifest, source);
      } catch (DefiniteFailure e) {
        if (e.code() != Failure.Code.ETAG_MISMATCH || tries == APPEND_TRIES || !source.rewind()) {
          throw e;
        }
      }
    }
  }

  private Written appendTo(Manifest manifest, InputStream source) throws InterruptedException {
    FileInfo info = manifest.getInfo();
    if (info.getFolder()) {
      throw new DefiniteFailure(Failure.Code.IS_A_FOLDER, path + " is a folder");
    }
    List<ChunkRef> chunks = new ArrayList<>(manifest.getChunksList());
    InputStream all = source;
    int last = chunks.size() - 1;
    if (last >= 0 && chunks.get(last).getLength() < info.getChunkSize()) {
      all = new SequenceInputStream(readChunk(chunks.remove(last), last), source);
    }
    long kept = chunks.stream().mapToLong(ChunkRef::getLength).sum();
    ChunkedUpload upload = new ChunkedUpload(client, call, path);
    var stored = upload.store(all, -1, chunks.size(), info.getChunkSize(), progress);
    chunks.addAll(stored.chunks());
    CommitFile.Builder commit =
        CommitFile.newBuilder()
            .setLength(kept + stored.length())
            .setChunkSize(stored.chunkSize())
            .setSha256(kept == 0 ? stored.sha256() : ByteString.EMPTY)
            .setIfEtag(info.getEtag());
    return commit(commit, chunks);
  }

  private InputStream readChunk(ChunkRef chunk, int index) throws InterruptedException {
    TransferMeter silent = new TransferMeter(Progress.NONE, chunk.getLength(), "from");
    ReplicaReader reader = new ReplicaReader(client, Optional.empty(), call, silent);
    Manifest alone = Manifest.newBuilder().addChunks(chunk).build();
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(Math.toIntExact(chunk.getLength()));
    for (Piece piece : Piece.of(alone)) {
      byte[] buffer = new byte[piece.length()];
      reader.fetch(piece, buffer);
      bytes.write(buffer, 0, buffer.length);
    }
    byte[] whole = bytes.toByteArray();
    if (Crc32c.of(whole) != chunk.getCrc32C() && client.verifyChecksums().get()) {
      throw new DefiniteFailure(
          Failure.Code.CHUNK_CORRUPT, "chunk " + (index + 1) + " is not what the manifest lists");
    }
    return new ByteArrayInputStream(whole);
  }

  /** Adds the chunks to the commit; packed, if they are many. */
  static CommitFile.Builder withChunks(CommitFile.Builder commit, List<ChunkRef> chunks) {
    return chunks.size() > PackedChunkList.MAX_UNPACKED
        ? commit.setPacked(PackedChunkList.pack(chunks))
        : commit.addAllChunks(chunks);
  }

  private Written commit(CommitFile.Builder commit, List<ChunkRef> chunks)
      throws InterruptedException {
    beforeCommit.accept(commit.getSha256());
    Operation operation =
        Operation.newBuilder().setCommitFile(withChunks(commit, chunks).setPath(path)).build();
    var applied = updates.propose(operation, call);
    return new Written(applied.getResult().getFile(), applied.getIndex(), commit.getSha256());
  }
}
