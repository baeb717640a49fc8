// SPDX-License-Identifier: Apache-2.0
package sandstore.node.leaderless;

import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.leaderless.ReplicaHost;
import sandstore.leaderless.ReplicaNode;
import sandstore.leaderless.ReplicaStart;
import sandstore.leaderless.ValueLimits;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.fault.ActiveFaultConfig;
import sandstore.node.journal.JournalEvents;
import sandstore.node.journal.QuarantinedException;
import sandstore.node.membership.Membership;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.Health;
import sandstore.proto.KeyVersions;
import sandstore.proto.QuorumCounted;
import sandstore.proto.QuorumSettings;
import sandstore.proto.ReplicaAnswer;
import sandstore.proto.ReplicaCall;
import sandstore.proto.ReplicaReport;
import sandstore.proto.ReplicaServiceGrpc;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.call.SingleCall;
import sandstore.wire.error.Failures;
import sandstore.wire.events.EventSampler;
import sandstore.wire.transport.DaemonThreads;

/**
 * The one thread of a {@link ReplicaNode}. It runs all tasks that wait, forces their changes with
 * one fsync, and only then releases their calls, answers and events.
 */
public final class ReplicaLoop implements ReplicaHost, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaLoop.class);
  private static final int MAX_WAITING_REQUESTS = 10_000;
  private static final long MAX_BATCH_BYTES = 4 << 20;

  /**
   * The node around the loop.
   *
   * @param timeout of a call to a peer
   * @param freeBytes of the disk
   * @param halt ends the process
   */
  public record Surroundings(
      Channels channels,
      ActiveFaultConfig faults,
      Membership membership,
      LongSupplier wallClock,
      Duration timeout,
      LongSupplier freeBytes,
      EventReporter events,
      Runnable halt) {}

  private final Surroundings around;
  private final VersionFile file;
  private final ReplicaNode node;
  private final BlockingQueue<Runnable> tasks = new LinkedBlockingQueue<>();
  private final List<Event.Builder> events = new ArrayList<>();
  private final List<Runnable> outputs = new ArrayList<>();
  private final EventSampler<QuorumCounted.Outcome> sampler = new EventSampler<>(0);
  private final Thread thread = new DaemonThreads("replica").newThread(this::run);
  private volatile ReplicaReport report;
  private volatile boolean closed;

  /** Creates the node. No task runs before {@link #start}. */
  public ReplicaLoop(Surroundings around, VersionFile file, ReplicaStart start) {
    this.around = around;
    this.file = file;
    node = new ReplicaNode(around.channels().self(), this, start);
    report = node.report();
  }

  /** Starts the thread. */
  public void start() {
    thread.start();
  }

  /** Runs a task on the thread. */
  public void execute(Consumer<ReplicaNode> task) {
    tasks.add(() -> task.accept(node));
  }

  /** Runs a request on the thread. The future completes when its answer may leave the node. */
  <T> CompletableFuture<T> submit(BiConsumer<ReplicaNode, Consumer<T>> request) {
    if (closed || tasks.size() > MAX_WAITING_REQUESTS) {
      throw new DefiniteFailure(
          Failure.Code.UNREACHABLE, closed ? "it is stopping" : "too many requests wait there");
    }
    CompletableFuture<T> future = new CompletableFuture<>();
    execute(node -> request.accept(node, answer -> outputs.add(() -> future.complete(answer))));
    return future;
  }

  /** The node's durable state. */
  public ReplicaReport report() {
    return report;
  }

  private void run() {
    try {
      while (!closed) {
        for (Runnable task = tasks.take(); task != null; task = nextOfBatch()) {
          task.run();
        }
        release();
        long needed = file.compactionBytes();
        if (needed > 0 && around.freeBytes().getAsLong() > needed) {
          file.compact();
        }
      }
    } catch (InterruptedException e) {
      LOG.debug("the replica's thread was interrupted");
    } catch (IOException | RuntimeException e) {
      halt(e);
    }
  }

  private @Nullable Runnable nextOfBatch() {
    boolean full =
        file.unwrittenBytes() >= MAX_BATCH_BYTES || outputs.size() >= ValueLimits.BATCH_KEYS;
    return full ? null : tasks.poll();
  }

  private void release() throws IOException {
    file.force();
    if (events.stream()
        .anyMatch(event -> event.hasVersionsStored() || event.hasCatchUpAdvanced())) {
      report = node.report(); // before the events, which the state must include
    }
    events.forEach(around.events()::report);
    events.clear();
    outputs.forEach(Runnable::run);
    outputs.clear();
  }

  /** Memory is ahead of the disk now, so the node must not answer again. */
  private void halt(Exception e) {
    if (!closed) {
      closed = true;
      LOG.error("the replica stops", e);
      around
          .events()
          .report(
              e instanceof QuarantinedException damage
                  ? JournalEvents.quarantined(
                      VersionFile.FOLDER, String.valueOf(damage.getMessage()))
                  : JournalEvents.diskFailed(VersionFile.FOLDER, e));
      around.halt().run();
    }
  }

  @Override
  public long nanos() {
    return around.channels().clock().nanos();
  }

  @Override
  public long wallMillis() {
    return around.wallClock().getAsLong();
  }

  @Override
  public QuorumSettings settings() {
    return around.faults().quorum();
  }

  @Override
  public boolean suspects(NodeId peer) {
    Health health = around.membership().health(peer);
    return health == Health.SUSPECT || health == Health.DEAD;
  }

  @Override
  public void call(NodeId peer, ReplicaCall call, Consumer<ReplicaAnswer> then) {
    outputs.add(() -> send(peer, call, answer -> tasks.add(() -> then.accept(answer))));
  }

  /** A forwarded put waits for the calls of its coordinator, and for those to a stand-in. */
  private void send(NodeId peer, ReplicaCall call, Consumer<ReplicaAnswer> then) {
    Duration timeout = around.timeout().multipliedBy(call.hasPut() ? 3 : 1);
    var _ =
        SingleCall.start(
                around.channels(), peer, ReplicaServiceGrpc.getExchangeMethod(), call, timeout)
            .whenComplete((answer, problem) ->
                then.accept(
                    problem == null
                        ? answer
                        : ReplicaAnswer.newBuilder()
                            .setFailure(Failures.fromStatus(problem, true).failure())
                            .build()));
  }

  @Override
  public KeyVersions load(KeyVersions summary) {
    try {
      return file.load(summary);
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** One small batch can change many large keys, which must not all wait in memory. */
  @Override
  public void save(KeyVersions state) {
    try {
      if (file.unwrittenBytes() >= MAX_BATCH_BYTES) {
        file.force();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
    file.save(state);
  }

  @Override
  public boolean hasRoom(long bytes, boolean shrinks) {
    long reserve = shrinks ? ChunkStore.RESERVED_BYTES / 2 : ChunkStore.RESERVED_BYTES;
    return around.freeBytes().getAsLong() - file.unwrittenBytes() - reserve > bytes;
  }

  @Override
  public void saveCaughtUp() {
    try {
      file.markCaughtUp();
    } catch (IOException e) {
      throw new UncheckedIOException(e.getMessage(), e);
    }
  }

  /** Under load, only some quorums are reported. Every change of a key is. */
  @Override
  public void report(Event.Builder event) {
    if (!event.hasQuorumCounted() || sampler.admitChunk(event.getQuorumCounted().getOutcome())) {
      events.add(event);
    }
  }

  /** Ends the thread after its batch. An interrupt would close the file under it. */
  @Override
  public void close() {
    closed = true;
    tasks.add(() -> {});
    Uninterruptibles.joinUninterruptibly(thread);
  }
}
