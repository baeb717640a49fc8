package sandstore.node.service;

import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import sandstore.node.journal.Journal;
import sandstore.node.journal.UnsafeSwitches;
import sandstore.node.metadata.Namespace;
import sandstore.node.rule.ReadRule;
import sandstore.proto.CommitFile;
import sandstore.proto.Consistency;
import sandstore.proto.Failure;
import sandstore.proto.Operation;
import sandstore.proto.Policy;
import sandstore.proto.ProposeResponse;
import sandstore.proto.ReadStamp;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.SiteMap;
import sandstore.wire.chunk.Redundancy;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.object.ObjectKeys;
import sandstore.wire.transport.DaemonThreads;

/**
 * Reads and changes the namespace through the journal, for the gRPC services.
 *
 * @param clock the node's wall clock, in milliseconds since 1970
 * @param format the format that the lab has recorded in the home
 */
public record NamespaceAccess(
    NodeId self,
    UnsafeSwitches switches,
    LongSupplier clock,
    IntSupplier format,
    Supplier<SiteMap> sites,
    VersionLimit versionLimit) {
  private static final Executor READERS = Executors.newCachedThreadPool(new DaemonThreads("reads"));

  public NamespaceAccess(
      NodeId self,
      UnsafeSwitches switches,
      LongSupplier clock,
      IntSupplier format,
      Supplier<SiteMap> sites) {
    this(self, switches, clock, format, sites, new VersionLimit(switches, READERS));
  }

  public Journal journal() {
    return switches.journal();
  }

  /** Proposes an operation, stamped with the time of this node and the format of the home. */
  CompletableFuture<ProposeResponse> propose(Operation operation) {
    if (usesObjects(operation) && format.getAsInt() < ObjectKeys.FORMAT) {
      throw new DefiniteFailure(
          Failure.Code.UNSUPPORTED,
          "objects need format 2 of the home; the first S3 write through serve sets it");
    }
    if (usesPolicies(operation)) {
      requirePolicyFormat();
    }
    if (usesBucketFormat(operation) && format.getAsInt() < ObjectKeys.BUCKET_FORMAT) {
      throw new DefiniteFailure(
          Failure.Code.UNSUPPORTED,
          "this operation needs format 6 of the home; the lab's first policy or cp sets it");
    }
    if (operation.hasSetPolicy()) {
      requireSupported(StoragePolicy.of(operation.getSetPolicy().getChanges()).redundancy());
    }
    requireSitesOrDedup(operation);
    int home = format.getAsInt();
    Operation.Builder stamped =
        operation.toBuilder()
            .setAtMillis(clock.getAsLong())
            .clearSites()
            .addAllSites(sites.get().groups().sites())
            .setFormat(home < StoragePolicy.FORMAT ? 0 : home);
    return versionLimit
        .propose(stamped.build())
        .thenApply(outcome ->
            ProposeResponse.newBuilder()
                .setResult(outcome.result())
                .setIndex(outcome.index())
                .setTerm(outcome.term())
                .build());
  }

  /**
   * Like {@link #propose(Operation)}, but refuses an operation that the service does not accept.
   */
  CompletableFuture<ProposeResponse> propose(
      Operation operation, boolean accepted, String service) {
    if (!accepted) {
      throw new DefiniteFailure(
          Failure.Code.BAD_REQUEST, operation.getKindCase() + " is not for " + service);
    }
    return propose(operation);
  }

  /** Whether the first release would apply the operation in another way. */
  private static boolean usesObjects(Operation operation) {
    CommitFile commit = operation.getCommitFile();
    return commit.getBucketDepth() != 0
        || commit.getAttributesCount() > 0
        || commit.getKeepModified()
        || operation.getRemove().getBucketDepth() != 0
        || operation.getRemove().hasIfEtag();
  }

  private static boolean usesPolicies(Operation operation) {
    return switch (operation.getKindCase()) {
      case SET_POLICY, COPY_FILE, RESTORE, REMOVE_VERSIONS -> true;
      case COMMIT_FILE -> ChunkVerification.usesPolicy(operation.getCommitFile());
      default -> false;
    };
  }

  private static boolean usesBucketFormat(Operation operation) {
    return switch (operation.getKindCase()) {
      case JOIN_FILES, REMOVE_OBJECTS, SET_BUCKET_ATTRIBUTE -> true;
      case SET_POLICY -> operation.getSetPolicy().getSuspend();
      case REMOVE_VERSIONS -> operation.getRemoveVersions().getNullVersion();
      default -> false;
    };
  }

  /** Refuses the fields of format 5 in a cluster that cannot have them. */
  private void requireSitesOrDedup(Operation operation) {
    Policy changes = operation.getSetPolicy().getChanges();
    if ((changes.getAsync() || operation.getRestore().getSafe()) && sites.get().isEmpty()) {
      throw new DefiniteFailure(
          Failure.Code.UNSUPPORTED, "--async and safe versions need a cluster with sites");
    }
    if (operation.getCommitFile().getPolicy().getAsync()) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "only a folder can be asynchronous");
    }
    if ((changes.getDedup() || operation.getCommitFile().getOnlyShared()) && !allowsDedup()) {
      throw new DefiniteFailure(
          Failure.Code.UNSUPPORTED,
          "deduplication needs the topology raft and format 5 of the home; the lab's first --dedup sets it");
    }
  }

  boolean allowsDedup() {
    return format.getAsInt() >= StoragePolicy.SITES_AND_DEDUP_FORMAT && journal().hasConsensus();
  }

  void requirePolicyFormat() {
    if (format.getAsInt() < StoragePolicy.FORMAT) {
      throw new DefiniteFailure(
          Failure.Code.UNSUPPORTED,
          "policies, copies and versions need format 4 of the home; the lab's first policy or cp sets it");
    }
  }

  /** Without consensus, two primaries could give one fragment's position to different nodes. */
  void requireSupported(Redundancy redundancy) {
    if (redundancy.isCoded() && !journal().hasConsensus()) {
      throw new DefiniteFailure(Failure.Code.UNSUPPORTED, "erasure coding needs the topology raft");
    }
  }

  /** Like {@link #reply}, on another thread, for an answer that can take long. */
  <T> void replyLater(
      StreamObserver<T> to, Consistency consistency, Function<Namespace, T> answer) {
    UnaryReply.replyAsync(
        to,
        () ->
            readNonBlocking(consistency)
                .thenApplyAsync(now -> answer.apply(now.namespace()), READERS));
  }

  /** Reads the local state if it has this index, and otherwise the newest. */
  CompletableFuture<Journal.Reading> readFrom(long index) {
    Journal.Reading local = journal().readLocal();
    return local.appliedIndex() >= index
        ? CompletableFuture.completedFuture(local)
        : offNetworkThread(switches.readLinearizable());
  }

  CompletableFuture<Journal.Reading> read(Consistency consistency) {
    return offNetworkThread(readNonBlocking(consistency));
  }

  private static <T> CompletableFuture<T> offNetworkThread(CompletableFuture<T> reading) {
    return reading.isDone() ? reading : reading.thenApplyAsync(now -> now, READERS);
  }

  /**
   * Like {@link #read}, without a thread switch. The callbacks must be short, and must not block.
   */
  CompletableFuture<Journal.Reading> readNonBlocking(Consistency consistency) {
    boolean acceptsStale = consistency == Consistency.STALE;
    if (ReadRule.mayAnswer(
        acceptsStale, journal().leads() ? ReadRule.Evidence.LEADS : ReadRule.Evidence.FOLLOWS)) {
      return CompletableFuture.completedFuture(journal().readLocal());
    }
    return switches
        .readLinearizable()
        .thenApply(confirmed -> {
          if (!ReadRule.mayAnswer(acceptsStale, ReadRule.Evidence.CONFIRMED)) {
            throw new DefiniteFailure(
                Failure.Code.INTERNAL, "the read rule refuses a confirmed read");
          }
          return confirmed;
        });
  }

  /** Reads the namespace, and replies with the answer or the error. */
  <T> void reply(
      StreamObserver<T> to, Consistency consistency, BiFunction<Namespace, ReadStamp, T> answer) {
    UnaryReply.replyAsync(
        to, () -> read(consistency).thenApply(now -> answer.apply(now.namespace(), stamp(now))));
  }

  /** Like {@link #reply}, for an answer so short that the network thread can compute it. */
  <T> void replyAtOnce(
      StreamObserver<T> to, Consistency consistency, BiFunction<Namespace, ReadStamp, T> answer) {
    UnaryReply.replyAsync(
        to,
        () ->
            readNonBlocking(consistency)
                .thenApply(now -> answer.apply(now.namespace(), stamp(now))));
  }

  /** Describes how fresh a reading is. */
  ReadStamp stamp(Journal.Reading reading) {
    return ReadStamp.newBuilder()
        .setNode(self.name())
        .setAppliedIndex(reading.appliedIndex())
        .setAgeMillis(reading.ageMillis())
        .setStale(reading.stale())
        .build();
  }
}
