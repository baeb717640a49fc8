package sandstore.node.metadata;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.pcollections.TreePSet;
import sandstore.proto.Attribute;
import sandstore.proto.BucketSettings;
import sandstore.proto.FileInfo;
import sandstore.proto.SnapshotFolder;
import sandstore.proto.StoredFile;
import sandstore.wire.chunk.StoragePolicy;

/** A file or a folder. A rename does not change it. */
sealed interface Inode {
  /** An id that is never reused. The root has id 1. */
  long id();

  /** As {@code stat} shows it at this path. */
  FileInfo info(String path);

  /** The number of files in this subtree. */
  long files();

  /** The total length of these files. */
  long bytes();

  /**
   * A folder.
   *
   * @param madeMillis the time in the operation that made it
   * @param files the files in its subtree; derived, like {@code bytes}, and not hashed
   * @param limits its quota
   * @param policy its own; null if that of its parent applies
   * @param bucket counts only for a top-level folder
   * @param towardsPolicies the names of the subfolders with a policy at or below them; derived
   */
  record Folder(
      long id,
      long madeMillis,
      FolderEntries entries,
      long files,
      long bytes,
      FolderLimits limits,
      @Nullable StoragePolicy policy,
      BucketSettings bucket,
      TreePSet<String> towardsPolicies)
      implements Inode {
    static Folder empty(long id, long madeMillis) {
      return new Folder(
          id,
          madeMillis,
          FolderEntries.EMPTY,
          0,
          0,
          FolderLimits.NONE,
          null,
          BucketSettings.getDefaultInstance(),
          TreePSet.empty());
    }

    /** An empty folder with the settings of a snapshot's record. */
    static Folder of(SnapshotFolder record) {
      return empty(record.getId(), record.getMadeMillis())
          .limited(FolderLimits.of(record.getQuota()))
          .withPolicy(record.hasPolicy() ? StoragePolicy.of(record.getPolicy()) : null)
          .withBucket(record.getBucket());
    }

    /** Reverses {@link #of}. */
    SnapshotFolder.Builder toProto() {
      SnapshotFolder.Builder record =
          SnapshotFolder.newBuilder().setId(id).setMadeMillis(madeMillis);
      if (!limits.isNone()) {
        record.setQuota(limits.toProto());
      }
      if (hasBucket()) {
        record.setBucket(bucket);
      }
      return policy == null ? record : record.setPolicy(policy.toProto());
    }

    /** The same folder without its entries. */
    Folder emptied() {
      return new Folder(
          id, madeMillis, FolderEntries.EMPTY, 0, 0, limits, policy, bucket, TreePSet.empty());
    }

    Folder withPolicy(@Nullable StoragePolicy other) {
      return new Folder(
          id, madeMillis, entries, files, bytes, limits, other, bucket, towardsPolicies);
    }

    Folder withBucket(BucketSettings other) {
      return new Folder(
          id, madeMillis, entries, files, bytes, limits, policy, other, towardsPolicies);
    }

    boolean hasBucket() {
      return bucket.getSerializedSize() > 0;
    }

    Folder with(String name, Inode child) {
      return replacing(name, entries.get(name), child);
    }

    /** Like {@link #with}, for a caller that knows the old entry; null if there is none. */
    Folder replacing(String name, @Nullable Inode old, Inode child) {
      return changed(name, entries.with(name, child), old, child);
    }

    Folder without(String name) {
      return changed(name, entries.without(name), entries.get(name), null);
    }

    private Folder changed(
        String name, FolderEntries now, @Nullable Inode removed, @Nullable Inode added) {
      return new Folder(
          id,
          madeMillis,
          now,
          files - (removed == null ? 0 : removed.files()) + (added == null ? 0 : added.files()),
          bytes - (removed == null ? 0 : removed.bytes()) + (added == null ? 0 : added.bytes()),
          limits,
          policy,
          bucket,
          added instanceof Folder child
                  && (child.policy != null || !child.towardsPolicies.isEmpty())
              ? towardsPolicies.plus(name)
              : towardsPolicies.minus(name));
    }

    Folder limited(FolderLimits other) {
      return new Folder(
          id, madeMillis, entries, files, bytes, other, policy, bucket, towardsPolicies);
    }

    @Override
    public FileInfo info(String path) {
      FileInfo.Builder info =
          FileInfo.newBuilder()
              .setPath(path)
              .setFolder(true)
              .setModifiedMillis(madeMillis)
              .setEntries(entries.size())
              .setFilesBelow(files)
              .setBytesBelow(bytes);
      if (!limits.isNone()) {
        info.setQuota(limits.toProto());
      }
      if (policy != null) {
        info.setPolicy(policy.toProto());
      }
      if (hasBucket()) {
        info.setBucket(bucket);
      }
      return info.build();
    }
  }

  /**
   * A version of a file; an overwrite makes another with the same id. A folder keeps it {@linkplain
   * #packed packed}.
   *
   * @param version from 1
   * @param etag the index of the entry that committed it
   * @param length bytes
   * @param chunkSize bytes of every chunk but the last
   * @param sha256 32 bytes or none
   * @param chunks the one at position i has index i, unless the file was joined from parts
   * @param policy by which its chunks were stored
   */
  record FileVersion(
      long id,
      long version,
      long etag,
      long length,
      int chunkSize,
      long modifiedMillis,
      ByteString sha256,
      List<PlacedChunk> chunks,
      List<Attribute> attributes,
      StoragePolicy policy)
      implements Inode {
    /** The same version, its chunks on other nodes. */
    FileVersion on(List<PlacedChunk> placed) {
      return new FileVersion(
          id, version, etag, length, chunkSize, modifiedMillis, sha256, placed, attributes, policy);
    }

    /** Describes it without a path, and with only the attributes of these names. */
    FileInfo listed(List<String> names) {
      FileInfo.Builder info = info("").toBuilder().clearAttributes();
      attributes.stream().filter(a -> names.contains(a.getName())).forEach(info::addAttributes);
      return info.build();
    }

    /** The same content as another version of a file. */
    FileVersion as(long newId, long newVersion, long newEtag, long millis) {
      return new FileVersion(
          newId,
          newVersion,
          newEtag,
          length,
          chunkSize,
          millis,
          sha256,
          chunks,
          attributes,
          policy);
    }

    /** The bytes of the file that a chunk holds. The chunk has fewer if it is compressed. */
    int plainLength(int index) {
      return (int) Math.min(chunkSize, length - (long) index * chunkSize);
    }

    /** Whether the chunk at this position has this name. The position may be past the end. */
    boolean has(int position, ChunkName name) {
      return position < chunks.size() && chunks.get(position).name().equals(name);
    }

    /** A {@link StoredFile}: some hundred bytes for a file of one chunk. */
    byte[] packed() {
      StoredFile.Builder stored = StoredFile.newBuilder();
      if (!policy.isDefault()) {
        stored.setPolicy(policy.toProto());
      }
      return stored
          .setId(id)
          .setVersion(version)
          .setEtag(etag)
          .setLength(length)
          .setChunkSize(chunkSize)
          .setModifiedMillis(modifiedMillis)
          .setSha256(sha256)
          .setChunks(PlacedChunks.pack(chunks, length))
          .addAllAttributes(attributes)
          .build()
          .toByteArray();
    }

    /** Reverses {@link #packed}. */
    static FileVersion unpacked(byte[] packed) {
      try {
        return of(StoredFile.parseFrom(packed));
      } catch (InvalidProtocolBufferException e) {
        throw new IllegalStateException("a file in memory is damaged", e);
      }
    }

    /**
     * @throws sandstore.wire.DefiniteFailure when its parts do not fit each other
     */
    static FileVersion of(StoredFile stored) {
      return new FileVersion(
          stored.getId(),
          stored.getVersion(),
          stored.getEtag(),
          stored.getLength(),
          stored.getChunkSize(),
          stored.getModifiedMillis(),
          stored.getSha256(),
          new PlacedChunks(stored.getChunks(), stored.getChunkSize(), stored.getLength()),
          stored.getAttributesList(),
          StoragePolicy.of(stored.getPolicy()));
    }

    @Override
    public long files() {
      return 1;
    }

    @Override
    public long bytes() {
      return length;
    }

    @Override
    public FileInfo info(String path) {
      FileInfo.Builder info = FileInfo.newBuilder();
      if (!policy.isDefault()) {
        info.setPolicy(policy.toProto());
      }
      return info.setPath(path)
          .setLength(length)
          .setEtag(etag)
          .setVersion(version)
          .setModifiedMillis(modifiedMillis)
          .setChunkCount(chunks.size())
          .addAllAttributes(attributes)
          .setSha256(sha256)
          .setChunkSize(chunkSize)
          .build();
    }
  }
}
