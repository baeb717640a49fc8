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
 */
public record StoragePolicy(Redundancy redundancy, boolean compress, int versions, int chunkSize) {
  /** The format that a home needs for new policies, shared chunks and older versions. */
  public static final int FORMAT = 4;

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
        changes.hasChunkSize() ? changes.getChunkSize() : chunkSize);
  }

  public boolean isDefault() {
    return redundancy.isDefault() && !compress && versions == 0 && chunkSize == 0;
  }

  /** The part that decides how the chunks of a file are stored. */
  public StoragePolicy withoutVersions() {
    return new StoragePolicy(redundancy, compress, 0, chunkSize);
  }

  /** Sets every field, so that the result replaces any other policy. */
  public Policy toProto() {
    return Policy.newBuilder()
        .setData(redundancy.data())
        .setParity(redundancy.parity())
        .setCompress(compress)
        .setVersions(versions)
        .setChunkSize(chunkSize)
        .build();
  }
}
