// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.shared;

import java.util.List;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.reply.ByteSizes;
import sandstore.proto.ChunkRef;
import sandstore.proto.UsageResponse;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.text.English;

/** Describes how files are stored, and what that costs. */
public final class StorageText {
  private StorageText() {}

  /** {@code erasure code 3+2, compressed, chunks of 1.0 MiB}. */
  public static String describe(StoragePolicy policy, ClusterSpec spec) {
    return (policy.redundancy().isCoded() ? "erasure code " : "")
        + policy.redundancy().describe(spec.replicas())
        + (policy.compress() ? ", compressed" : "")
        + (policy.chunkSize() == 0 ? "" : ", chunks of " + ByteSizes.of(policy.chunkSize()))
        + (policy.async() ? ", asynchronous" : "")
        + (policy.dedup() ? ", deduplicated" : "")
        + (policy.versions() == 0
            ? ""
            : ", keeps " + English.count(policy.versions(), "older version"));
  }

  /** Like {@link #describe}, but says where the chunks were too small to code or did not shrink. */
  public static String asStored(StoragePolicy policy, List<ChunkRef> chunks, ClusterSpec spec) {
    Redundancy wanted = policy.redundancy();
    boolean tooSmall = wanted.isCoded() && chunks.stream().allMatch(chunk -> chunk.getData() <= 1);
    long compressed = chunks.stream().filter(chunk -> chunk.getPlain() != 0).count();
    String compression =
        compressed == chunks.size()
            ? ", compressed"
            : compressed > 0 ? ", partly compressed" : policy.compress() ? ", incompressible" : "";
    return (tooSmall
            ? wanted.forLength(1).describe(0) + " (too small for " + wanted.describe(0) + ")"
            : wanted.describe(spec.replicas()))
        + compression;
  }

  /** {@code 50.0 MiB stored in 17.0 MiB on all disks (3 copies would take 150 MiB)}. */
  public static String cost(long fileBytes, long storedBytes, ClusterSpec spec) {
    return "%s stored in %s on all disks (%s would take %s)"
        .formatted(
            ByteSizes.of(fileBytes),
            ByteSizes.of(storedBytes),
            Redundancy.DEFAULT.describe(spec.replicas()),
            ByteSizes.of(fileBytes * spec.replicas()));
  }

  /** The same for a folder, with its older versions. */
  public static String cost(UsageResponse usage, ClusterSpec spec) {
    String older = English.count(usage.getOlderVersions(), "older version");
    return cost(usage.getFileBytes() + usage.getOlderBytes(), usage.getStoredBytes(), spec)
        + (usage.getOlderVersions() == 0
            ? ""
            : "; " + ByteSizes.of(usage.getOlderBytes()) + " of it for " + older);
  }

  /** The same for some chunks, as far as they are listed. */
  public static String cost(List<ChunkRef> chunks, ClusterSpec spec) {
    return cost(chunks.stream().mapToLong(ChunkRefs::plainLength).sum(), storedBytes(chunks), spec);
  }

  /** The bytes of all listed copies and fragments. */
  public static long storedBytes(List<ChunkRef> chunks) {
    return chunks.stream()
        .mapToLong(c -> (long) ChunkRefs.bytesOnNode(c) * ChunkRefs.nodes(c).size())
        .sum();
  }
}
