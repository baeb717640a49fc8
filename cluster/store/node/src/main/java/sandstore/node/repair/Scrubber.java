package sandstore.node.repair;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.OptionalInt;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.chunk.ChunkStore;
import sandstore.node.journal.Journal;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.observe.EventReporter;
import sandstore.proto.BeginResponse;
import sandstore.proto.Event;
import sandstore.proto.Failure;
import sandstore.proto.ScrubProgress;
import sandstore.proto.Work;
import sandstore.wire.Channels;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.TokenBucket;

/**
 * Reads all replicas that this node should have, and compares them with the metadata. So the node
 * finds a damaged replica while other nodes still have sound ones. Only one scrub runs at a time,
 * on a thread of its own.
 *
 * <p>The metadata has no checksum of a fragment. A fragment that matches its own checksums can
 * still be wrong, and no healthy read uses a parity. So a scrub of parities computes each fragment
 * from the others.
 */
final class Scrubber {
  private static final Logger LOG = LoggerFactory.getLogger(Scrubber.class);

  /** The rate of a scheduled scrub. */
  private static final long GENTLE_BYTES_PER_SECOND = 32L << 20;

  private static final long UNLIMITED = Long.MAX_VALUE / 4;
  private static final long PAUSE_MILLIS = 20;
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(3);

  private final NodeId self;
  private final ChunkStore store;
  private final Channels channels;
  private final Journal journal;
  private final ReplicaDifferences differences;
  private final EventReporter reporter;
  private final AtomicBoolean running = new AtomicBoolean();
  private final AtomicBoolean retrying = new AtomicBoolean();
  private long retriedNanos;
  private volatile boolean closed;

  Scrubber(
      NodeId self,
      ChunkStore store,
      Channels channels,
      Journal journal,
      ReplicaDifferences differences,
      EventReporter reporter) {
    this.self = self;
    this.store = store;
    this.channels = channels;
    this.journal = journal;
    this.differences = differences;
    this.reporter = reporter;
    this.retriedNanos = channels.clock().nanos();
  }

  /**
   * Starts a scrub.
   *
   * @param gentle whether to limit the rate, so that clients can use the disk
   * @param parity whether to compare each fragment with the other fragments of its chunk
   * @return the number and the bytes of the replicas to read
   * @throws DefiniteFailure if a scrub is running
   */
  BeginResponse begin(boolean gentle, boolean parity) {
    Namespace namespace = journal.readLocal().namespace(); // throws in quarantine
    if (!running.compareAndSet(false, true)) {
      throw new DefiniteFailure(Failure.Code.ALREADY_EXISTS, self + " is being scrubbed already");
    }
    BeginResponse all =
        BeginResponse.newBuilder()
            .setChunks(namespace.replicaCounts().chunksOn(self))
            .setBytes(namespace.replicaCounts().bytesOn(self))
            .build();
    Runnable scrub =
        () -> {
          try {
            scrub(namespace, all, gentle ? GENTLE_BYTES_PER_SECOND : UNLIMITED, parity);
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          } finally {
            running.set(false);
          }
        };
    new DaemonThreads("scrub").newThread(scrub).start();
    return all;
  }

  /** Starts a scheduled scrub. */
  void beginUnlessRunning() {
    if (!running.get()) {
      var unused = begin(true, true);
    }
  }

  /**
   * Reads the replicas with a read error again, every few seconds, because such an error can pass.
   */
  void retryReadErrors(long nowNanos) {
    if (nowNanos - retriedNanos < RETRY_NANOS) {
      return;
    }
    retriedNanos = nowNanos;
    List<ChunkKey> keys = differences.readErrors();
    if (!keys.isEmpty()) {
      Namespace namespace = journal.readLocal().namespace();
      if (retrying.compareAndSet(false, true)) {
        new DaemonThreads("scrub").newThread(() -> retry(keys, namespace)).start();
      }
    }
  }

  /** Stops at the first failure, so that a broken disk gets one read in each round. */
  private void retry(List<ChunkKey> keys, Namespace namespace) {
    TaskProgress unreported = new TaskProgress("scrub", work -> {});
    try {
      for (ChunkKey key : keys) {
        PlacedChunk chunk = namespace.chunk(key.toProto());
        if (closed
            || (chunk != null && chunk.lists(self, key) && !isSound(chunk, false, unreported))) {
          return;
        }
      }
    } finally {
      retrying.set(false);
    }
  }

  @RealTime("a scrub that has begun is work of the disk")
  private void scrub(Namespace namespace, BeginResponse all, long bytesPerSecond, boolean parity)
      throws InterruptedException {
    TaskProgress progress = new TaskProgress("scrub", this::reportProgress);
    TokenBucket bucket = new TokenBucket(0);
    progress.begin(System.nanoTime());
    long left = all.getChunks();
    long bytesLeft = all.getBytes();
    List<PlacedChunk> chunks = new ArrayList<>();
    namespace.forEachChunk(chunk -> {
      if (chunk.replicas().contains(self)) {
        chunks.add(chunk);
      }
    });
    for (PlacedChunk chunk : chunks) {
      while (!closed && !bucket.take(chunk.length(), bytesPerSecond, System.nanoTime())) {
        TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
      }
      if (closed) {
        return; // the scrub has not finished
      }
      if (isSound(chunk, parity, progress)) {
        progress.done(chunk.bytesOnNode());
      } else if (isListed(chunk.keyOn(self))) {
        progress.failed("");
        progress.done(chunk.bytesOnNode());
      }
      left--;
      bytesLeft -= chunk.bytesOnNode();
      progress.update(left, bytesLeft, false, System.nanoTime());
    }
    progress.update(0, 0, true, System.nanoTime());
  }

  private void reportProgress(Work work) {
    reporter.report(Event.newBuilder().setScrubProgress(ScrubProgress.newBuilder().setWork(work)));
  }

  /** False if the replica is damaged or missing. That is no fault if it is no longer listed. */
  private boolean isSound(PlacedChunk chunk, boolean parity, TaskProgress progress) {
    ChunkKey key = chunk.keyOn(self);
    try {
      if (key.fragment() == 0) {
        store.verifier().check(key, chunk.length(), chunk.crc32c());
        differences.verified(key);
        return true;
      }
      int own = store.verifier().checkFragment(key, chunk.bytesOnNode());
      int right = parity ? computedChecksum(chunk, key, progress).orElse(own) : own;
      if (right != own) {
        store.verifier().check(key, chunk.bytesOnNode(), right); // moves it to quarantine
      }
      differences.verified(key);
      return true;
    } catch (StoreException e) {
      if (isListed(key)) {
        LOG.info("scrub: {}", e.getMessage());
        if (e.code() == Failure.Code.DISK_FAILED) {
          differences.readFailed(key);
        } else {
          differences.damaged(key);
        }
      }
      return false;
    }
  }

  private boolean isListed(ChunkKey key) {
    PlacedChunk current = journal.readLocal().namespace().chunk(key.toProto());
    return current != null && current.lists(self, key);
  }

  /**
   * The checksum that this node's fragment must have; empty if the others do not give the chunk.
   */
  private OptionalInt computedChecksum(PlacedChunk chunk, ChunkKey key, TaskProgress progress) {
    List<NodeId> ownLast =
        chunk.nodes().stream().sorted(Comparator.comparing(self::equals)).toList();
    try {
      var rebuild = new FragmentRebuild(channels, chunk.toProto(), key.fragment());
      return OptionalInt.of(rebuild.run(ownLast, () -> new FragmentRebuild.Target() {}).crc32c());
    } catch (StoreException e) {
      if (journal.readLocal().namespace().isReferenced(key.toProto())) {
        progress.warn(String.valueOf(e.getMessage()));
      }
      return OptionalInt.empty();
    }
  }

  void close() {
    closed = true;
  }
}
