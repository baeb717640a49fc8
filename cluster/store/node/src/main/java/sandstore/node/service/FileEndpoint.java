package sandstore.node.service;

import com.google.common.collect.SetMultimap;
import io.grpc.stub.StreamObserver;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.journal.Journal;
import sandstore.node.membership.Membership;
import sandstore.node.membership.SlowNodeTracker;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.SiteQueries;
import sandstore.node.observe.EventReporter;
import sandstore.node.placement.FaultToleranceCounts;
import sandstore.node.repair.RepairCalls;
import sandstore.node.repair.RepairPeers;
import sandstore.node.repair.RepairScheduler;
import sandstore.proto.CommitFile;
import sandstore.proto.Event;
import sandstore.proto.ExposedRequest;
import sandstore.proto.ExposedResponse;
import sandstore.proto.Failure;
import sandstore.proto.FileInfo;
import sandstore.proto.FileServiceGrpc;
import sandstore.proto.LatencyReport;
import sandstore.proto.LatencyVerdict;
import sandstore.proto.Manifest;
import sandstore.proto.ManifestRequest;
import sandstore.proto.ManifestResponse;
import sandstore.proto.Member;
import sandstore.proto.Operation;
import sandstore.proto.OwnersRequest;
import sandstore.proto.OwnersResponse;
import sandstore.proto.PlanUploadRequest;
import sandstore.proto.PlanUploadResponse;
import sandstore.proto.PromiseCount;
import sandstore.proto.PromisesRequest;
import sandstore.proto.PromisesResponse;
import sandstore.proto.ProposeRequest;
import sandstore.proto.ProposeResponse;
import sandstore.proto.UsageRequest;
import sandstore.proto.UsageResponse;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ChunkRefs;
import sandstore.wire.chunk.FaultTolerance;
import sandstore.wire.chunk.InlinePuts;
import sandstore.wire.chunk.PackedChunkList;
import sandstore.wire.events.EventSampler;
import sandstore.wire.server.CallerId;
import sandstore.wire.transport.DaemonThreads;

/** The gRPC service for whole files: upload plans, commits, manifests. */
public final class FileEndpoint extends FileServiceGrpc.FileServiceImplBase {

  private final NamespaceAccess access;
  private final Membership membership;
  private final SlowNodeTracker slowWriters;
  private final RepairScheduler repair;
  private final UploadPlanner planner;
  private final ChunkVerification verification;
  private final Deduplication deduplication;
  private final Executor blocking = Executors.newCachedThreadPool(new DaemonThreads("small-files"));
  private final SmallPuts smallPuts;
  private final SmallGets smallGets;

  public FileEndpoint(
      UploadPlanner planner,
      Membership membership,
      SlowNodeTracker slowWriters,
      RepairScheduler repair,
      Channels channels,
      ChunkStore chunks,
      EventReporter reporter) {
    this.access = planner.access();
    this.membership = membership;
    this.slowWriters = slowWriters;
    this.repair = repair;
    this.planner = planner;
    RepairPeers peers = new RepairCalls(channels);
    this.verification = new ChunkVerification(peers, planner.copies()::minimum, planner::abilities);
    EventSampler<Event.KindCase> sampler = new EventSampler<>(0);
    this.smallPuts =
        new SmallPuts(
            access,
            planner,
            chunks,
            channels,
            event -> {
              if (sampler.admitChunk(event.getKindCase())) {
                reporter.report(event);
              }
            });
    this.smallGets = new SmallGets(access.self(), chunks, blocking);
    this.deduplication =
        new Deduplication(
            access,
            new ContentVerification(peers, planner::abilities, planner.copies()::minimum),
            channels.clock());
  }

  @Override
  public void planUpload(PlanUploadRequest request, StreamObserver<PlanUploadResponse> to) {
    NodeId caller = CallerId.current();
    UnaryReply.replyAsync(
        to,
        () ->
            access
                .readFrom(request.getSeenIndex())
                .thenApplyAsync(
                    now -> planner.plan(request, now.namespace(), caller),
                    planner.placement().mayBlock() ? blocking : Runnable::run));
  }

  @Override
  public void commitFile(ProposeRequest request, StreamObserver<ProposeResponse> to) {
    Operation operation = withoutShares(request.getOperation());
    NodeId caller = CallerId.current();
    UnaryReply.replyAsync(
        to,
        () ->
            operation.getCommitFile().getData().isEmpty()
                ? commit(operation)
                : storeAndCommit(operation, request.getRepeated(), caller)
                    .thenApply(answer -> InlinePuts.flagged(operation.getCommitFile(), answer)));
  }

  /**
   * Without its bytes, the commit has no chunks. The state machine then refuses it, or repeats the
   * answer of an earlier attempt.
   */
  private CompletableFuture<ProposeResponse> storeAndCommit(
      Operation operation, boolean repeated, NodeId caller) {
    CommitFile commit = operation.getCommitFile();
    Operation bare =
        operation.toBuilder()
            .setCommitFile(commit.toBuilder().clearData().clearChunks().clearPacked())
            .build();
    Journal journal = access.journal();
    if (!journal.leads() || journal.readLocal().namespace().hasAnswered(operation)) {
      return commit(bare);
    }
    return CompletableFuture.supplyAsync(() -> smallPuts.store(commit, caller), blocking)
        .thenCompose(stored -> {
          if (stored.isEmpty() && !repeated) {
            throw InlinePuts.decline();
          }
          return stored.isEmpty()
              ? commit(bare)
              : deduplication
                  .propose(operation.toBuilder().setCommitFile(stored.get().commit()).build())
                  .thenApply(
                      answer -> answer.toBuilder().setWritten(stored.get().written()).build());
        });
  }

  /** Only the leader may say that content is verified. */
  private static Operation withoutShares(Operation operation) {
    return operation.getCommitFile().hasShares()
        ? operation.toBuilder()
            .setCommitFile(operation.getCommitFile().toBuilder().clearShares())
            .build()
        : operation;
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
        .verify(operation.getCommitFile(), now.namespace())
        .thenApply(verified -> verified.toBuilder().setVerifiedIndex(now.appliedIndex()))
        .thenCompose(
            commit -> deduplication.propose(operation.toBuilder().setCommitFile(commit).build()));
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
                .thenCombineAsync(
                    repair.faultyReplicas(),
                    (reading, faulty) -> countFaultTolerance(request, reading, faulty)));
  }

  private PromisesResponse countFaultTolerance(
      PromisesRequest request, Journal.Reading reading, SetMultimap<ChunkKey, NodeId> faulty) {
    Set<NodeId> alive =
        request.getAliveList().stream().map(NodeId::new).collect(Collectors.toSet());
    Map<NodeId, String> zones =
        membership.members().stream()
            .collect(Collectors.toMap(m -> new NodeId(m.getNode()), Member::getZone));
    PromisesResponse.Builder response =
        PromisesResponse.newBuilder().setStamp(access.stamp(reading));
    if (request.getByNodes()) {
      return response
          .addAllLists(FaultToleranceCounts.byNodes(reading.namespace(), alive, faulty))
          .build();
    }
    boolean coded =
        reading.namespace().replicaCounts().chunks(list -> list.redundancy().isCoded()) > 0;
    FaultToleranceCounts.count(reading.namespace(), alive, faulty, zones)
        .forEach((faultTolerance, files) -> {
          PromiseCount.Builder count = response.addCountsBuilder().setFiles(files).setCoded(coded);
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
    UnaryReply.replyAsync(
        to,
        () ->
            access
                .readNonBlocking(request.getConsistency())
                .thenCompose(now -> {
                  Supplier<Manifest> manifest = () -> manifest(request, now.namespace());
                  var answer = ManifestResponse.newBuilder().setStamp(access.stamp(now));
                  return (request.getWithData()
                          ? smallGets.withData(manifest)
                          : CompletableFuture.supplyAsync(manifest, blocking))
                      .thenApply(whole -> answer.setManifest(whole).build());
                }));
  }

  private static Manifest manifest(ManifestRequest request, Namespace namespace) {
    Manifest manifest =
        request.getVersion() == 0 && request.getEtag() == 0 && !request.getNullVersion()
            ? namespace.manifest(namespace.resolve(request.getPath(), request.getBucketDepth()))
            : namespace.versionQueries().manifest(request);
    if (!request.getAllForms()) {
      requirePlain(manifest);
    }
    return manifest.getPacked().getShiftsCount() > 0 && !request.getKnowsShifts()
        ? PackedChunkList.unpacked(manifest)
        : manifest;
  }

  /** A client of the first release would take compressed bytes or a fragment for the file. */
  private static void requirePlain(Manifest manifest) {
    FileInfo info = manifest.getInfo();
    var chunks =
        PackedChunkList.plainOrPacked(
            manifest.getChunksList(), manifest.getPacked(), info.getChunkSize(), info.getLength());
    if (!chunks.stream().allMatch(ChunkRefs::isPlain)) {
      throw new DefiniteFailure(
          Failure.Code.UNSUPPORTED,
          info.getPath()
              + " is compressed or erasure-coded, and this client is too old to read that; update the client library");
    }
  }

  @Override
  public void usage(UsageRequest request, StreamObserver<UsageResponse> to) {
    access.replyLater(
        to,
        request.getConsistency(),
        namespace -> namespace.versionQueries().usage(request.getPath()));
  }

  @Override
  public void owners(OwnersRequest request, StreamObserver<OwnersResponse> to) {
    access.replyLater(
        to,
        request.getConsistency(),
        namespace -> namespace.versionQueries().owners(request.getPath()));
  }

  @Override
  public void exposed(ExposedRequest request, StreamObserver<ExposedResponse> to) {
    UnaryReply.replyAsync(
        to,
        () ->
            access
                .read(request.getConsistency())
                .thenCombineAsync(
                    repair.faultyReplicas(),
                    (now, faulty) ->
                        new SiteQueries(now.namespace(), access.sites().get().groups(), faulty)
                            .exposed(request, access.clock().getAsLong())
                            .setStamp(access.stamp(now))
                            .build()));
  }
}
