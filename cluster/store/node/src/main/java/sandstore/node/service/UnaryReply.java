package sandstore.node.service;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.StreamObserver;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;
import sandstore.wire.error.Failures;

/** Answers a unary gRPC call, with a value or with the exception that was thrown. */
public final class UnaryReply {
  private UnaryReply() {}

  static <T> void with(StreamObserver<T> to, Supplier<T> value) {
    T reply;
    try {
      reply = value.get();
    } catch (RuntimeException e) {
      to.onError(Failures.toStatus(e));
      return;
    }
    to.onNext(reply);
    to.onCompleted();
  }

  /** Answers when the future completes. */
  public static <T> void replyAsync(StreamObserver<T> to, Supplier<CompletableFuture<T>> value) {
    CompletableFuture<T> future;
    try {
      future = value.get();
    } catch (RuntimeException e) {
      to.onError(Failures.toStatus(e));
      return;
    }
    var unused =
        future.whenComplete((reply, problem) -> {
          try {
            if (problem != null) {
              to.onError(Failures.toStatus(cause(problem)));
            } else {
              to.onNext(reply);
              to.onCompleted();
            }
          } catch (IllegalStateException | StatusRuntimeException cancelled) {
            to.onError(Status.CANCELLED.asRuntimeException());
          }
        });
  }

  private static Throwable cause(Throwable problem) {
    return problem instanceof CompletionException && problem.getCause() != null
        ? problem.getCause()
        : problem;
  }
}
