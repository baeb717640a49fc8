// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import sandstore.proto.ChunkRef;
import sandstore.proto.Failure;
import sandstore.proto.Shortage;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.SiteGroups;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.Redundancy;

/** Collects the chunks of a commit that have too few verified replicas, and refuses the commit. */
final class ShortChunks {
  /** The refusal travels in a header, so its lists must be short. */
  private static final int MAX_LISTED = 32;

  private final int minReplicas;
  private final SiteGroups sites;
  private final Set<String> uploads = new TreeSet<>();
  private final Set<String> nodes = new TreeSet<>();
  private boolean readable = true;
  private String reason = "";

  /**
   * @param sites those whose loss the chunks must survive
   */
  ShortChunks(int minReplicas, SiteGroups sites) {
    this.sites = sites;
    this.minReplicas = minReplicas;
  }

  /**
   * @param listed the chunk as the client has sent it
   * @param verified the same chunk, with only its verified replicas
   */
  void add(ChunkRef listed, ChunkRef verified, int needed) {
    Redundancy redundancy = Redundancy.of(listed);
    List<String> holders = ChunkRefs.nodes(verified);
    if (reason.isEmpty()) {
      reason =
          "chunk %s has %s verified %s, and needs %s; the file was not written"
              .formatted(
                  listed.getId().getIndex(),
                  holders.size(),
                  redundancy.isCoded() ? "fragments" : "copies",
                  needed);
    }
    record(listed, holders);
  }

  /** Adds a chunk whose verified replicas are enough in number, but in too few sites. */
  void addLagging(ChunkRef listed, ChunkRef verified) {
    if (reason.isEmpty()) {
      reason =
          "chunk %s has lost a node, and would not survive the loss of a site; the file was not written"
              .formatted(listed.getId().getIndex());
    }
    record(listed, ChunkRefs.nodes(verified));
  }

  private void record(ChunkRef listed, List<String> holders) {
    readable &= holders.size() >= Redundancy.of(listed).needed();
    uploads.add(listed.getId().getUpload());
    ChunkRefs.nodes(listed).stream().filter(node -> !holders.contains(node)).forEach(nodes::add);
  }

  /** Throws {@code INSUFFICIENT_REPLICAS} if a chunk was added. */
  void refuse() {
    if (reason.isEmpty()) {
      return;
    }
    var failure =
        Failure.newBuilder().setCode(Failure.Code.INSUFFICIENT_REPLICAS).setMessage(reason);
    if (readable && uploads.size() + nodes.size() <= MAX_LISTED) {
      failure.setShortage(
          Shortage.newBuilder()
              .addAllUploads(uploads)
              .addAllNodes(nodes)
              .setMinReplicas(minReplicas)
              .addAllSites(sites.sites()));
    }
    throw new DefiniteFailure(failure.build());
  }
}
