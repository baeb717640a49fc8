// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.node;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import sandstore.node.journal.Journal;
import sandstore.node.journal.JournalContext;
import sandstore.node.metadata.Namespace;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.proto.Failure;
import sandstore.proto.Operation;
import sandstore.proto.OperationResult;
import sandstore.wire.UnknownOutcome;

/**
 * Applies the committed entries to the namespace, and answers the proposals and reads that wait for
 * them. Thread-safe.
 */
final class OwnRaftStateMachine {
  private record WaitingRead(long index, CompletableFuture<Journal.Reading> result) {}

  private final JournalContext context;
  private final Map<Long, CompletableFuture<Journal.Outcome>> proposals = new ConcurrentHashMap<>();
  private final Queue<WaitingRead> reads = new ConcurrentLinkedQueue<>();
  private volatile Journal.Reading applied = new Journal.Reading(Namespace.EMPTY, 0, 0, false);

  OwnRaftStateMachine(JournalContext context) {
    this.context = context;
  }

  Journal.Reading applied() {
    return applied;
  }

  /** Completes the future when the entry with this id is applied. */
  void expect(long id, CompletableFuture<Journal.Outcome> result) {
    proposals.put(id, result);
    var unused = result.whenComplete((outcome, failure) -> proposals.remove(id));
  }

  /** Completes the future when this index is applied. */
  void readAt(long index, CompletableFuture<Journal.Reading> result) {
    reads.add(new WaitingRead(index, result));
    answerReads();
  }

  /** Call it on one thread, after each step. */
  void advance(HostedNode node, OwnRaftStorage storage) throws IOException {
    boolean advances = applied.appliedIndex() < node.committed();
    for (long index = applied.appliedIndex() + 1; index <= node.committed(); index++) {
      ProgramEntry entry = node.log().get((int) index - 1);
      OperationResult result = apply(index, storage.operation(entry));
      CompletableFuture<Journal.Outcome> proposal = proposals.get(entry.id());
      if (proposal != null) {
        proposal.complete(new Journal.Outcome(result, index, entry.term()));
      }
    }
    if (advances) {
      context.events().applied(applied.appliedIndex(), applied.namespace());
      answerReads();
    }
    if (!node.leads()) {
      failProposals();
    }
  }

  private OperationResult apply(long index, ByteString operation) throws IOException {
    if (operation.isEmpty()) {
      applied = new Journal.Reading(applied.namespace(), index, 0, false);
      return OperationResult.getDefaultInstance();
    }
    Namespace.Step step = applied.namespace().apply(Operation.parseFrom(operation), index);
    applied = new Journal.Reading(step.next(), index, 0, false);
    step.effects().forEach(context.effects());
    return step.result();
  }

  private void answerReads() {
    reads.stream()
        .filter(read -> read.index() <= applied.appliedIndex())
        .forEach(read -> read.result().complete(applied));
    reads.removeIf(read -> read.result().isDone());
  }

  /** A later leader may still commit their entries. */
  void failProposals() {
    proposals
        .values()
        .forEach(result ->
            result.completeExceptionally(
                new UnknownOutcome(
                    Failure.Code.NO_LEADER,
                    "the leader stepped down before the entry was committed")));
  }
}
