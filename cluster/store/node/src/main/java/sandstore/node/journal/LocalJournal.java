package sandstore.node.journal;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.disk.Disk;
import sandstore.node.metadata.DamagedSnapshotException;
import sandstore.node.metadata.Namespace;
import sandstore.proto.Failure;
import sandstore.proto.LogItem;
import sandstore.proto.NodeState;
import sandstore.proto.Operation;
import sandstore.proto.Role;
import sandstore.wire.NodeId;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.clock.RealTime;
import sandstore.wire.error.ErrorText;
import sandstore.wire.transport.DaemonThreads;

/**
 * The journal of topology {@code basic}: one log on one disk.
 *
 * <p>One thread takes the waiting proposals, appends them as a batch, forces the log once, applies
 * them, and answers. So an operation is durable before it is visible or acknowledged.
 *
 * <p>Every 20,000 entries, another thread saves the immutable namespace as a snapshot, and compacts
 * the log. The last 1,000 entries stay, so that users can inspect them.
 *
 * <p>After a disk error, the batch may or may not be durable. The node reports the error, answers
 * with an unknown outcome, and halts.
 */
public final class LocalJournal implements Journal {
  private static final Logger LOG = LoggerFactory.getLogger(LocalJournal.class);
  private static final long TERM = 1;
  private static final int SNAPSHOT_EVERY = 20_000;
  private static final int ENTRIES_KEPT = 1_000;

  private final JournalContext context;
  private final NodeId self;
  private final Disk disk;
  private final JournalEvents events;
  private final Path folder;
  private final Path snapshotFile;
  private final Path unfinishedSnapshot;
  private final int snapshotEvery;
  private final int entriesKept;
  private final ProposalQueue queue = new ProposalQueue();
  private final Thread writer = new Thread(this::writeLoop, "journal");
  private final ExecutorService snapshotter =
      Executors.newSingleThreadExecutor(new DaemonThreads("snapshot"));

  private volatile @Nullable RecordLog log;
  private volatile Namespace applied = Namespace.EMPTY;
  private volatile long snapshotIndex;
  private long snapshotAsked; // used only by the writer thread

  public LocalJournal(JournalContext context) {
    this(context, SNAPSHOT_EVERY, ENTRIES_KEPT);
  }

  LocalJournal(JournalContext context, int snapshotEvery, int entriesKept) {
    this.context = context;
    this.self = context.settings().node();
    this.disk = context.disk();
    this.events = context.events();
    this.folder = context.settings().folder().resolve("journal");
    this.snapshotFile = folder.resolve("snapshot");
    this.unfinishedSnapshot = folder.resolve("snapshot.tmp");
    this.snapshotEvery = snapshotEvery;
    this.entriesKept = entriesKept;
    writer.setDaemon(true);
  }

  private RecordLog log() {
    return Objects.requireNonNull(log, "not started");
  }

  @Override
  public void start() throws IOException {
    disk.makeFolders(folder);
    Namespace snapshot = loadSnapshot();
    log = RecordLog.open(disk, folder.resolve("log"));
    applied = replay(snapshot);
    snapshotIndex = snapshot == null ? 0 : snapshot.lastIndex();
    snapshotAsked = snapshotIndex;
    events.roleChanged(Role.SINGLE, TERM, self.name(), "alone");
    if (applied.lastIndex() > 0) {
      events.applied(applied);
    }
    queue.open();
    writer.start();
  }

  /** Returns null if there is no snapshot. Deletes an unfinished one. */
  private @Nullable Namespace loadSnapshot() throws IOException {
    disk.delete(unfinishedSnapshot);
    if (!disk.exists(snapshotFile)) {
      return null;
    }
    try {
      return NamespaceFile.read(disk, snapshotFile).namespace();
    } catch (DamagedSnapshotException e) {
      throw new QuarantinedException("snapshot", "the snapshot is damaged: " + e.getMessage());
    }
  }

  /** Replaces the snapshot atomically, and returns its size in bytes. Durable on return. */
  private long saveSnapshot(Namespace namespace) throws IOException {
    long bytes = NamespaceFile.write(disk, unfinishedSnapshot, ByteString.EMPTY, namespace);
    disk.rename(unfinishedSnapshot, snapshotFile);
    disk.forceFolder(folder);
    return bytes;
  }

  private Namespace replay(@Nullable Namespace snapshot) throws IOException {
    try {
      return NamespaceReplay.of(log(), snapshot, context.effects());
    } catch (IOException | RuntimeException e) {
      log().close();
      throw e;
    }
  }

  @Override
  public CompletableFuture<Outcome> propose(Operation operation) {
    return queue.add(operation);
  }

  private void writeLoop() {
    List<ProposalQueue.Proposal> batch = List.of();
    try {
      for (batch = queue.take(); !batch.isEmpty(); batch = queue.take()) {
        append(batch);
        apply(batch);
        snapshotIfDue();
      }
    } catch (IOException e) {
      fail(e, batch);
    } catch (InterruptedException e) {
      fail(new IOException("the journal's thread was interrupted", e), batch);
    } catch (RuntimeException e) {
      // A bug: the state may be partly updated.
      fail(new IOException("the journal cannot go on", e), batch);
    }
  }

  private void append(List<ProposalQueue.Proposal> batch) throws IOException {
    long first = log().lastIndex() + 1;
    List<RecordLog.Entry> entries = new ArrayList<>(batch.size());
    for (ProposalQueue.Proposal p : batch) {
      entries.add(new RecordLog.Entry(first + entries.size(), TERM, p.operation().toByteArray()));
    }
    log().append(entries);
    events.appended(log(), entries);
  }

  /** All of the batch is visible before any of it is answered. */
  private void apply(List<ProposalQueue.Proposal> batch) {
    Namespace namespace = applied;
    List<Outcome> outcomes = new ArrayList<>(batch.size());
    List<Namespace.Effect> effects = new ArrayList<>();
    for (ProposalQueue.Proposal p : batch) {
      long index = namespace.lastIndex() + 1;
      Namespace.Step step = namespace.apply(p.operation(), index);
      namespace = step.next();
      outcomes.add(new Outcome(step.result(), index, TERM));
      effects.addAll(step.effects());
    }
    context.breakpoints().committed(namespace.lastIndex());
    applied = namespace;
    effects.forEach(context.effects());
    events.applied(namespace);
    for (int i = 0; i < batch.size(); i++) {
      batch.get(i).outcome().complete(outcomes.get(i));
    }
  }

  private void snapshotIfDue() {
    Namespace namespace = applied;
    if (namespace.lastIndex() - snapshotAsked >= snapshotEvery) {
      snapshotAsked = namespace.lastIndex();
      snapshotter.execute(() -> snapshot(namespace));
    }
  }

  private void snapshot(Namespace namespace) {
    long index = namespace.lastIndex();
    try {
      long bytes = saveSnapshot(namespace);
      snapshotIndex = index;
      events.snapshotSaved(index, TERM, bytes, namespace.stateHash());
      log().truncatePrefix(Math.max(log().firstIndex(), index + 1 - entriesKept));
      events.compacted(log().firstIndex());
    } catch (IOException e) {
      fail(e, List.of());
    } catch (RuntimeException e) {
      fail(new IOException("the snapshot cannot be written", e), List.of());
    }
  }

  private void fail(IOException e, List<ProposalQueue.Proposal> batch) {
    LOG.error("the journal stops", e);
    events.report(JournalEvents.diskFailed("journal", e));
    queue.close(Failure.Code.DISK_FAILED, "the node's disk failed: " + ErrorText.of(e));
    String problem = "the disk failed while this was written: " + ErrorText.of(e);
    var unknown = new UnknownOutcome(Failure.Code.DISK_FAILED, problem, e);
    batch.forEach(p -> p.outcome().completeExceptionally(unknown));
    context.fatal().run();
  }

  @Override
  public CompletableFuture<Reading> readLinearizable() {
    return CompletableFuture.completedFuture(readLocal());
  }

  @Override
  public Reading readLocal() {
    Namespace namespace = applied;
    return new Reading(namespace, namespace.lastIndex(), 0, false);
  }

  @Override
  public NodeId leader() {
    return self;
  }

  @Override
  public boolean leads() {
    return true;
  }

  @Override
  public void describe(NodeState.Builder state) {
    JournalEvents.describe(state, log(), applied).setSnapshotIndex(snapshotIndex);
    state.setRole(Role.SINGLE).setTerm(TERM).setLeader(self.name()).addVoters(self.name());
  }

  @Override
  public List<LogItem> entries(long first, int limit) {
    return LogItemFormat.list(log(), first, limit);
  }

  @Override
  public String elect() {
    return self + " is alone: there is no election";
  }

  /** Finishes the current batch, and refuses the waiting operations. */
  @Override
  @RealTime("a node must be able to end during a stop")
  public void close() {
    queue.close(Failure.Code.UNREACHABLE, self + " is stopping");
    try {
      writer.join(); // it may still ask for a snapshot
      snapshotter.shutdown();
      if (!snapshotter.awaitTermination(30, TimeUnit.SECONDS)) {
        LOG.warn("closing the log while a snapshot is still being saved");
      }
      if (log != null) {
        log().close();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (IOException e) {
      LOG.warn("failed to close the log", e);
    }
  }
}
