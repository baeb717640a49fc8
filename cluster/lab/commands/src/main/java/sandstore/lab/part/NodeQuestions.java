// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.lab.cluster.control.NodeCalls;
import sandstore.proto.PartAnswer;
import sandstore.proto.PartQuestion;
import sandstore.wire.NodeId;
import sandstore.wire.part.PartKind;

/** The stream on which one node asks one part. Thread-safe. */
final class NodeQuestions implements StreamObserver<PartQuestion> {
  private final NodeId node;
  private final Supplier<Optional<RunningPart>> part;
  private final CompletableFuture<Void> confirmed = new CompletableFuture<>();
  private final CompletableFuture<Void> ended = new CompletableFuture<>();
  private @Nullable StreamObserver<PartAnswer> answers;

  /** Creates it. {@code part} gives the version that decides now. */
  NodeQuestions(NodeId node, Supplier<Optional<RunningPart>> part) {
    this.node = node;
    this.part = part;
  }

  synchronized void open(NodeCalls calls, PartKind kind) {
    try {
      answers = calls.consultation(node).consult(this);
      send(PartAnswer.newBuilder().setServes(kind.word()).build());
    } catch (StatusRuntimeException noAddress) {
      onCompleted();
    }
  }

  @Override
  public void onNext(PartQuestion question) {
    if (question.getId() == 0) {
      confirmed.complete(null);
      return;
    }
    PartAnswer declined = PartAnswer.newBuilder().setId(question.getId()).setDeclined(true).build();
    var _ =
        part.get()
            .map(running -> running.ask(question))
            .orElse(CompletableFuture.completedFuture(Optional.empty()))
            .thenAccept(answer -> send(answer.orElse(declined)));
  }

  private synchronized void send(PartAnswer answer) {
    if (answers != null) {
      answers.onNext(answer);
    }
  }

  @Override
  public void onError(Throwable cause) {
    Status status = Status.fromThrowable(cause);
    if (status.getCode() == Status.Code.DEADLINE_EXCEEDED) {
      part.get()
          .ifPresent(running ->
              running.fail(
                  node + " has waited " + status.getDescription() + " for an answer", List.of()));
    }
    onCompleted();
  }

  @Override
  public void onCompleted() {
    confirmed.complete(null);
    ended.complete(null);
  }

  /** Completes when the node asks on this stream, or the stream has ended. */
  CompletableFuture<Void> confirmed() {
    return confirmed;
  }

  boolean hasEnded() {
    return ended.isDone();
  }

  /** The result completes when the node uses its built-in rule again. */
  synchronized CompletableFuture<Void> close() {
    if (answers != null) {
      answers.onCompleted();
      answers = null;
    }
    return ended;
  }
}
