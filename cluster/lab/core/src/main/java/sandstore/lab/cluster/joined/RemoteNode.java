// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import io.grpc.StatusRuntimeException;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.event.EventFeed;
import sandstore.lab.event.LocalEvents;
import sandstore.lab.event.NodeSubscription;
import sandstore.lab.process.ExitCause;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.ExitReason;
import sandstore.proto.HelloRequest;
import sandstore.proto.HelloResponse;
import sandstore.proto.ObserveServiceGrpc;
import sandstore.proto.Orders;
import sandstore.proto.StandaloneServiceGrpc;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.events.EventLogFile;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.transport.DaemonThreads;

/**
 * Watches one node of a joined cluster on a thread of its own, and acts on its process. The node's
 * host ends a kill or a pause when the lab stops renewing it. Thread-safe.
 */
final class RemoteNode {
  private static final Logger LOG = LoggerFactory.getLogger(RemoteNode.class);
  private static final long POLL_MILLIS = 250;
  private static final long TIMEOUT_SECONDS = 3;

  /** How often the lab asks the host of a silent node. */
  private static final long ASK_HOST_NANOS = TimeUnit.SECONDS.toNanos(3);

  private static final byte[] NO_INPUT = {};

  /** What all nodes of one cluster share. {@code onAnswer} runs after each usable answer. */
  record Context(
      ClusterFile file,
      Channels channels,
      EventFeed feed,
      LocalEvents labEvents,
      ScheduledExecutorService timer,
      BiConsumer<NodeId, HelloResponse> onAnswer) {}

  private final Context context;
  private volatile ClusterFile.Entry entry;
  private final Thread thread;

  /**
   * Held during an action, and while the result of a question is applied. It guards the reports.
   */
  private final ReentrantLock lock = new ReentrantLock();

  private final RemoteReports reports;
  private final StandbySlot standby = new StandbySlot();

  /** Counts the actions. An answer that is older than the last one is out of date. */
  private final AtomicLong actions = new AtomicLong();

  private volatile RemoteReports.State state = RemoteReports.State.UNKNOWN;
  private volatile long pid;
  private volatile Optional<NodeSubscription> subscription = Optional.empty();
  private volatile ClockOffset clock = new ClockOffset();
  private volatile Optional<HelloResponse> answer = Optional.empty();
  private volatile Optional<HelloProblem> problem = Optional.empty();
  private volatile boolean held;
  private volatile boolean closed;
  private long clockOwner; // the process that the samples are of; used only by the thread
  private long askHostAt = System.nanoTime(); // used only by the thread

  RemoteNode(Context context, ClusterFile.Entry entry) {
    this.context = context;
    this.entry = entry;

    reports = new RemoteReports(entry.id(), context.labEvents()::report, this::subscribe);
    thread = new DaemonThreads("watch-" + entry.id()).newThread(this::watch);
  }

  void start() {
    thread.start();
  }

  private NodeSubscription subscribe(long incarnation, long after) {
    ClockOffset own = clock;
    var stub = ObserveServiceGrpc.newStub(context.channels().free(entry.id()));
    var opened =
        NodeSubscription.remote(
            stub, incarnation, after, context.feed(), () -> own.best().nanos(), context.timer());
    try {
      opened.open();
    } catch (StatusRuntimeException noAddress) {
      opened.ended().complete(opened);
    }
    return opened;
  }

  private void watch() {
    try {
      while (!closed) {
        try {
          ask();
        } catch (RuntimeException e) {
          LOG.error("failed to follow {}", entry.id(), e);
        }
        Thread.sleep(POLL_MILLIS);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void ask() throws InterruptedException {
    long before = actions.get();
    long sent = System.nanoTime();
    HelloProblem found;
    try {
      HelloResponse hello =
          StandaloneServiceGrpc.newBlockingStub(context.channels().free(entry.id()))
              .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
              .hello(HelloRequest.getDefaultInstance());
      found = HelloProblem.of(hello, context.file()).orElse(null);
      if (found == null) {
        answered(before, sent, hello);
        return;
      }
    } catch (StatusRuntimeException e) {
      found = HelloProblem.of(e, entry.address(), context.channels().book().of(entry.id()) != null);
    }
    String text = found.text();
    answer = Optional.empty();
    apply(before, () -> reports.silent(text));
    if (command().exists() && System.nanoTime() - askHostAt >= 0) {
      askHost(text);
    }
    problem = Optional.of(found);
  }

  private void answered(long before, long sent, HelloResponse hello) throws InterruptedException {
    if (clockOwner != hello.getProcess()) {
      clockOwner = hello.getProcess();
      clock = new ClockOffset(); // the host may have restarted
    }
    clock.add(sent, System.nanoTime(), System.currentTimeMillis(), hello);
    askHostAt = System.nanoTime();
    apply(
        before,
        () -> {
          reports.answered(hello);
          held = false;
          answer = Optional.of(hello);
          problem = Optional.empty();
          standby.fill(command(), hello.getProcess());
        });
    if (!closed) {
      context.onAnswer().accept(entry.id(), hello);
    }
  }

  private void askHost(String silence) throws InterruptedException {
    long before = actions.get();
    try {
      var host =
          held
              ? command().state(NO_INPUT, "renew", leaseSeconds())
              : command().state(NO_INPUT, "status", subscription.isPresent() ? "events" : "");
      apply(before, () -> reports.hostSays(host));
    } catch (StoreException | UsageException e) {
      LOG.debug("the host of {} does not answer", entry.id(), e);
      apply(before, () -> reports.hostSilent(silence));
    }
    askHostAt =
        System.nanoTime()
            + Math.min(ASK_HOST_NANOS, context.file().settings().lease().toNanos() / 5);
  }

  private void apply(long actionsBefore, Runnable result) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      if (actions.get() == actionsBefore && !closed) {
        result.run();
      }
    } finally {
      unlock();
    }
  }

  private void unlock() {
    state = reports.state();
    pid = reports.pid();
    subscription = reports.subscription();
    lock.unlock();
  }

  private interface Action {
    void run() throws InterruptedException;
  }

  private void act(Action action) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      action.run();
    } finally {
      actions.incrementAndGet();
      unlock();
    }
  }

  private String leaseSeconds() {
    return Long.toString(context.file().settings().lease().toSeconds());
  }

  /** Ends the process by the verb {@code kill} or {@code stop}. The host then starts no other. */
  void end(String verb, ExitReason.Kind kind) throws InterruptedException {
    act(() -> {
      var host = standby.state(command(), verb, leaseSeconds(), "events");
      held = true;
      answer = Optional.empty();
      reports.exited(host.status(), ExitCause.describe(kind), kind, host.events());
    });
  }

  void setPaused(boolean paused) throws InterruptedException {
    act(() -> {
      var unused = standby.state(command(), paused ? "pause" : "resume", leaseSeconds());
      held = paused;
      answer = Optional.empty();
      reports.setPaused(paused);
    });
  }

  /** Starts the process with these faults. */
  void spawn(Orders faults) throws InterruptedException {
    act(() -> {
      var host = command().state(faults.toByteArray(), "start", "-");
      held = false;
      reports.started(host.pid());
      reports.hostSays(host);
    });
  }

  /** Ends the lab's kill or pause, if there is one. If that fails, the lease ends it. */
  void release() throws InterruptedException {
    try {
      if (held) {
        var unused = command().state(NO_INPUT, "release");
        held = false;
      }
    } catch (StoreException | UsageException e) {
      LOG.info("the lease will end the fault of {}: {}", entry.id(), e.getMessage());
    }
  }

  /** Reports nothing more. */
  void close() {
    closed = true;
    standby.close();
    subscription.ifPresent(open -> open.finish(EventLogFile.EMPTY));
    if (Thread.currentThread() != thread) {
      thread.interrupt();
    }
  }

  ClusterFile.Entry entry() {
    return entry;
  }

  /** Takes another address and command for the same node. */
  void setEntry(ClusterFile.Entry changed) {
    entry = changed;
  }

  NodeCommand command() {
    return new NodeCommand(entry, context.file().file().resolveSibling(""));
  }

  RemoteReports.State state() {
    return state;
  }

  long pid() {
    return pid;
  }

  /** Whether this lab keeps the node dead or paused. */
  boolean isHeld() {
    return held;
  }

  /** Its latest answer; empty while it is silent. */
  Optional<HelloResponse> answer() {
    return answer;
  }

  /** Why it is silent. */
  Optional<HelloProblem> problem() {
    return problem;
  }

  ClockOffset.Sample clock() {
    return clock.best();
  }

  Optional<NodeSubscription> subscription() {
    return subscription;
  }
}
