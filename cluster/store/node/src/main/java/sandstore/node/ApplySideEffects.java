package sandstore.node;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.journal.Journal;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.Namespace.Effect;
import sandstore.node.observe.EventReporter;
import sandstore.node.repair.GarbageDisposal;
import sandstore.node.repair.ReplicaDifferences;
import sandstore.proto.ChunkId;
import sandstore.proto.Event;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;

/**
 * What happens on this node when the state machine applies an entry: it reports an event, and moves
 * chunks to the trash that no file version needs any more. A chunk is garbage only after the entry
 * that marks it was applied here.
 */
@RealTime("it only batches work of the disk; the trash ages by the cluster's clock")
final class ApplySideEffects implements Consumer<Effect>, AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(ApplySideEffects.class);

  /** Chunks stay in the trash for this time. */
  private static final long TRASH_MILLIS = 60_000;

  /** Without this limit, a minute of overwrites would keep tens of gigabytes on each node. */
  private static final long TRASH_BYTES = 256 << 20;

  private static final long EMPTY_EVERY_MILLIS = 10_000;

  /** New chunks wait while a group goes to the trash, so a group is small. */
  private static final int CHUNKS_PER_FORCE = 32;

  /** Under many overwrites, the chunks of this time share one force. */
  private static final long TRASH_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  private final List<List<ChunkId>> queued = new ArrayList<>(); // guards itself and nextTrashNanos
  private long nextTrashNanos = System.nanoTime();
  private final NodeId self;
  private final EventReporter reporter;
  private final ChunkStore chunks;
  private final ReplicaDifferences differences;
  private final CompletableFuture<Journal> journal = new CompletableFuture<>();
  private final ScheduledExecutorService janitor =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("janitor"));

  ApplySideEffects(
      NodeId self, EventReporter reporter, ChunkStore chunks, ReplicaDifferences differences) {
    this.self = self;
    this.reporter = reporter;
    this.chunks = chunks;
    this.differences = differences;
    var unused =
        PeriodicTask.withFixedDelay(
            janitor,
            this::deleteOldFiles,
            EMPTY_EVERY_MILLIS,
            EMPTY_EVERY_MILLIS,
            TimeUnit.MILLISECONDS);
  }

  /** Sets the journal that decides which chunks are garbage. Until then none is deleted. */
  void setJournal(Journal started) {
    journal.complete(started);
  }

  @Override
  public void accept(Effect effect) {
    reporter.report(event(effect)); // before the events of the chunks
    if (effect instanceof Effect.Garbage garbage) {
      queue(garbage.chunks());
    } else if (effect instanceof Effect.Placed placed) {
      ChunkKey chunk = ChunkKey.of(placed.chunk());
      List<NodeId> nodes =
          chunk.fragment() == 0
              ? placed.replicas()
              : List.of(placed.replicas().get(chunk.fragment() - 1));
      differences.placed(chunk, nodes, chunks.has(chunk));
      if (!nodes.contains(self)) {
        Runnable drop = () -> chunks.dropQuarantined(chunk, "there are enough sound copies");
        janitor.execute(() -> run("clear " + chunk + " from the quarantine", drop));
      }
    }
  }

  private static Event.Builder event(Effect effect) {
    Event.Builder event = Event.newBuilder();
    if (effect instanceof Effect.Committed e) {
      event
          .getFileCommittedBuilder()
          .setIndex(e.index())
          .setPath(e.file().getPath())
          .setLength(e.file().getLength())
          .setChunks(e.file().getChunkCount())
          .setEtag(e.file().getEtag())
          .setVersion(e.file().getVersion())
          .addAllUploads(e.uploads())
          .addAllShifts(e.shifts())
          .setOrigin(e.origin());
      if (e.file().hasPolicy()) {
        event.getFileCommittedBuilder().setPolicy(e.file().getPolicy());
      }
    } else if (effect instanceof Effect.Removed e) {
      event.getFileRemovedBuilder().setIndex(e.index()).setPath(e.path()).setFiles(e.files());
    } else if (effect instanceof Effect.Renamed e) {
      event
          .getFileRenamedBuilder()
          .setIndex(e.index())
          .setFrom(e.from())
          .setTo(e.to())
          .setReplaced(e.replaced())
          .addAllRenumbered(e.renumbered().keySet())
          .addAllVersions(e.renumbered().values());
    } else if (effect instanceof Effect.Opened e) {
      event
          .getSessionOpenedBuilder()
          .setIndex(e.index())
          .setSession(e.session())
          .setClient(e.client());
    } else if (effect instanceof Effect.Registered e) {
      event
          .getMemberRegisteredBuilder()
          .setIndex(e.index())
          .setNode(e.node().name())
          .setGeneration(e.generation())
          .setIncarnation(e.incarnation());
    } else if (effect instanceof Effect.Admitted e) {
      event
          .getMemberAdmittedBuilder()
          .setIndex(e.index())
          .setNode(e.node().name())
          .setGeneration(e.generation())
          .setZone(e.zone())
          .setForgotten(e.forgotten());
    } else if (effect instanceof Effect.Retired e) {
      event
          .getMemberRetiredBuilder()
          .setIndex(e.index())
          .setNode(e.node().name())
          .setGeneration(e.generation())
          .setForgotten(e.forgotten());
    } else if (effect instanceof Effect.Expired e) {
      event.getSessionExpiredBuilder().setIndex(e.index()).setSession(e.session());
    } else if (effect instanceof Effect.Garbage e) {
      event
          .getGarbageMarkedBuilder()
          .setIndex(e.index())
          .setChunks(e.chunks().size())
          .setKept(e.kept());
    } else if (effect instanceof Effect.Placed e) {
      event
          .getReplicasReplacedBuilder()
          .setIndex(e.index())
          .setId(e.chunk())
          .addAllReplicas(e.replicas().stream().map(NodeId::name).toList());
    } else if (effect instanceof Effect.Draining e) {
      event.getDrainingSetBuilder().setIndex(e.index()).setNode(e.node().name()).setOn(e.on());
    }
    return event;
  }

  private void queue(List<ChunkId> garbage) {
    synchronized (queued) {
      if (queued.isEmpty()) {
        var unused =
            janitor.schedule(
                this::trashQueued, nextTrashNanos - System.nanoTime(), TimeUnit.NANOSECONDS);
      }
      queued.add(garbage);
    }
  }

  private void trashQueued() {
    List<List<ChunkId>> taken;
    synchronized (queued) {
      taken = List.copyOf(queued);
      queued.clear();
      nextTrashNanos = System.nanoTime() + TRASH_PAUSE_NANOS;
    }
    Iterables.partition(Iterables.concat(taken), CHUNKS_PER_FORCE).forEach(this::trash);
  }

  /** A restart applies old entries again, so only the current namespace decides. */
  private void trash(List<ChunkId> ids) {
    Namespace namespace = journal.join().readLocal().namespace();
    List<ChunkKey> garbage =
        ids.stream().filter(id -> !namespace.isReferenced(id)).map(ChunkKey::of).toList();
    new GarbageDisposal(chunks, differences).dispose(garbage);
  }

  private void deleteOldFiles() {
    run("empty the trash", () -> chunks.emptyTrash(TRASH_MILLIS, TRASH_BYTES));
    try {
      chunks.retryDeletions();
    } catch (IOException e) {
      LOG.warn("failed again to delete a chunk file: {}", e.getMessage());
    }
  }

  /** Logs a failure, so that the janitor continues with its other work. */
  private static void run(String what, Runnable action) {
    try {
      action.run();
    } catch (StoreException e) {
      LOG.warn("failed to {}", what, e);
    }
  }

  @Override
  public void close() {
    janitor.shutdownNow();
  }
}
