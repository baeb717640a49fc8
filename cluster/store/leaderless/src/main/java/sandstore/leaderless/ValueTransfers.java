// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.Consumer;
import sandstore.proto.Dot;
import sandstore.proto.Failure;
import sandstore.proto.GetValueRequest;
import sandstore.proto.KeyVersions;
import sandstore.proto.ReplicaAnswer;
import sandstore.proto.ReplicaCall;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/**
 * Merges the states of other nodes, and first fetches the values that their messages lacked.
 *
 * <ul>
 *   <li>A state is merged as a whole. A part of it could remove a version without bringing the
 *       write that replaces it.
 *   <li>Only one key is fetched at a time, so the memory holds the values of one key.
 *   <li>A state that has its values never waits. So a large key does not delay the small ones.
 *   <li>A failed transfer is forgotten. The next handoff, read or anti-entropy starts it again.
 * </ul>
 */
final class ValueTransfers {
  /** Of the summaries that wait for their turn. */
  private static final int MAX_WAITING_BYTES = 4 << 20;

  /** A source is given up after so many failed calls in a row. */
  private static final int MAX_FAILURES = 3;

  /** What has become of a state at first. */
  enum Outcome {
    STORED,
    FETCHING,
    REFUSED
  }

  private record Id(String key, String hintFor, long hash) {}

  private static final class Transfer {
    final Id id;
    final int summaryBytes;
    final SequencedSet<NodeId> sources = new LinkedHashSet<>();
    final List<Consumer<ReplicaAnswer>> callers = new ArrayList<>();
    IncomingState incoming;
    int failures;

    Transfer(Id id, IncomingState summary) {
      this.id = id;
      incoming = summary;
      summaryBytes = summary.state().getSerializedSize();
    }
  }

  private final KeyReplica local;
  private final SequencedMap<Id, Transfer> transfers = new LinkedHashMap<>();
  private long waitingBytes;
  private boolean calling;

  ValueTransfers(KeyReplica local) {
    this.local = local;
  }

  /** Merges one state of a batch, whose sender has its values. The sender does not wait. */
  Outcome merge(IncomingState incoming) {
    try {
      if (local.merge(incoming).isEmpty()) {
        return Outcome.STORED;
      }
      var _ = enqueue(incoming, List.of(incoming.from()));
      advance();
      return Outcome.FETCHING;
    } catch (DefiniteFailure refused) {
      return Outcome.REFUSED;
    }
  }

  /**
   * Merges a state, and answers when the node has it, or has given up.
   *
   * @param sources the nodes that together have the absent values
   */
  void merge(IncomingState incoming, List<String> sources, Consumer<ReplicaAnswer> then) {
    ReplicaAnswer answer = ReplicaAnswer.getDefaultInstance();
    try {
      if (!local.merge(incoming).isEmpty()) {
        enqueue(incoming, sources).callers.add(then);
        advance();
        return;
      }
    } catch (DefiniteFailure refused) {
      answer = failed(refused);
    }
    then.accept(answer);
  }

  private Transfer enqueue(IncomingState incoming, List<String> sources) {
    KeyVersions state = incoming.state();
    Id id = new Id(state.getKey(), state.getHintFor(), Siblings.hash(state));
    Transfer transfer = transfers.get(id);
    if (transfer == null) {
      if (waitingBytes > MAX_WAITING_BYTES) {
        throw new DefiniteFailure(Failure.Code.UNREACHABLE, "too many large keys wait there");
      }
      transfer = new Transfer(id, incoming.withState(Siblings.summary(state)));
      transfers.put(id, transfer);
      waitingBytes += transfer.summaryBytes;
    }
    sources.stream().map(NodeId::new).forEach(transfer.sources::add);
    return transfer;
  }

  /** The node's own versions can change between two calls, so each step merges again. */
  private void advance() {
    while (!calling && !transfers.isEmpty()) {
      Transfer transfer = transfers.firstEntry().getValue();
      transfer.sources.removeIf(node -> node.equals(local.self) || local.host.suspects(node));
      List<Dot> missing;
      try {
        missing = local.merge(transfer.incoming);
      } catch (DefiniteFailure refused) {
        end(transfer, failed(refused));
        continue;
      }
      if (missing.isEmpty()) {
        end(transfer, ReplicaAnswer.getDefaultInstance());
      } else if (transfer.sources.isEmpty()) {
        String problem = "it could not fetch the values of the key";
        end(transfer, failed(new DefiniteFailure(Failure.Code.UNREACHABLE, problem)));
      } else {
        fetch(transfer, transfer.sources.getFirst(), missing);
      }
    }
  }

  private void fetch(Transfer transfer, NodeId source, List<Dot> missing) {
    calling = true;
    var request = GetValueRequest.newBuilder().setKey(transfer.id.key()).addAllWanted(missing);
    local.host.call(
        source,
        local.newCall(ReplicaCall.Kind.FETCH_VALUES).setGet(request).build(),
        answer -> {
          calling = false;
          accept(transfer, source, answer);
          advance();
        });
  }

  /** A silent source is dropped from all transfers, so that each does not wait for it again. */
  private void accept(Transfer transfer, NodeId source, ReplicaAnswer answer) {
    transfer.failures = answer.hasFailure() ? transfer.failures + 1 : 0;
    if (transfer.failures == MAX_FAILURES) {
      transfer.failures = 0;
      transfers.values().forEach(other -> other.sources.remove(source));
    } else if (answer.getStatesCount() > 0) {
      KeyVersions filled = PartialStates.fill(transfer.incoming.state(), answer.getStates(0));
      transfer.incoming = transfer.incoming.withState(filled);
    } else if (!answer.hasFailure()) {
      transfer.sources.remove(source);
    }
  }

  private void end(Transfer transfer, ReplicaAnswer answer) {
    transfers.remove(transfer.id);
    waitingBytes -= transfer.summaryBytes;
    transfer.callers.forEach(caller -> caller.accept(answer));
  }

  private static ReplicaAnswer failed(DefiniteFailure failure) {
    return ReplicaAnswer.newBuilder().setFailure(failure.failure()).build();
  }
}
