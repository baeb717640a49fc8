// SPDX-License-Identifier: Apache-2.0
package sandstore.node.service;

import com.google.common.reflect.Reflection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import sandstore.node.metadata.Namespace;
import sandstore.node.repair.RepairPeers;
import sandstore.proto.ChunkId;
import sandstore.proto.CommitFile;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.member.NodeAbilities;

/** Runs the verification of a commit against nodes that all confirm their replicas. */
public final class Acknowledgements {
  private Acknowledgements() {}

  /** The replicas that enter the log for a new chunk that is stored on all these nodes. */
  public static List<String> listed(Map<NodeId, NodeAbilities> nodes) {
    CommitFile.Builder commit = CommitFile.newBuilder().setPath("/f").setLength(1);
    var id = ChunkId.newBuilder().setUpload("00000000000000a1").build();
    commit.addChunksBuilder().setId(id).setLength(1).addAllReplicas(NodeId.names(nodes.keySet()));
    RepairPeers peers =
        Reflection.newProxy(
            RepairPeers.class,
            (proxy, method, arguments) ->
                method.getName().equals("sites")
                    ? SiteMap.NONE
                    : CompletableFuture.completedFuture(Map.of(id, 0)));
    return new ChunkVerification(peers, () -> 2, () -> nodes)
        .verify(commit.build(), Namespace.EMPTY)
        .join()
        .getChunks(0)
        .getReplicasList();
  }
}
