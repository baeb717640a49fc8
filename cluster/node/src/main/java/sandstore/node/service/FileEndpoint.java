package sandstore.node.service;

import io.grpc.stub.StreamObserver;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import sandstore.node.journal.Journal;
import sandstore.node.membership.Membership;
import sandstore.node.membership.SlowNodeTracker;
import sandstore.node.placement.FaultToleranceCounts;
import sandstore.node.placement.PlacementCandidate;
import sandstore.node.placement.PlacementPolicy;
import sandstore.node.placement.PlacementRequest;
import sandstore.proto.Failure;
import sandstore.proto.FileServiceGrpc;
import sandstore.proto.Health;
import sandstore.proto.LatencyReport;
import sandstore.proto.LatencyVerdict;
import sandstore.proto.ManifestRequest;
import sandstore.proto.ManifestResponse;
import sandstore.proto.Member;
import sandstore.proto.Operation;
import sandstore.proto.PlanUploadRequest;
import sandstore.proto.PlanUploadResponse;
import sandstore.proto.PromiseCount;
import sandstore.proto.PromisesRequest;
import sandstore.proto.PromisesResponse;
import sandstore.proto.ProposeRequest;
import sandstore.proto.ProposeResponse;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.settings.NodeSettings;

/** The gRPC service for whole files: upload plans, commits, manifests. */
public final class FileEndpoint extends FileServiceGrpc.FileServiceImplBase {
  private static final int MAX_PLAN = 256;

  private final NodeSettings settings;
  private final NamespaceAccess access;
  private final Membership membership;
  private final SlowNodeTracker slowWriters;
  private final PlacementPolicy placement;
  private final ChunkVerification verification;

  public FileEndpoint(
      NodeSettings settings,
      NamespaceAccess access,
      Membership membership,
      SlowNodeTracker slowWriters,
      PlacementPolicy placement,
      Channels channels) {
    this.settings = settings;
    this.access = access;
    this.membership = membership;
    this.slowWriters = slowWriters;
    this.placement = placement;
    this.verification = new ChunkVerification(channels, settings.minReplicas());
  }

  @Override
  public void planUpload(PlanUploadRequest request, StreamObserver<PlanUploadResponse> to) {
    UnaryReply.with(to, () -> plan(request));
  }

  private PlanUploadResponse plan(PlanUploadRequest request) {
    if (!request.getUpload().matches("[0-9a-f]{16}")) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "an upload id is 16 hexadecimal digits");
    }
    int count = Math.min(Math.max(1, request.getCount()), MAX_PLAN);
    List<PlacementCandidate> candidates = candidates();
    int minReplicas = minReplicas(alive(candidates));
    Set<NodeId> avoid = new HashSet<>(slowWriters.slow());
    List<PlacementCandidate> fast =
        candidates.stream().map(c -> c.excludedIf(avoid.contains(c.node()))).toList();
    if (alive(fast) >= minReplicas) {
      candidates = fast; // one replica less is better than a slow write
    }
    request.getAvoidList().forEach(n -> avoid.add(new NodeId(n)));
    PlanUploadResponse.Builder plan =
        PlanUploadResponse.newBuilder()
            .setChunkSize(settings.chunkSize())
            .setReplicas(settings.replicas())
            .setMinReplicas(minReplicas);
    for (int i = 0; i < count; i++) {
      List<NodeId> chain =
          placement.choose(
              PlacementRequest.ofNew(
                  request.getUpload(),
                  request.getFirstChunk() + i,
                  settings.replicas(),
                  candidates,
                  avoid));
      if (chain.size() < settings.minReplicas()) {
        throw new DefiniteFailure(
            Failure.Code.INSUFFICIENT_REPLICAS,
            "%s knows of %s live nodes, and a chunk needs %s; nothing was stored"
                .formatted(settings.node(), chain.size(), settings.minReplicas()));
      }
      plan.addChainsBuilder().addAllNodes(chain.stream().map(NodeId::name).toList());
    }
    return plan.build();
  }

  /** All members. A draining node gets no chunks, so it counts as not alive. */
  private List<PlacementCandidate> candidates() {
    Set<NodeId> draining = access.journal().readLocal().namespace().draining();
    List<PlacementCandidate> candidates = new ArrayList<>();
    for (Member member : membership.members()) {
      NodeId node = new NodeId(member.getNode());
      boolean alive = member.getHealth() == Health.ALIVE && !draining.contains(node);
      candidates.add(new PlacementCandidate(node, member.getZone(), alive, member.getFreeBytes()));
    }
    return candidates;
  }

  private static int alive(List<PlacementCandidate> candidates) {
    return (int) candidates.stream().filter(PlacementCandidate::alive).count();
  }

  /** At least two, unless fewer nodes are alive or fewer replicas are wanted. */
  private int minReplicas(int alive) {
    return Math.max(settings.minReplicas(), Math.min(2, Math.min(alive, settings.replicas())));
  }

  @Override
  public void commitFile(ProposeRequest request, StreamObserver<ProposeResponse> to) {
    UnaryReply.replyAsync(to, () -> commit(request.getOperation()));
  }

  private CompletableFuture<ProposeResponse> commit(Operation operation) {
    if (!operation.hasCommitFile()) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "the operation is no CommitFile");
    }
    Journal journal = access.journal();
    if (!journal.leads()) {
      return access.propose(operation); // the journal refuses it, and names the leader
    }
    Journal.Reading now = journal.readLocal();
    if (now.namespace().hasAnswered(operation)) {
      // A retry gets the same answer, whatever has happened to the chunks since.
      return access.propose(operation);
    }
    ChunkVerification.refuseGarbage(operation.getCommitFile(), now.namespace());
    return verification
        .verify(operation.getCommitFile())
        .thenApply(verified -> verified.toBuilder().setVerifiedIndex(now.appliedIndex()))
        .thenCompose(commit -> access.propose(operation.toBuilder().setCommitFile(commit).build()));
  }

  @Override
  public void reportLatencies(LatencyReport request, StreamObserver<LatencyVerdict> to) {
    UnaryReply.with(to, () -> slowWriters.reported(request));
  }

  /** Counts on another thread, because this takes time in proportion to the number of chunks. */
  @Override
  public void promises(PromisesRequest request, StreamObserver<PromisesResponse> to) {
    UnaryReply.replyAsync(
        to,
        () ->
            access
                .read(request.getConsistency())
                .thenApplyAsync(reading -> countFaultTolerance(request, reading)));
  }

  private PromisesResponse countFaultTolerance(PromisesRequest request, Journal.Reading reading) {
    Set<NodeId> alive =
        request.getAliveList().stream().map(NodeId::new).collect(Collectors.toSet());
    Map<NodeId, String> zones =
        membership.members().stream()
            .collect(Collectors.toMap(m -> new NodeId(m.getNode()), Member::getZone));
    PromisesResponse.Builder response =
        PromisesResponse.newBuilder().setStamp(access.stamp(reading));
    FaultToleranceCounts.count(reading.namespace(), alive, zones)
        .forEach(
            (faultTolerance, files) -> {
              PromiseCount.Builder count = response.addCountsBuilder().setFiles(files);
              if (faultTolerance.equals(FaultTolerance.NOTHING_TO_LOSE)) {
                count.setEmpty(true);
              } else {
                count.setNodes(faultTolerance.nodes()).setZones(faultTolerance.zones());
              }
            });
    return response.build();
  }

  @Override
  public void manifest(ManifestRequest request, StreamObserver<ManifestResponse> to) {
    access.reply(
        to,
        request.getConsistency(),
        (namespace, stamp) -> {
          var manifest =
              namespace.manifest(namespace.resolve(request.getPath(), request.getBucketDepth()));
          return ManifestResponse.newBuilder().setManifest(manifest).setStamp(stamp).build();
        });
  }
}
