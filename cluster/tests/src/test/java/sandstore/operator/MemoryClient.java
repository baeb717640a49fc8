// SPDX-License-Identifier: Apache-2.0
package sandstore.operator;

import com.google.common.base.Throwables;
import com.google.common.collect.Iterables;
import com.google.common.hash.Hashing;
import com.google.common.math.IntMath;
import com.google.protobuf.ByteString;
import java.math.RoundingMode;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import sandstore.client.PolicyClient;
import sandstore.lab.chaos.operator.OperatorPlan;
import sandstore.lab.cluster.state.MemoryHome;
import sandstore.lab.syntax.UsageException;
import sandstore.node.metadata.Namespace;
import sandstore.node.service.MemoryEndpoints;
import sandstore.operator.MemoryNodes.Condition;
import sandstore.operator.MemoryNodes.Host;
import sandstore.proto.ChunkRef;
import sandstore.proto.CommitFile;
import sandstore.proto.CopyFile;
import sandstore.proto.FileInfo;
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
  /** About what Zstandard makes of a chunk of zeros. A code then stores whole copies. */
  private static final int COMPRESSED_BYTES = 100;

  private final MemoryEndpoints leader;
  private final MemoryNodes nodes;
  private final MemoryHome home;
  private final boolean usesZones;
  private long uploads;

  MemoryClient(MemoryEndpoints leader, MemoryNodes nodes, MemoryHome home, boolean usesZones) {
    this.usesZones = usesZones;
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

  /** With deduplication, it first offers only the hash, as the client does for a local file. */
  void put(String path, int length) {
    StoragePolicy policy = namespace().policy(path);
    if (!policy.dedup()
        || !tryCommit(() -> hashOnly(path, length, policy.withoutVersions().toProto()))) {
      leader.commit(upload(path, length, Policy.getDefaultInstance()));
    }
  }

  /**
   * Stores each file again that differs from its folder's policy, and then joins equal files.
   *
   * @return whether all files were converted
   */
  boolean convert(List<String> paths) {
    boolean all = true;
    for (String path : Iterables.filter(paths, path -> !chunks(path).isEmpty())) {
      StoragePolicy policy = namespace().policy(path);
      FileInfo file = namespace().manifest(path).getInfo();
      int length = (int) file.getLength();
      boolean converted =
          !PolicyClient.differs(file, policy)
              || (survives(path, rule()).nodes() >= 0
                  && tryCommit(() ->
                      upload(path, length, policy.toProto().toBuilder().setAsync(false).build())
                          .setConvert(true)
                          .setIfEtag(file.getEtag())));
      if (converted && policy.dedup()) {
        // The leader refuses if no equal file is sound. The file then keeps its own chunks.
        var unused =
            tryCommit(() ->
                hashOnly(path, length, policy.withoutVersions().toProto())
                    .setConvert(true)
                    .setIfEtag(file.getEtag()));
      }
      all &= converted;
    }
    return all;
  }

  /** Returns false if the leader refuses the upload or the commit. */
  private boolean tryCommit(Supplier<CommitFile.Builder> commit) {
    try {
      leader.commit(commit.get());
      return true;
    } catch (DefiniteFailure | CompletionException e) {
      if (!(Throwables.getRootCause(e) instanceof DefiniteFailure)) {
        throw e;
      }
      return false;
    }
  }

  /** All bytes are zero, so the length identifies the content. */
  private static ByteString hashOfZeros(int length) {
    return ByteString.copyFrom(Hashing.sha256().hashInt(length).asBytes());
  }

  private static CommitFile.Builder hashOnly(String path, int length, Policy form) {
    return CommitFile.newBuilder()
        .setPath(path)
        .setOnlyShared(true)
        .setLength(length)
        .setSha256(hashOfZeros(length))
        .setPolicy(form);
  }

  /** Writes the chunks to the disks that the leader names, and returns their commit. */
  private CommitFile.Builder upload(String path, int length, Policy changes) {
    String upload = HexFormat.of().toHexDigits(++uploads * 0x9E3779B97F4A7C15L);
    int asked = namespace().policy(path).chunkSize();
    int count =
        IntMath.divide(length, asked == 0 ? OperatorPlan.CHUNK_BYTES : asked, RoundingMode.CEILING);
    PlanUploadResponse plan =
        leader.plan(
            PlanUploadRequest.newBuilder()
                .setPath(path)
                .setUpload(upload)
                .setCount(count)
                .setPolicy(changes)
                .build());
    CommitFile.Builder commit =
        CommitFile.newBuilder()
            .setPath(path)
            .setLength(length)
            .setChunkSize(plan.getChunkSize())
            .setSha256(hashOfZeros(length))
            .setPolicy(plan.getPolicy());
    StoragePolicy policy = StoragePolicy.of(plan.getPolicy());
    int plain = length / count;
    int bytes = policy.compress() && plain > COMPRESSED_BYTES ? COMPRESSED_BYTES : plain;
    Redundancy redundancy = policy.redundancy().forLength(bytes);
    for (int index = 0; index < count; index++) {
      ChunkKey key = new ChunkKey(upload, index, 0);
      nodes.replicaBytes.put(key, redundancy.bytesOnNode(bytes));
      ChunkRef.Builder chunk =
          commit
              .addChunksBuilder()
              .setId(key.toProto())
              .setLength(bytes)
              .setPlain(bytes == plain ? 0 : plain)
              .setCrc32C(MemoryNodes.crcOfZeros(bytes))
              .setData(redundancy.data())
              .setParity(redundancy.parity());
      List<String> chain = plan.getChains(index).getNodesList();
      for (int i = 0; i < redundancy.nodes(chain.size()); i++) {
        Host host = i < chain.size() ? nodes.hosts.get(new NodeId(chain.get(i))) : null;
        if (host != null && host.refusesChunks()) {
          throw new AssertionError("the plan names " + chain.get(i) + ", which refuses chunks");
        }
        if (host != null && !host.full) {
          host.disk.put(key.withFragment(redundancy.isCoded() ? i + 1 : 0), Condition.SOUND);
          chunk.addReplicas(chain.get(i));
        } else if (redundancy.isCoded()) {
          chunk.addReplicas("");
        }
      }
    }
    return commit;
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

  private SafetyRule rule() {
    return new SafetyRule(
        home.zones(), home.sites()::storesChunks, home.copies().getWanted(), usesZones);
  }

  private void checkReplacement(String from, String to) {
    SafetyRule rule = rule();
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
        .map(chunk ->
            rule.survives(
                ReplicaList.of(chunk),
                node -> !nodes.soundReplicas(node, 0, List.of(chunk), false).join().isEmpty()))
        .reduce(FaultTolerance.NOTHING_TO_LOSE, FaultTolerance::and);
  }
}
