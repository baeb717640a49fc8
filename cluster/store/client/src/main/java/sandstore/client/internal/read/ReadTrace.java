package sandstore.client.internal.read;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import sandstore.client.internal.transfer.ClientResources;
import sandstore.proto.ChunkRead;
import sandstore.proto.Failure;
import sandstore.proto.NodeChoice;
import sandstore.proto.ReplicaRequest;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;

/**
 * Records which nodes the read of one piece asks, why, and with what result, and reports that to
 * the listener. A plain read is reported once, at its end. Not thread-safe.
 */
final class ReadTrace {
  private static final AtomicLong NUMBERS = new AtomicLong();

  /** A read of an unreachable chunk asks again and again. */
  private static final int MAX_REQUESTS = 32;

  private final ClientResources client;
  private final ChunkRead.Builder read = ChunkRead.newBuilder();
  private final long beganNanos;

  ReadTrace(ClientResources client, Piece piece) {
    this.client = client;
    beganNanos = client.clock().nanos();
    read.setId(piece.chunk().getId()).setNumber(NUMBERS.incrementAndGet());
  }

  /**
   * Records that a replica comes later than the chunk's list has it. Only the first order counts.
   */
  void passedOver(NodeId node, String condition) {
    if (read.getRequestsCount() == 0) {
      read.addPassedOverBuilder()
          .setNode(node.name())
          .setReason(NodeChoice.Reason.UNFIT)
          .setDetail(condition);
    }
  }

  /**
   * Records the words of a learner's part that has chosen the order; empty for the built-in rule.
   */
  void claimed(String claim) {
    read.setClaim(claim);
  }

  /** Records a request for a fragment, from 1, or with 0 for a whole copy. */
  void asked(NodeId node, int fragment, ReplicaRequest.Reason reason) {
    read.setHedged(read.getHedged() || reason == ReplicaRequest.Reason.HEDGE);
    if (read.getRequestsCount() == MAX_REQUESTS) {
      read.removeRequests(1); // the first one and the latest ones say the most
    }
    read.addRequestsBuilder()
        .setNode(node.name())
        .setFragment(fragment)
        .setReason(reason)
        .setSentMicros(micros());
    boolean plain = read.getRequestsCount() == 1 || reason == ReplicaRequest.Reason.FRAGMENT;
    // A learner who holds the request must see it before its answer.
    if (!plain || !client.clock().state().isNormal() || client.channels().hasHoldRules()) {
      client.listener().reading(read.build());
    }
  }

  void served(NodeId node) {
    end(node, ReplicaRequest.Outcome.SERVED, "");
  }

  void failed(NodeId node, StoreException problem) {
    end(
        node,
        problem.code() == Failure.Code.CHUNK_CORRUPT
            ? ReplicaRequest.Outcome.DAMAGED
            : ReplicaRequest.Outcome.FAILED,
        String.valueOf(problem.getMessage()));
  }

  private void end(NodeId node, ReplicaRequest.Outcome outcome, String problem) {
    for (ReplicaRequest.Builder request : read.getRequestsBuilderList()) {
      if (request.getNode().equals(node.name())
          && request.getOutcome() == ReplicaRequest.Outcome.WAITING) {
        request.setOutcome(outcome).setProblem(problem).setEndedMicros(micros());
      }
    }
  }

  /** Records that all open requests were cancelled. */
  void cancelOpen() {
    for (ReplicaRequest.Builder request : read.getRequestsBuilderList()) {
      if (request.getOutcome() == ReplicaRequest.Outcome.WAITING) {
        request.setOutcome(ReplicaRequest.Outcome.CANCELLED).setEndedMicros(micros());
      }
    }
  }

  /** Reports the end of the read, whether it has succeeded or not. */
  void finish() {
    cancelOpen();
    if (!read.getClaim().isEmpty()) {
      read.getRequestsList()
          .forEach(request ->
              client
                  .hedging()
                  .waitedFor(
                      request.getNode(),
                      (request.getEndedMicros() - request.getSentMicros()) / 1e3));
    }
    if (read.getRequestsCount() > 0) {
      client.listener().reading(read.setFinished(true).build());
    }
  }

  private long micros() {
    return TimeUnit.NANOSECONDS.toMicros(client.clock().nanos() - beganNanos);
  }
}
