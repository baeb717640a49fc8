package sandstore.lab.command.shared;

import java.util.List;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.proto.ChunkRef;
import sandstore.proto.FileInfo;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.StoragePolicy;

/**
 * A storage policy.
 *
 * @param code the erasure code, such as {@code 3+2}, or empty
 * @param copies 0 with a code
 * @param versions how many older versions are kept
 */
public record PolicyFields(
    String code,
    int copies,
    boolean compress,
    boolean async,
    boolean dedup,
    int versions,
    int chunkSize) {
  /** Fills in the defaults of the cluster. */
  public static PolicyFields of(StoragePolicy policy, ClusterSpec spec) {
    Redundancy redundancy = policy.redundancy();
    return new PolicyFields(
        redundancy.isCoded() ? redundancy.describe(0) : "",
        redundancy.isCoded() ? 0 : redundancy.nodes(spec.replicas()),
        policy.compress(),
        policy.async(),
        policy.dedup(),
        policy.versions(),
        policy.chunkSize() == 0 ? spec.chunkSize() : policy.chunkSize());
  }

  /**
   * How chunks are stored.
   *
   * @param storedBytes the bytes of the chunks on all disks
   */
  public record Storage(PolicyFields policy, long storedBytes) {
    /** For these chunks of a file that has a policy. */
    public static Storage of(FileInfo file, List<ChunkRef> chunks, ClusterSpec spec) {
      return new Storage(
          PolicyFields.of(StoragePolicy.of(file.getPolicy()), spec),
          StorageText.storedBytes(chunks));
    }
  }
}
