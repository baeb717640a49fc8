package sandstore.client;

import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.proto.Attribute;
import sandstore.proto.CommitFile;
import sandstore.proto.FileInfo;
import sandstore.proto.Manifest;
import sandstore.proto.Operation;
import sandstore.proto.Policy;
import sandstore.proto.ProposeResponse;
import sandstore.proto.Remove;
import sandstore.proto.RemoveVersions;
import sandstore.proto.SetPolicy;
import sandstore.wire.chunk.StoragePolicy;

/**
 * A change that takes effect at most once, however often {@link ObjectClient#send} sends it. Not
 * thread-safe.
 */
public final class ObjectChange {
  private Operation operation;
  private @Nullable ProposeResponse applied;

  private ObjectChange(Operation.Builder operation) {
    this.operation = operation.build();
  }

  /**
   * Makes an upload visible, and makes its missing folders.
   *
   * @param upload from {@link ObjectClient#upload}
   * @param attributes at most 32 KiB
   * @param ifEtag the etag that the object must have; 0 if it must not exist; null for no condition
   */
  public static ObjectChange put(
      CommitFile upload, Map<String, String> attributes, @Nullable Long ifEtag) {
    CommitFile.Builder commit = upload.toBuilder();
    attributes.forEach(
        (name, value) ->
            commit.addAttributes(Attribute.newBuilder().setName(name).setValue(value)));
    if (ifEtag != null) {
      commit.setIfEtag(ifEtag);
    }
    return new ObjectChange(Operation.newBuilder().setCommitFile(commit));
  }

  /**
   * Replaces the attributes if the object still has this version. No chunk moves.
   *
   * @param touch whether the time of the last change becomes now
   */
  public static ObjectChange setAttributes(
      ObjectName name, Manifest version, Map<String, String> attributes, boolean touch) {
    FileInfo info = version.getInfo();
    var same =
        new ChunkedUpload.Stored(
            version.getChunksList(),
            info.getLength(),
            info.getChunkSize(),
            info.getSha256(),
            StoragePolicy.of(info.getPolicy()));
    return put(commitOf(name, same).setKeepModified(!touch).build(), attributes, info.getEtag());
  }

  static CommitFile.Builder commitOf(ObjectName name, ChunkedUpload.Stored stored) {
    return stored.toCommit().setPath(name.path()).setBucketDepth(name.bucketDepth());
  }

  /**
   * Removes an object and the folders that it leaves empty.
   *
   * @param ifEtag the etag that the object must have; null for no condition
   */
  public static ObjectChange remove(ObjectName name, @Nullable Long ifEtag) {
    var remove = Remove.newBuilder().setPath(name.path()).setBucketDepth(name.bucketDepth());
    return new ObjectChange(
        Operation.newBuilder().setRemove(ifEtag == null ? remove : remove.setIfEtag(ifEtag)));
  }

  /**
   * Deletes one version for good, or undoes one removal. It needs format 4 of the home.
   *
   * @param id the etag of the version, or the index of the removal
   */
  public static ObjectChange removeVersion(ObjectName name, long id) {
    var remove =
        RemoveVersions.newBuilder().setPath(name.path()).setBucketDepth(name.bucketDepth());
    return new ObjectChange(Operation.newBuilder().setRemoveVersions(remove.setId(id)));
  }

  /** Sets how many older versions a bucket keeps of each object. It needs format 4 of the home. */
  public static ObjectChange keepVersions(String bucket, int count) {
    var set =
        SetPolicy.newBuilder().setPath(bucket).setChanges(Policy.newBuilder().setVersions(count));
    return new ObjectChange(Operation.newBuilder().setSetPolicy(set));
  }

  /** Removes the file at a path if it has this etag. Its folder stays. */
  public static ObjectChange removeFile(String path, long ifEtag) {
    return new ObjectChange(
        Operation.newBuilder().setRemove(Remove.newBuilder().setPath(path).setIfEtag(ifEtag)));
  }

  /** Removes a folder with all that is in it. */
  public static ObjectChange removeTree(String folder) {
    return new ObjectChange(
        Operation.newBuilder().setRemove(Remove.newBuilder().setPath(folder).setRecursive(true)));
  }

  /** Removes a folder. It fails with NOT_EMPTY if there is a file anywhere below it. */
  public static ObjectChange removeBucket(String bucket) {
    var remove =
        Remove.newBuilder()
            .setPath(bucket)
            .setBucketDepth(new ObjectName(bucket, "").bucketDepth());
    return new ObjectChange(Operation.newBuilder().setRemove(remove));
  }

  ProposeResponse send(MetadataUpdates updates, CallContext call) throws InterruptedException {
    if (applied == null) {
      applied =
          operation.getSession() == 0
              ? updates.propose(operation, call, (stamped, why) -> operation = stamped)
              : updates.settle(operation, call);
    }
    return applied;
  }
}
