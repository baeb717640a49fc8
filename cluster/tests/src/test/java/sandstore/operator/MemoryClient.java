// SPDX-License-Identifier: Apache-2.0
package sandstore.operator;

import java.util.HexFormat;
import java.util.List;
import sandstore.lab.chaos.operator.OperatorPlan;
import sandstore.lab.cluster.MemoryHome;
import sandstore.lab.syntax.UsageException;
import sandstore.node.metadata.Namespace;
import sandstore.node.service.MemoryEndpoints;
import sandstore.operator.MemoryNodes.Condition;
import sandstore.operator.MemoryNodes.Host;
import sandstore.proto.ChunkRef;
import sandstore.proto.CommitFile;
import sandstore.proto.CopyFile;
import sandstore.proto.MakeFolder;
import sandstore.proto.Operation;
import sandstore.proto.PlanUploadRequest;
import sandstore.proto.PlanUploadResponse;
import sandstore.proto.Policy;
import sandstore.proto.Remove;
import sandstore.proto.Rename;
import sandstore.proto.SetPolicy;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.ReplicaList;
import sandstore.wire.chunk.SafetyRule;
import sandstore.wire.chunk.StoragePolicy;

/** The file operations of the operator model, as the lab and its client send them. */
final class MemoryClient {
  private final MemoryEndpoints leader;
  private final MemoryNodes nodes;
  private final MemoryHome home;
  private long uploads;

  MemoryClient(MemoryEndpoints leader, MemoryNodes nodes, MemoryHome home) {
    this.leader = leader;
    this.nodes = nodes;
    this.home = home;
  }

  private Namespace namespace() {
    return leader.planner().access().journal().readLocal().namespace();
  }

  void makeFolder(String path, Policy policy) {
    leader.propose(Operation.newBuilder().setMakeFolder(MakeFolder.newBuilder().setPath(path)));
    leader.propose(
        Operation.newBuilder()
            .setSetPolicy(SetPolicy.newBuilder().setPath(path).setChanges(policy)));
  }

  void put(String path, int length) {
    String upload = HexFormat.of().toHexDigits(++uploads * 0x9E3779B97F4A7C15L);
    int count = (length + OperatorPlan.CHUNK_BYTES - 1) / OperatorPlan.CHUNK_BYTES;
    PlanUploadResponse plan =
        leader.plan(
            PlanUploadRequest.newBuilder()
                .setPath(path)
                .setUpload(upload)
                .setCount(count)
                .setPolicy(Policy.getDefaultInstance())
                .build());
    CommitFile.Builder commit =
        CommitFile.newBuilder()
            .setPath(path)
            .setLength(length)
            .setChunkSize(plan.getChunkSize())
            .setPolicy(plan.getPolicy());
    int bytes = length / count;
    Redundancy redundancy = StoragePolicy.of(plan.getPolicy()).redundancy().forLength(bytes);
    for (int index = 0; index < count; index++) {
      ChunkKey key = new ChunkKey(upload, index, 0);
      ChunkRef.Builder chunk =
          commit
              .addChunksBuilder()
              .setId(key.toProto())
              .setLength(bytes)
              .setCrc32C(MemoryNodes.crcOfZeros(bytes))
              .setData(redundancy.data())
              .setParity(redundancy.parity());
      List<String> chain = plan.getChains(index).getNodesList();
      for (int i = 0; i < redundancy.nodes(chain.size()); i++) {
        Host host = i < chain.size() ? nodes.hosts.get(new NodeId(chain.get(i))) : null;
        if (host != null && !host.full) {
          host.disk.put(key.withFragment(redundancy.isCoded() ? i + 1 : 0), Condition.SOUND);
          chunk.addReplicas(chain.get(i));
        } else if (redundancy.isCoded()) {
          chunk.addReplicas("");
        }
      }
    }
    leader.propose(Operation.newBuilder().setCommitFile(leader.verify(commit.build())));
  }

  void delete(String path) {
    leader.propose(Operation.newBuilder().setRemove(Remove.newBuilder().setPath(path)));
  }

  void move(String from, String to) {
    checkReplacement(from, to);
    leader.propose(
        Operation.newBuilder()
            .setRename(Rename.newBuilder().setFrom(from).setTo(to).setReplace(true)));
  }

  void copy(String from, String to) {
    checkReplacement(from, to);
    leader.propose(
        Operation.newBuilder().setCopyFile(CopyFile.newBuilder().setFrom(from).setTo(to)));
  }

  /** The chunks of a file; none if there is no such file. */
  List<ChunkRef> chunks(String path) {
    try {
      return namespace().manifest(path).getChunksList();
    } catch (DefiniteFailure missing) {
      return List.of();
    }
  }

  private void checkReplacement(String from, String to) {
    SafetyRule rule =
        new SafetyRule(home.zones(), home.sites()::storesChunks, home.copies().getWanted(), true);
    if (!from.equals(to)
        && !rule.allowsReplacement(
            survives(to, rule),
            survives(from, rule),
            rule.goal(chunks(from)),
            namespace().policy(to).redundancy(),
            home.copies().getMinimum())) {
      throw new UsageException(from + " is less safe than " + to);
    }
  }

  private FaultTolerance survives(String path, SafetyRule rule) {
    return chunks(path).stream()
        .map(
            chunk ->
                rule.survives(
                    ReplicaList.of(chunk),
                    node -> !nodes.soundReplicas(node, 0, List.of(chunk), false).join().isEmpty()))
        .reduce(FaultTolerance.NOTHING_TO_LOSE, FaultTolerance::and);
  }
}
