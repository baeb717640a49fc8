// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.chunk;

import sandstore.proto.Failure;
import sandstore.proto.Policy;
import sandstore.wire.DefiniteFailure;

/**
 * How the files of a folder are stored: the validated form of {@link Policy}.
 *
 * @param versions how many older versions of each file are kept, 0 to {@value #MAX_VERSIONS}
 * @param chunkSize 64 KiB to 64 MiB, in bytes; 0 for the cluster's
 * @param async whether a write is answered before a second site has its chunks
 * @param dedup whether equal files share their chunks
 */
public record StoragePolicy(
    Redundancy redundancy,
    boolean compress,
    int versions,
    int chunkSize,
    boolean async,
    boolean dedup) {
  /** The format that a home needs for new policies, shared chunks and older versions. */
  public static final int FORMAT = 4;

  /** The format that a home needs for sites and for deduplication. */
  public static final int SITES_AND_DEDUP_FORMAT = 5;

  /**
   * The format from which safe versions have numbers of their own, and no restore returns other
   * content.
   */
  public static final int EXACT_VERSIONS_FORMAT = 7;

  /** A folder with this number retains all versions: at the limit, it refuses a further one. */
  public static final int MAX_VERSIONS = 1000;

  public static final int MIN_CHUNK_SIZE = 64 << 10;
  public static final int MAX_CHUNK_SIZE = 64 << 20;
  public static final StoragePolicy DEFAULT = new StoragePolicy(Redundancy.DEFAULT, false, 0, 0);

  /** Throws a {@link DefiniteFailure} with BAD_REQUEST if a number is out of range. */
  public StoragePolicy {
    if (versions < 0 || versions > MAX_VERSIONS) {
      throw new DefiniteFailure(
          Failure.Code.BAD_REQUEST,
          "a folder keeps at most " + MAX_VERSIONS + " older versions of a file");
    }
    if (chunkSize != 0 && (chunkSize < MIN_CHUNK_SIZE || chunkSize > MAX_CHUNK_SIZE)) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "a chunk size is 64 KiB to 64 MiB");
    }
    if (async && redundancy.isCoded()) {
      throw new DefiniteFailure(
          Failure.Code.BAD_REQUEST,
          "--async does not go with a code: one site has too few fragments to give the chunk");
    }
  }

  /** A synchronous policy without deduplication. */
  public StoragePolicy(Redundancy redundancy, boolean compress, int versions, int chunkSize) {
    this(redundancy, compress, versions, chunkSize, false, false);
  }

  public static StoragePolicy of(Policy policy) {
    return policy.getSerializedSize() == 0 ? DEFAULT : DEFAULT.with(policy);
  }

  /** Applies the fields that are present. */
  public StoragePolicy with(Policy changes) {
    return new StoragePolicy(
        changes.hasData() ? Redundancy.of(changes.getData(), changes.getParity()) : redundancy,
        changes.hasCompress() ? changes.getCompress() : compress,
        changes.hasVersions() ? changes.getVersions() : versions,
        changes.hasChunkSize() ? changes.getChunkSize() : chunkSize,
        changes.hasAsync() ? changes.getAsync() : async,
        changes.hasDedup() ? changes.getDedup() : dedup);
  }

  public boolean isDefault() {
    return redundancy.isDefault()
        && !compress
        && versions == 0
        && chunkSize == 0
        && !async
        && !dedup;
  }

  /** The part that decides how the chunks of a file are stored. It also lacks async and dedup. */
  public StoragePolicy withoutVersions() {
    return new StoragePolicy(redundancy, compress, 0, chunkSize);
  }

  /**
   * Sets every field, so that the result replaces any other policy. But async and dedup are set
   * only if they are on, because the hashes of older states have these bytes.
   */
  public Policy toProto() {
    Policy.Builder policy = Policy.newBuilder();
    if (async) {
      policy.setAsync(true);
    }
    if (dedup) {
      policy.setDedup(true);
    }
    return policy
        .setData(redundancy.data())
        .setParity(redundancy.parity())
        .setCompress(compress)
        .setVersions(versions)
        .setChunkSize(chunkSize)
        .build();
  }
}
