package sandstore.client.internal.call;

import io.grpc.MethodDescriptor;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import sandstore.proto.Failure;
import sandstore.proto.FileServiceGrpc;
import sandstore.proto.MetadataServiceGrpc;
import sandstore.proto.Operation;
import sandstore.proto.OperationStep;
import sandstore.proto.ProposeRequest;
import sandstore.proto.ProposeResponse;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.part.RetryPause;
import sandstore.wire.settings.Backoff;

/** Tries one node after another until one replies, the deadline passes, or a failure is final. */
public record RetryLoop(
    Channels channels, LeaderFinder finder, RetryBudget budget, SilentNodes silent) {
  /** The timeout of one attempt. A cut link gives no error, so it costs this much time. */
  public static final Duration ATTEMPT_LIMIT = Duration.ofSeconds(2);

  /** Sends a read. All its failures are definite. */
  public <Q, A> A read(MethodDescriptor<Q, A> method, Q request, CallContext call)
      throws InterruptedException {
    return run(method, request, call, ATTEMPT_LIMIT, new AttemptHistory(false, call.oneNode()));
  }

  /**
   * Sends a proposal, with the same ids in each attempt.
   *
   * @param limit the timeout of one attempt
   * @param history shows afterwards whether an attempt may have succeeded
   * @throws UnknownOutcome also after an interrupt, if the operation may have happened. The
   *     interrupt flag is then clear
   */
  public ProposeResponse propose(
      Operation operation, CallContext call, Duration limit, AttemptHistory history)
      throws InterruptedException {
    var method =
        operation.hasCommitFile()
            ? FileServiceGrpc.getCommitFileMethod()
            : MetadataServiceGrpc.getProposeMethod();
    ProposeRequest request = ProposeRequest.newBuilder().setOperation(operation).build();
    return run(method, request, call, limit, history);
  }

  private <Q, A> A run(
      MethodDescriptor<Q, A> method,
      Q request,
      CallContext call,
      Duration attemptLimit,
      AttemptHistory history)
      throws InterruptedException {
    List<NodeId> tried = new ArrayList<>();
    NodeId node = call.at().orElseGet(finder::first);
    while (!call.deadline().passed()) {
      Duration limit = call.oneNode() ? call.deadline().remaining() : attemptLimit;
      Attempt attempt = new Attempt();
      try {
        A answer =
            attempt.send(
                channels.to(node), method, marked(request, history), call.deadline(), limit);
        if (answer instanceof ProposeResponse) {
          finder.setLeader(node); // only the leader accepts a proposal
        }
        budget.succeeded();
        silent.remove(node);
        if (!channels.sites().isEmpty()) {
          call.trace().steps.answered(node, request);
        }
        prefer(node, call);
        return answer;
      } catch (StoreException failure) {
        AttemptHistory.Next next = history.failed(failure);
        if (next == AttemptHistory.Next.STOP) {
          prefer(node, call);
          throw history.finalFailure();
        }
        finder.forget(node);
        if (!channels.sites().isEmpty()) {
          call.trace().steps.add(OperationStep.Kind.FAILED, node);
        }
        if (next == AttemptHistory.Next.ANOTHER) {
          call.trace().retried(node.name(), failure.failure().getMessage());
        }
        if (next == AttemptHistory.Next.FOLLOW) {
          node = new NodeId(failure.failure().getLeader());
          finder.setLeader(node);
        } else {
          if (attempt.timedOut()) {
            recordSilence(node, call, history);
          }
          backOff(call, history);
          node = nextNode(node, tried);
        }
      } catch (InterruptedException e) {
        history.abandoned(attempt.maybeSent());
        throw interrupted(history, e);
      }
    }
    throw history.timedOut(call.deadline().timeoutText());
  }

  /** Marks a commit that brings its bytes, if an earlier attempt may have arrived. */
  @SuppressWarnings("unchecked") // the result has the class of the request
  private static <Q> Q marked(Q request, AttemptHistory history) {
    return history.mayHaveHappened()
            && request instanceof ProposeRequest propose
            && !propose.getOperation().getCommitFile().getData().isEmpty()
        ? (Q) propose.toBuilder().setRepeated(true).build()
        : request;
  }

  private void recordSilence(NodeId node, CallContext call, AttemptHistory history)
      throws InterruptedException {
    if (call.deadline().passed()) {
      return; // the node may have had very little time
    }
    silent.add(node);
    try {
      silent.findOthers(call.deadline());
    } catch (InterruptedException e) {
      throw interrupted(history, e);
    }
  }

  private void backOff(CallContext call, AttemptHistory history) throws InterruptedException {
    RetryPause rule = budget.backoff.unlessPart(budget.parts);
    if (!budget.enabled || rule == Backoff.NONE) {
      return;
    }
    double chance = ThreadLocalRandom.current().nextDouble();
    Duration backoff =
        channels.clock().state().messagesWait()
            ? history.pauseWhileStepping(rule, chance, call.deadline().remaining())
            : history.pause(rule, chance);
    Duration budgeted = budget.take(channels.clock().nanos());
    try {
      call.deadline().pause(backoff.compareTo(budgeted) > 0 ? backoff : budgeted);
    } catch (InterruptedException e) {
      throw interrupted(history, e);
    }
  }

  /** Prefers a node that has replied, even with a refusal. */
  private void prefer(NodeId node, CallContext call) {
    if (!call.oneNode() && !call.stale()) {
      finder.prefer(node);
    }
  }

  /** Returns the leader if another operation has found it; otherwise a node not tried yet. */
  private NodeId nextNode(NodeId node, List<NodeId> tried) {
    tried.add(node);
    NodeId first = finder.first();
    if (!tried.contains(first)) {
      return first;
    }
    NodeId next = finder.next(tried);
    if (tried.contains(next)) {
      tried.clear();
    }
    return next;
  }

  /** Throws an unknown outcome instead, if an attempt may have succeeded. */
  public static InterruptedException interrupted(AttemptHistory history, InterruptedException e) {
    if (history.mayHaveHappened()) {
      throw UnknownOutcome.stated(
          Failure.Code.CANCELLED,
          "cancelled while waiting for the answer" + UnknownOutcome.CLAUSE,
          e);
    }
    return e;
  }
}
