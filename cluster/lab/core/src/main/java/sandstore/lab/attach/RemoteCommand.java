package sandstore.lab.attach;

import io.grpc.Status;
import io.grpc.stub.ClientCallStreamObserver;
import io.grpc.stub.ClientResponseObserver;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.lab.consent.ConsentDialog;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.proto.Interrupt;
import sandstore.proto.RunRequest;
import sandstore.proto.RunResponse;
import sandstore.proto.Typed;
import sandstore.wire.transport.DaemonThreads;

/**
 * One line that runs in the lab of another process. The first interrupt is forwarded as Ctrl-C, and
 * the wait for the result continues. The second one cancels the call.
 */
final class RemoteCommand implements ClientResponseObserver<RunRequest, RunResponse> {
  /** The largest number of replies in flight to a slow terminal. */
  private static final int WINDOW = 64;

  /** A response, or the end of the stream. */
  private record Received(RunResponse response, @Nullable Status end) {}

  private final Consumer<Reply> replies;
  private final ConsentDialog dialog;
  private final BlockingQueue<Received> received = new LinkedBlockingQueue<>();
  private @Nullable ClientCallStreamObserver<RunRequest> call;

  RemoteCommand(Consumer<Reply> replies, ConsentDialog dialog) {
    this.dialog = dialog;
    this.replies = replies;
  }

  /** Sends the line by a method of the stub. */
  void start(Consumer<RemoteCommand> method, Typed typed) {
    method.accept(this);
    call().onNext(RunRequest.newBuilder().setTyped(typed).build());
  }

  private ClientCallStreamObserver<RunRequest> call() {
    return Objects.requireNonNull(call, "the call has not started");
  }

  /** Forwards replies until the line has ended. */
  CommandResult await() {
    int interrupts = 0;
    while (true) {
      try {
        Optional<CommandResult> result = next();
        if (result.isPresent()) {
          return result.get();
        }
      } catch (InterruptedException e) {
        interrupts++;
        if (interrupts > 1) {
          call().cancel("left by Ctrl-C", null);
          return new CommandResult(
              3, "stopped by Ctrl-C without an answer; the operation may have happened", "", true);
        }
        send(RunRequest.newBuilder().setInterrupt(Interrupt.getDefaultInstance()));
      }
    }
  }

  private void send(RunRequest.Builder request) {
    try {
      call().onNext(request.build());
    } catch (IllegalStateException e) {
      // The call has just ended. Its status is in the queue.
    }
  }

  /** Forwards one reply. Returns a result if the line or the connection has ended. */
  private Optional<CommandResult> next() throws InterruptedException {
    Received next = received.take();
    if (next.end() != null) {
      return Optional.of(broken(next.end()));
    }
    call().request(1);
    ReplyCodec.reply(next.response()).ifPresent(replies);
    if (next.response().hasQuestion()) {
      send(RunRequest.newBuilder().setAgrees(dialog.ask(next.response().getQuestion())));
    }
    return next.response().hasEnding()
        ? Optional.of(ReplyCodec.result(next.response().getEnding()))
        : Optional.empty();
  }

  private static CommandResult broken(Status status) {
    return switch (status.getCode()) {
      case UNAUTHENTICATED, INVALID_ARGUMENT ->
          new CommandResult(1, "the lab refused the call: " + status.getDescription(), "");
      default ->
          new CommandResult(
              3, "the lab ended during this command; the operation may have happened", "");
    };
  }

  /** Forwards the replies of the line's jobs on a new thread, until {@link #finish}. */
  void forwardJobReplies() {
    new DaemonThreads("job-replies").newThread(this::await).start();
  }

  /** Closes the call. No more replies are wanted. */
  void finish() {
    try {
      call().onCompleted();
    } catch (IllegalStateException e) {
      // It had ended by itself.
    }
  }

  @Override
  public void beforeStart(ClientCallStreamObserver<RunRequest> started) {
    call = started;
    started.disableAutoRequestWithInitial(WINDOW);
  }

  @Override
  public void onNext(RunResponse response) {
    received.add(new Received(response, null));
  }

  @Override
  public void onError(Throwable t) {
    received.add(new Received(RunResponse.getDefaultInstance(), Status.fromThrowable(t)));
  }

  @Override
  public void onCompleted() {
    received.add(new Received(RunResponse.getDefaultInstance(), Status.CANCELLED));
  }
}
