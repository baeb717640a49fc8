// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.part;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Table;
import java.io.IOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.NodeView;
import sandstore.proto.Event;
import sandstore.proto.PartAnswer;
import sandstore.proto.PartChanged;
import sandstore.proto.PartQuestion;
import sandstore.wire.NodeId;
import sandstore.wire.error.ErrorText;
import sandstore.wire.part.PartAdvisor;
import sandstore.wire.part.PartKind;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;

/**
 * The parts of one cluster. Nothing of them is stored, so they end with the cluster. Thread-safe.
 */
final class PartHost implements PartAdvisor, AutoCloseable {
  private static final long POLL_MILLIS = 100;

  /** A paused node does not confirm a change, and follows when it runs again. */
  private static final Duration NODES_TIMEOUT = Duration.ofSeconds(3);

  private final Cluster cluster;
  private final Map<PartKind, RunningPart> parts = new ConcurrentHashMap<>();
  private final Table<PartKind, NodeId, NodeQuestions> streams = HashBasedTable.create();
  private final Map<PartKind, Future<?>> watches = new EnumMap<>(PartKind.class);
  private final ScheduledExecutorService timer =
      Executors.newScheduledThreadPool(PartKind.values().length + 1, new DaemonThreads("parts"));

  private PartHost(Cluster cluster) {
    this.cluster = cluster;
  }

  static PartHost of(Cluster cluster) {
    return cluster.resource(PartHost.class, PartHost::new);
  }

  @Override
  public boolean decides(PartKind kind) {
    return working(kind).isPresent();
  }

  private Optional<RunningPart> working(PartKind kind) {
    return get(kind).filter(part -> part.failure().isEmpty());
  }

  /** The part that is in use, or has failed. */
  Optional<RunningPart> get(PartKind kind) {
    return Optional.ofNullable(parts.get(kind));
  }

  @Override
  public Optional<PartAnswer> ask(PartQuestion question) {
    Optional<RunningPart> part = working(PartKind.of(question));
    try {
      return part.isEmpty() ? Optional.empty() : part.get().ask(question).get();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a question never fails", e);
    }
  }

  /**
   * Starts a program, and returns when the running nodes ask it. If it fails its first question,
   * nothing changes.
   *
   * @return the program, which may have failed
   */
  RunningPart use(PartSource source) throws IOException, InterruptedException {
    Optional<List<Long>> version = source.version();
    RunningPart part = start(source);
    if (part.failure().isPresent()) {
      part.close();
      return part;
    }
    cluster.consult(this);
    synchronized (this) {
      stopWatching(source.kind());
      install(part, PartChanged.State.IN_USE);
      watches.put(
          source.kind(),
          PeriodicTask.withFixedDelay(
              timer, new Watch(part, version), POLL_MILLIS, POLL_MILLIS, TimeUnit.MILLISECONDS));
    }
    awaitNodes(connect(source.kind()));
    return part;
  }

  private RunningPart start(PartSource source) throws IOException, InterruptedException {
    RunningPart part = new RunningPart(source, this::failed);
    try {
      part.probe();
      return part;
    } catch (InterruptedException e) {
      part.close();
      throw e;
    }
  }

  private synchronized void install(RunningPart part, PartChanged.State state) {
    if (timer.isShutdown()) {
      part.close();
      return;
    }
    Optional.ofNullable(parts.put(part.source().kind(), part))
        .ifPresent(RunningPart::closeWhenIdle);
    report(part.failure().orElse(part.change(state)));
  }

  private synchronized void failed(RunningPart part) {
    if (parts.containsValue(part)) {
      part.failure().ifPresent(this::report);
    }
  }

  private void report(PartChanged change) {
    cluster.labEvents().report(Event.newBuilder().setPartChanged(change));
  }

  /** Returns to the built-in rule. */
  void off(PartKind kind) throws InterruptedException {
    synchronized (this) {
      stopWatching(kind);
      Optional.ofNullable(parts.remove(kind))
          .ifPresent(part -> {
            part.close();
            report(part.change(PartChanged.State.OFF));
          });
    }
    awaitNodes(connect(kind));
  }

  private void stopWatching(PartKind kind) {
    Optional.ofNullable(watches.remove(kind)).ifPresent(watch -> watch.cancel(true));
  }

  /**
   * Gives each running node a stream while the part works, and ends the streams otherwise. The
   * results complete when the nodes follow.
   */
  private synchronized List<CompletableFuture<Void>> connect(PartKind kind) {
    Map<NodeId, NodeQuestions> open = streams.row(kind);
    if (!kind.isOfNodes() || !decides(kind)) {
      var closing = open.values().stream().map(NodeQuestions::close).toList();
      open.clear();
      return closing;
    }
    open.values().removeIf(NodeQuestions::hasEnded);
    for (NodeView node : cluster.view().running()) {
      if (!open.containsKey(node.id())) {
        NodeQuestions stream = new NodeQuestions(node.id(), () -> working(kind));
        open.put(node.id(), stream);
        stream.open(cluster.calls(), kind);
      }
    }
    return open.values().stream().map(NodeQuestions::confirmed).toList();
  }

  private static void awaitNodes(List<CompletableFuture<Void>> nodes) throws InterruptedException {
    try {
      CompletableFuture.allOf(nodes.toArray(CompletableFuture[]::new))
          .completeOnTimeout(null, NODES_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
          .get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a stream ends without an exception", e);
    }
  }

  /**
   * Connects new nodes, and loads a saved file again. It polls, because shared folders and WSL
   * report no changes.
   */
  private final class Watch implements Runnable {
    private RunningPart part;
    private Optional<List<Long>> loaded;
    private Optional<List<Long>> seen;

    Watch(RunningPart part, Optional<List<Long>> version) {
      this.part = part;
      loaded = version;
      seen = version;
    }

    @Override
    public void run() {
      Optional<List<Long>> before = seen;
      seen = part.source().version();
      try {
        if (seen.isPresent() && seen.equals(before) && !seen.equals(loaded)) {
          loaded = seen;
          reload();
        }
      } catch (IOException e) {
        part.fail("its new version cannot be started: " + ErrorText.of(e), List.of());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
      var _ = connect(part.source().kind());
    }

    /** The old version decides until the new one has answered. */
    private void reload() throws IOException, InterruptedException {
      RunningPart next = start(part.source());
      synchronized (PartHost.this) {
        if (parts.containsValue(part)) {
          part = next;
          install(next, PartChanged.State.RELOADED);
        } else {
          next.close();
        }
      }
    }
  }

  @Override
  public synchronized void close() {
    timer.shutdownNow();
    parts.values().forEach(RunningPart::close);
    parts.clear();
    streams
        .values()
        .forEach(stream -> {
          var _ = stream.close();
        });
  }
}
