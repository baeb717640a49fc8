package sandstore.client;

import java.time.Duration;
import java.util.List;
import java.util.function.BiConsumer;
import sandstore.proto.CommitFile;
import sandstore.proto.Failure;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.proto.ProposeResponse;
import sandstore.proto.ReplicaOutcome;
import sandstore.proto.Shortage;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.chunk.PackedChunkList;

/**
 * Changes the namespace. Each operation takes effect at most once, however often it is sent.
 *
 * @param limit how long to wait for the reply of one node
 */
record MetadataUpdates(
    ClientResources client,
    ClientSessions sessions,
    UnknownOperations unknownOperations,
    Duration limit) {
  /** A commit takes longer: the leader first checks all replicas, and waits for silent ones. */
  private static final Duration EXTRA_PER_COMMIT = Duration.ofMillis(1500);

  private static final Duration EXTRA_PER_CHUNK = Duration.ofMillis(1);

  /** With deduplication, the nodes first read the equal file. */
  private static final long VERIFIED_BYTES_PER_MILLI = 200_000;

  /**
   * Returns the result of the state machine, and the log index.
   *
   * @throws StoreException definite only if no attempt can have succeeded
   */
  ProposeResponse propose(Operation operation, CallContext call) throws InterruptedException {
    return propose(operation, call, unknownOperations::add);
  }

  /**
   * @param onUnknown gets the operation with its ids if the outcome is unknown
   */
  ProposeResponse propose(
      Operation operation, CallContext call, BiConsumer<Operation, UnknownOutcome> onUnknown)
      throws InterruptedException {
    while (true) {
      ClientSessions.RequestId id = sessions.nextId(call);
      Operation stamped = id.stamp(operation);
      try {
        ProposeResponse applied = send(stamped, call, new AttemptHistory(true, call.oneNode()));
        id.acknowledge();
        return applied;
      } catch (UnknownOutcome unknown) {
        sessions.retire(id);
        onUnknown.accept(stamped, unknown);
        throw unknown;
      } catch (DefiniteFailure failure) {
        id.acknowledge();
        if (failure.code() != Failure.Code.SESSION_EXPIRED) {
          throw failure;
        }
        // The operation did not happen in the old session and never will. Retry in a new one.
        sessions.retire(id);
      } catch (InterruptedException e) {
        id.acknowledge();
        throw e;
      }
    }
  }

  /**
   * Resends an operation with its original ids after an unknown outcome. Only a result of the state
   * machine settles it.
   */
  ProposeResponse settle(Operation stamped, CallContext call) throws InterruptedException {
    AttemptHistory history = new AttemptHistory(true, call.oneNode());
    history.abandoned(true);
    return send(stamped, call, history);
  }

  private ProposeResponse send(Operation operation, CallContext call, AttemptHistory history)
      throws InterruptedException {
    ProposeResponse response = deliver(operation, call, history);
    OperationResult result = response.getResult();
    if (response.hasWritten()) { // the leader has stored the bytes of the commit
      List<ReplicaOutcome> replicas = response.getWritten().getReplicasList();
      replicas.forEach(client.latencies()::recordWrite);
      call.trace()
          .transferred(
              operation.getCommitFile().getLength(),
              replicas.stream()
                  .filter(ReplicaOutcome::getStored)
                  .map(r -> new NodeId(r.getNode()))
                  .toList());
    }
    if (!result.hasFailure()) {
      return response;
    }
    Failure failure = result.getFailure();
    if (failure.getCode() == Failure.Code.SESSION_EXPIRED && history.mayHaveHappened()) {
      throw new UnknownOutcome(
          failure.getCode(), "the session expired after an attempt that may have succeeded");
    }
    throw new DefiniteFailure(failure);
  }

  /**
   * Stores chunks again if the leader finds too few replicas of them. The new commit has the same
   * ids and the same content, so it does not matter which attempt takes effect.
   */
  private ProposeResponse deliver(Operation first, CallContext call, AttemptHistory history)
      throws InterruptedException {
    Operation operation = first;
    while (true) {
      try {
        return client.loop().propose(operation, call, attemptLimit(operation), history);
      } catch (StoreException refusal) {
        if (refusal.code() != Failure.Code.INSUFFICIENT_REPLICAS) {
          throw refusal;
        }
        Shortage shortage = history.shortage().orElseThrow(() -> refusal);
        shortage
            .getNodesList()
            .forEach(
                node -> call.trace().retried(node, "it did not confirm that it has the chunks"));
        try {
          var rewrite = new ChunkRewrite(client, call, operation.getCommitFile(), shortage);
          operation = operation.toBuilder().setCommitFile(rewrite.run()).build();
        } catch (DefiniteFailure e) { // the next attempt shows whether the nodes are back
          if (call.deadline().passed()) {
            refusal.addSuppressed(e);
            throw refusal;
          }
        } catch (InterruptedException e) {
          throw RetryLoop.interrupted(history, e);
        }
      }
    }
  }

  private Duration attemptLimit(Operation operation) {
    if (!operation.hasCommitFile()) {
      return limit;
    }
    CommitFile commit = operation.getCommitFile();
    int chunks = PackedChunkList.count(commit.getChunksList(), commit.getPacked());
    return limit
        .plusMillis(commit.getLength() / VERIFIED_BYTES_PER_MILLI)
        .plus(EXTRA_PER_COMMIT)
        .plus(EXTRA_PER_CHUNK.multipliedBy(chunks));
  }
}
