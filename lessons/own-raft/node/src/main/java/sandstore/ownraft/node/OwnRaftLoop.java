// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.node;

import com.google.common.util.concurrent.Uninterruptibles;
import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import sandstore.node.journal.Journal;
import sandstore.node.journal.JournalContext;
import sandstore.ownraft.contract.ContractReader;
import sandstore.ownraft.contract.ContractWriter;
import sandstore.ownraft.contract.HostedNode;
import sandstore.ownraft.contract.ProgramEntry;
import sandstore.ownraft.contract.ProgramInput;
import sandstore.ownraft.contract.ProgramMessage;
import sandstore.ownraft.contract.RaftProgram;
import sandstore.ownraft.contract.Transition;
import sandstore.ownraft.report.StepEvents;
import sandstore.proto.Failure;
import sandstore.proto.OwnRaftMessage;
import sandstore.rules.RequestKind;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.settings.OwnRaftSettings;
import sandstore.wire.transport.DaemonThreads;

/**
 * The thread that gives the program its inputs: timers first, then messages, and then proposals. So
 * clients cannot add work faster than the program finishes it.
 */
final class OwnRaftLoop {
  private static final int MAX_WAITING = 200;

  /**
   * Writes end at this length of the log. Reads end at twice the length, so that the files can
   * still be saved.
   */
  private static final int MAX_ENTRIES = 5_000;

  /** A program may send its whole log in one message. */
  private static final int MAX_LOG_BYTES = 3 << 20;

  /** Work for the thread. It completes the future, now or later. */
  private interface Job<T> {
    void run(CompletableFuture<T> result) throws IOException, InterruptedException;
  }

  private record Queued<T>(Job<T> job, CompletableFuture<T> result) {
    void run() throws IOException, InterruptedException {
      if (!result.isDone()) {
        job.run(result);
      }
    }
  }

  private final JournalContext context;
  private final Channels channels;
  private final boolean scripted;
  private final Thread thread;
  private final Queue<Queued<?>> messages = new ArrayBlockingQueue<>(MAX_WAITING);
  private final Queue<Queued<?>> proposals = new ArrayBlockingQueue<>(MAX_WAITING);
  private final Semaphore waiting = new Semaphore(0);
  private long proposed;
  private volatile boolean closed;

  final OwnRaftReplica replica;
  final OwnRaftStateMachine machine;
  final OwnRaftSender sender;
  final OwnRaftTimers timers;

  OwnRaftLoop(
      JournalContext context,
      Channels channels,
      OwnRaftSettings own,
      BooleanSupplier timersSuspended)
      throws IOException {
    this.context = context;
    this.channels = channels;
    scripted = own.scripted();
    replica = new OwnRaftReplica(context, own);
    machine = new OwnRaftStateMachine(context);
    sender =
        new OwnRaftSender(
            channels,
            replica.storage(),
            context.settings().timing().suspectAfter().multipliedBy(2));
    timers = new OwnRaftTimers(context, timersSuspended);
    thread = new DaemonThreads("own-raft").newThread(this::run);
  }

  void start() {
    if (!scripted) {
      context.clock().addTimers(() -> timers.pending(replica.node()));
    }
    thread.start();
  }

  private void run() {
    try {
      while (!closed) {
        Optional<ProgramInput> timer = timers.poll(replica.node());
        if (timer.isPresent() && !scripted) {
          finish(replica.step(timer.get(), false));
        }
        long waitNanos = context.clock().realWaitNanos(timers.dueNanos());
        if (waiting.tryAcquire(waitNanos, TimeUnit.NANOSECONDS) && !closed) {
          (messages.isEmpty() ? proposals : messages).remove().run();
        }
      }
    } catch (IOException | InterruptedException | RuntimeException e) {
      replica.halt(e);
    }
  }

  private <T> CompletableFuture<T> submit(Queue<Queued<?>> queue, Job<T> job) {
    CompletableFuture<T> result = new CompletableFuture<>();
    if (!closed && queue.offer(new Queued<>(job, result))) {
      waiting.release();
    } else {
      result.completeExceptionally(
          new DefiniteFailure(
              Failure.Code.UNREACHABLE,
              closed ? "this node is stopping" : "too many inputs wait for the Raft program"));
    }
    return result;
  }

  /**
   * Sends the messages of a saved step, except the reply to its request, and applies its commits.
   */
  private void finish(Transition step) throws IOException, InterruptedException {
    List<ProgramMessage> others = new ArrayList<>(step.messages());
    step.reply().ifPresent(others::remove);
    for (ProgramMessage message : others) {
      sender.send(
          message,
          reply -> {
            var unused = receive(reply, StepEvents.kind(message), 0);
          });
    }
    timers.after(step);
    machine.advance(step.after(), replica.storage());
    if (step.won()) { // only an entry of its own term lets a leader commit the earlier ones
      append(ByteString.EMPTY, new CompletableFuture<>());
    }
  }

  /** Handles a message, and returns the reply. Kind and id are those of the call. */
  CompletableFuture<OwnRaftMessage> receive(OwnRaftMessage message, String kind, long id) {
    ProgramInput input = read(message);
    return submit(
        messages,
        result -> {
          replica.storage().offer(message.getOperationsMap());
          Transition step = replica.step(input, false);
          boolean refusesOrRemoves =
              step.reply().filter(reply -> !reply.accepted()).isPresent()
                  || step.keptEntries() < step.before().log().size();
          if (refusesOrRemoves
              || kind.equals(RequestKind.VOTE.rpc())
              || (channels.hasHolds() && kind.equals(RequestKind.APPEND.rpc()))) {
            context.reporter().report(StepEvents.decision(step, kind, id));
          }
          step.reply()
              .map(sender::wrap)
              .ifPresentOrElse(
                  result::complete,
                  () ->
                      result.completeExceptionally(
                          new DefiniteFailure(
                              Failure.Code.UNREACHABLE, "the program sent no reply")));
          finish(step);
        });
  }

  /**
   * Handles an input of the lab, and returns the answer of the program. An answer in place of an
   * input sets the saved state, and an empty text only asks for the state.
   */
  CompletableFuture<OwnRaftMessage> stepByScript(OwnRaftMessage input) {
    if (!scripted) {
      throw new DefiniteFailure(Failure.Code.UNSUPPORTED, "this node chooses its own inputs");
    }
    return submit(
        messages,
        result -> {
          boolean setsState = input.getJson().startsWith("{\"saved\"");
          if (setsState) {
            replica.begin(reader().answer(input.getJson()).state());
          }
          RaftProgram.Answer answer =
              setsState || input.getJson().isEmpty()
                  ? new RaftProgram.Answer(replica.node().state(), List.of())
                  : replica.step(read(input), true).answer();
          result.complete(
              OwnRaftMessage.newBuilder().setJson(ContractWriter.answer(answer)).build());
        });
  }

  private ProgramInput read(OwnRaftMessage message) {
    return reader().input(message.getJson());
  }

  private ContractReader reader() {
    return new ContractReader(replica.node().name(), replica.node().nodes());
  }

  /** Lets the election timeout expire now. The result is empty, or says why no election began. */
  CompletableFuture<String> elect() {
    return submit(
        messages,
        result -> {
          HostedNode before = replica.node();
          if (!before.leads()) {
            finish(replica.step(ProgramInput.TIMEOUT, true));
          }
          result.complete(
              before.leads()
                  ? "it is the leader"
                  : replica.node().term() > before.term() ? "" : "its program began no new term");
        });
  }

  /** Proposes an operation. Empty bytes are a read. */
  CompletableFuture<Journal.Outcome> propose(ByteString operation) {
    return submit(
        proposals,
        result -> {
          if (!replica.node().leads() || scripted) {
            result.completeExceptionally(notLeader());
          } else if (isFull(operation)) {
            result.completeExceptionally(
                new DefiniteFailure(
                    Failure.Code.UNSUPPORTED,
                    "the log of your Raft is full ("
                        + MAX_ENTRIES
                        + " entries or "
                        + (MAX_LOG_BYTES >> 20)
                        + " MiB), so this did not happen; save your files with get --stale, then down and reset"));
          } else {
            append(operation, result);
          }
        });
  }

  private boolean isFull(ByteString operation) {
    List<ProgramEntry> log = replica.node().log();
    return operation.isEmpty()
        ? log.size() >= 2 * MAX_ENTRIES
        : log.size() >= MAX_ENTRIES
            || operation.size()
                    + log.stream()
                        .mapToLong(entry -> replica.storage().operation(entry).size())
                        .sum()
                > MAX_LOG_BYTES;
  }

  private void append(ByteString operation, CompletableFuture<Journal.Outcome> result)
      throws IOException, InterruptedException {
    // The id is unique even if a wrong program gives one term two leaders.
    long id =
        (context.incarnation() * 100_000_000 + ++proposed) * 10
            + context.settings().node().number();
    replica.storage().offer(Map.of(id, operation));
    machine.expect(id, result);
    finish(replica.step(ProgramInput.proposal(id), false));
  }

  DefiniteFailure notLeader() {
    String leader = replica.node().leader();
    return leader.isEmpty()
        ? new DefiniteFailure(Failure.Code.NO_LEADER, "this node knows of no leader")
        : new DefiniteFailure(
            Failure.newBuilder()
                .setCode(Failure.Code.NOT_LEADER)
                .setLeader(leader)
                .setMessage("ask " + leader + ", which leads")
                .build());
  }

  /** Waits for the present step, because an interrupt would close the log's files. */
  void close() throws IOException {
    closed = true;
    waiting.release();
    Uninterruptibles.joinUninterruptibly(thread);
    machine.failProposals();
    replica.close();
  }
}
