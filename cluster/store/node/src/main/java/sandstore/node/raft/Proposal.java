package sandstore.node.raft;

import com.alipay.sofa.jraft.Closure;
import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.Task;
import com.alipay.sofa.jraft.error.RaftError;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import sandstore.node.journal.Journal.Outcome;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;

/**
 * One operation on its way through the log. The state machine completes it with an outcome; JRaft
 * runs it as a closure only when it failed.
 */
final class Proposal implements Closure {
  private final CompletableFuture<Outcome> future = new CompletableFuture<>();
  private final byte[] operation;
  private final Executor executor;
  private final Runnable onFinish;
  private final AtomicBoolean finished = new AtomicBoolean();

  /**
   * @param executor completes the future after a failure, because JRaft may hold a lock then
   * @param onFinish runs once, after success or failure
   */
  Proposal(byte[] operation, Executor executor, Runnable onFinish) {
    this.operation = operation;
    this.executor = executor;
    this.onFinish = onFinish;
  }

  Task task() {
    return new Task(ByteBuffer.wrap(operation), this);
  }

  CompletableFuture<Outcome> future() {
    return future;
  }

  void applied(Outcome outcome) {
    future.complete(outcome);
    finish();
  }

  void failed(StoreException e) {
    executor.execute(() -> future.completeExceptionally(e));
    finish();
  }

  private void finish() {
    if (finished.compareAndSet(false, true)) {
      onFinish.run();
    }
  }

  @Override
  public void run(Status status) {
    if (!status.isOk()) {
      failed(classify(status));
    }
  }

  /**
   * Classifies an error of JRaft. The code is not enough: {@code EPERM} stands for "Is not leader."
   * (nothing was appended) and for "Leader stepped down" (the next leader may have the entry). Only
   * the messages that JRaft returns before it appends are definite. Every other message is an
   * unknown outcome.
   */
  static StoreException classify(Status status) {
    RaftError code = status.getRaftError();
    String message = String.valueOf(status.getErrorMsg());
    if (code == RaftError.EPERM
        && (message.equals("Is not leader.") || message.startsWith("expected_term="))) {
      return new DefiniteFailure(Failure.Code.NOT_LEADER, "this node does not lead any more");
    }
    if (code == RaftError.EBUSY
        && (message.equals("Is transferring leadership.")
            || message.startsWith("Node is busy, has too many tasks")
            || message.endsWith("log manager is busy."))) {
      return new DefiniteFailure(Failure.Code.NOT_LEADER, "this node is busy: " + message);
    }
    if (code == RaftError.EPERM && message.contains("stepped down")) {
      return new UnknownOutcome(
          Failure.Code.LEADER_STEPPED_DOWN,
          "this node stopped leading before a majority confirmed the change");
    }
    return new UnknownOutcome(Failure.Code.INTERNAL, "raft: " + status);
  }
}
