// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.node;

import com.google.protobuf.ByteString;
import io.grpc.ServerServiceDefinition;
import io.grpc.stub.StreamObserver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import sandstore.node.journal.Journal;
import sandstore.node.journal.Journal.Reading;
import sandstore.node.journal.JournalContext;
import sandstore.node.raft.ReadProgress;
import sandstore.node.service.UnaryReply;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.proto.Failure;
import sandstore.proto.LogItem;
import sandstore.proto.NodeState;
import sandstore.proto.Operation;
import sandstore.proto.OwnRaftMessage;
import sandstore.proto.OwnRaftRead;
import sandstore.proto.OwnRaftServiceGrpc;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.server.CallerId;
import sandstore.wire.settings.OwnRaftSettings;

/**
 * The journal of a node whose Raft is a learner's program. It is only as correct as that program.
 */
final class OwnRaftJournal implements Journal {
  private final JournalContext context;
  private final Channels channels;
  private final OwnRaftSettings own;
  private volatile @Nullable OwnRaftLoop loop;
  private volatile boolean timersSuspended;

  OwnRaftJournal(JournalContext context, Channels channels, OwnRaftSettings own) {
    this.context = context;
    this.channels = channels;
    this.own = own;
  }

  @Override
  public void start() throws IOException {
    loop = new OwnRaftLoop(context, channels, own, () -> timersSuspended);
    loop().start();
  }

  private OwnRaftLoop loop() {
    return Objects.requireNonNull(loop, "not started");
  }

  private HostedNode node() {
    return loop().replica.node();
  }

  @Override
  public CompletableFuture<Outcome> propose(Operation operation) {
    return withTimeout(loop().propose(operation.toByteString()))
        .exceptionallyCompose(failure ->
            CompletableFuture.failedFuture(
                failure instanceof TimeoutException
                    ? new UnknownOutcome(
                        Failure.Code.TIMEOUT, "the leader has not committed the entry in time")
                    : failure));
  }

  /**
   * Without a majority, the leader of the paper never steps down. Its clients must try another
   * node.
   */
  private <T> CompletableFuture<T> withTimeout(CompletableFuture<T> result) {
    return channels.hasHoldRules()
        ? result
        : context
            .clock()
            .orTimeout(
                result,
                3 * context.settings().timing().suspectAfter().toMillis(),
                TimeUnit.MILLISECONDS);
  }

  @Override
  public CompletableFuture<Reading> readLinearizable() {
    HostedNode node = node();
    if (node.leader().isEmpty() || own.scripted()) {
      return CompletableFuture.failedFuture(loop().notLeader());
    }
    CompletableFuture<Long> index =
        node.leads() ? commitEmptyEntry() : loop().sender.readIndex(node.leader());
    return index
        .thenCompose(committed -> {
          CompletableFuture<Reading> reading = withTimeout(new CompletableFuture<>());
          loop().machine.readAt(committed, reading);
          return reading;
        })
        .exceptionallyCompose(failure ->
            CompletableFuture.failedFuture(
                failure.getCause() instanceof DefiniteFailure definite
                    ? definite
                    : new DefiniteFailure(Failure.Code.NO_LEADER, progress(index).obstacle())));
  }

  private ReadProgress progress(CompletableFuture<Long> readIndex) {
    long committed = readIndex.isCompletedExceptionally() ? 0 : readIndex.join();
    return new ReadProgress(
        context.settings().node(), leader(), committed, loop().machine.applied().appliedIndex());
  }

  private CompletableFuture<Long> commitEmptyEntry() {
    return withTimeout(loop().propose(ByteString.EMPTY)).thenApply(Outcome::index);
  }

  @Override
  public Reading readLocal() {
    Reading applied = loop().machine.applied();
    return new Reading(
        applied.namespace(),
        applied.appliedIndex(),
        leads() ? 0 : loop().timers.silentMillis(),
        true);
  }

  @Override
  public @Nullable NodeId leader() {
    String leader = node().leader();
    return leader.isEmpty() ? null : new NodeId(leader);
  }

  @Override
  public boolean leads() {
    return node().leads() && !own.scripted();
  }

  @Override
  public boolean isCaughtUpLeader() {
    int applied = (int) loop().machine.applied().appliedIndex();
    HostedNode node = node();
    return node.leads() && applied > 0 && node.log().get(applied - 1).term() == node.term();
  }

  @Override
  public boolean hasConsensus() {
    return true;
  }

  @Override
  public void describe(NodeState.Builder state) {
    Reading applied = loop().machine.applied();
    loop().replica.describe(state);
    state
        .setAppliedIndex(applied.appliedIndex())
        .setStateHash(applied.namespace().stateHash())
        .setFiles(applied.namespace().files())
        .setFileChunks(applied.namespace().chunks());
  }

  @Override
  public List<LogItem> entries(long first, int limit) {
    List<ProgramEntry> log = node().log();
    return LongStream.rangeClosed(
            first > 0 ? first : Math.max(1, log.size() - limit + 1), log.size())
        .limit(limit)
        .mapToObj(index -> loop().replica.storage().item(index, log.get((int) index - 1)))
        .toList();
  }

  @Override
  public void suspendElectionTimers(boolean suspended) {
    timersSuspended = suspended;
  }

  @Override
  public String elect() {
    return loop().elect().join();
  }

  @Override
  public List<ServerServiceDefinition> services() {
    return List.of(new Endpoint().bindService());
  }

  @Override
  public boolean isNonBlocking() {
    return true;
  }

  private final class Endpoint extends OwnRaftServiceGrpc.OwnRaftServiceImplBase {
    @Override
    public void deliver(OwnRaftMessage message, StreamObserver<OwnRaftMessage> to) {
      UnaryReply.replyAsync(to, () -> loop().receive(message, message.getKind(), CallerId.rpcId()));
    }

    @Override
    public void readIndex(OwnRaftRead request, StreamObserver<OwnRaftRead> to) {
      UnaryReply.replyAsync(
          to,
          () ->
              commitEmptyEntry()
                  .thenApply(index -> OwnRaftRead.newBuilder().setIndex(index).build()));
    }

    @Override
    public void step(OwnRaftMessage input, StreamObserver<OwnRaftMessage> to) {
      UnaryReply.replyAsync(to, () -> loop().stepByScript(input));
    }
  }

  @Override
  public void close() {
    try {
      loop().close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
