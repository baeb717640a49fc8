package sandstore.node.repair;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Collectors;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.observe.EventReporter;
import sandstore.proto.Event;
import sandstore.proto.ReportRequest;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.clock.ClusterClock;

/**
 * The differences between the replicas on this node's disk and the namespace. The chunk store
 * reports changes of the disk, the state machine those of the namespace. {@link #sweep} compares
 * only the chunks that may differ, so its cost depends on the number of differences, not of chunks.
 * Thread-safe.
 *
 * <p>There are three kinds of differences:
 *
 * <ul>
 *   <li><em>Faulty</em>: the namespace lists this node, but its replica is missing or damaged.
 *   <li><em>Unlisted</em>: a file has the chunk, but the namespace lists only other nodes.
 *   <li><em>Unclaimed</em>: no file has the chunk. Every chunk begins like this, because it is
 *       stored before its file is committed. It is an orphan if its upload stays inactive.
 * </ul>
 */
public final class ReplicaDifferences {
  private final NodeId self;
  private final ClusterClock clock;
  // These collections are linked, because they can hold all chunks for a moment after a start.
  // A plain hash table never shrinks, so each later sweep would visit all its empty buckets.
  private final Set<ChunkKey> faulty = new LinkedHashSet<>();
  private final Set<ChunkKey> unlisted = new LinkedHashSet<>();
  private final Set<ChunkKey> unclaimed = new LinkedHashSet<>();

  /** Faulty replicas that the disk failed to read. They may be intact. */
  private final Set<ChunkKey> readErrors = new LinkedHashSet<>();

  /** Replicas whose read error has passed, until the leader has acknowledged that. */
  private final Set<ChunkKey> readableAgain = new LinkedHashSet<>();

  /** When the newest chunk of each upload was stored. */
  private final Map<String, Long> uploadNanos = new LinkedHashMap<>();

  private final AtomicBoolean allUnknown = new AtomicBoolean(true);

  public ReplicaDifferences(NodeId self, ClusterClock clock) {
    this.clock = clock;
    this.self = self;
  }

  /** Returns a reporter that passes events on, and records changes of chunks on the disk. */
  public EventReporter observing(EventReporter reporter) {
    return event -> {
      reporter.report(event);
      record(event);
    };
  }

  /** Raft's events pass here, too. They take no lock, because a sweep can hold it for long. */
  private void record(Event.Builder event) {
    switch (event.getKindCase()) {
      case CHUNK_STORED -> stored(ChunkKey.of(event.getChunkStored().getId()));
      case REPLICA_REPAIRED -> compareAgain(ChunkKey.of(event.getReplicaRepaired().getId()));
      case CHUNK_TRASHED -> removed(ChunkKey.of(event.getChunkTrashed().getId()));
      case REPLICA_CORRUPT -> damaged(ChunkKey.of(event.getReplicaCorrupt().getId()));
      case SNAPSHOT_INSTALLED, ENTRIES_TRUNCATED -> allUnknown.set(true);
      default -> {}
    }
  }

  private synchronized void stored(ChunkKey chunk) {
    compareAgain(chunk);
    uploadNanos.put(chunk.upload(), clock.nanos());
  }

  /** The node has a file of the chunk. The next sweep looks for it in the namespace. */
  synchronized void compareAgain(ChunkKey chunk) {
    faulty.remove(chunk);
    unclaimed.add(chunk);
  }

  /**
   * Returns whether all chunks must be compared, because the node has just started, has discarded
   * entries, or has installed a snapshot. The next call returns false.
   */
  boolean takeAllUnknown() {
    return allUnknown.getAndSet(false);
  }

  /** The replica is damaged or missing. The next sweep finds out whether the namespace lists it. */
  synchronized void damaged(ChunkKey chunk) {
    removed(chunk);
    faulty.add(chunk);
    readErrors.remove(chunk);
    readableAgain.remove(chunk);
  }

  /** The disk failed to read the replica. It is faulty until it is {@link #verified}. */
  synchronized void readFailed(ChunkKey chunk) {
    damaged(chunk);
    readErrors.add(chunk);
  }

  /** The replica was read whole, and is intact. */
  synchronized void verified(ChunkKey chunk) {
    if (readErrors.remove(chunk)) {
      compareAgain(chunk);
      readableAgain.add(chunk);
    }
  }

  /** The replicas with a read error; the one that failed last comes last. */
  synchronized List<ChunkKey> readErrors() {
    readErrors.retainAll(faulty);
    return List.copyOf(readErrors);
  }

  /** Adds the next differences to a report, at most so many of each kind. */
  synchronized void addTo(ReportRequest.Builder report, int atMost) {
    for (ChunkKey chunk : faulty(atMost)) {
      report.addFaulty(chunk.toProto());
      if (readErrors.contains(chunk)) {
        report.addReadErrors(chunk.toProto());
      }
    }
    unlisted(atMost).forEach(chunk -> report.addUnlisted(chunk.toProto()));
    readableAgain.stream().limit(atMost).forEach(chunk -> report.addReadableAgain(chunk.toProto()));
  }

  /** The leader has received this report. */
  void acknowledged(ReportRequest report) {
    if (report.getReadableAgainCount() > 0) { // the usual reply must not wait for a sweep
      synchronized (this) {
        report.getReadableAgainList().forEach(id -> readableAgain.remove(ChunkKey.of(id)));
      }
    }
  }

  /** No file has the chunk any more, so none of its fragments is missing. */
  synchronized void forget(ChunkKey chunk) {
    for (int fragment = 1;
        !(faulty.isEmpty() && unclaimed.isEmpty()) && fragment <= ChunkKey.MAX_FRAGMENT;
        fragment++) {
      faulty.remove(chunk.withFragment(fragment));
      removed(chunk.withFragment(fragment));
    }
  }

  /** The chunk is no longer on the disk, and need not be there. */
  synchronized void removed(ChunkKey chunk) {
    unclaimed.remove(chunk);
    unlisted.remove(chunk);
  }

  /**
   * The namespace lists other nodes for a chunk than before.
   *
   * @param isHere whether this node has the chunk
   */
  public synchronized void placed(ChunkKey chunk, List<NodeId> replicas, boolean isHere) {
    if (isHere) {
      unclaimed.add(chunk); // the next sweep decides
    } else if (replicas.contains(self)) {
      faulty.add(chunk);
    } else {
      faulty.remove(chunk);
    }
  }

  /** The chunk was found when all files on the disk were listed. */
  synchronized void found(ChunkKey chunk, long nowNanos) {
    unclaimed.add(chunk);
    uploadNanos.putIfAbsent(chunk.upload(), nowNanos);
  }

  /** Compares all chunks that may differ with this namespace. */
  synchronized void sweep(Namespace namespace, long nowNanos) {
    for (ChunkKey chunk : List.copyOf(faulty)) {
      PlacedChunk placed = namespace.chunk(chunk.toProto());
      if (placed == null || !placed.lists(self, chunk)) {
        compareAgain(chunk); // a damaged file may still be in quarantine
      }
    }
    List<ChunkKey> inDoubt = new ArrayList<>(unclaimed);
    inDoubt.addAll(unlisted);
    for (ChunkKey chunk : inDoubt) {
      PlacedChunk placed = namespace.chunk(chunk.toProto());
      removed(chunk);
      if (placed == null) {
        unclaimed.add(chunk);
      } else if (!placed.lists(self, chunk)) {
        unlisted.add(chunk);
      }
    }
    Set<String> uploads = unclaimed.stream().map(ChunkKey::upload).collect(Collectors.toSet());
    uploadNanos.keySet().retainAll(uploads);
    uploads.forEach(upload -> uploadNanos.putIfAbsent(upload, nowNanos));
  }

  synchronized boolean isEmpty() {
    return faulty.isEmpty() && unlisted.isEmpty() && unclaimed.isEmpty();
  }

  synchronized List<ChunkKey> faulty(int atMost) {
    return nextPage(faulty, atMost);
  }

  synchronized List<ChunkKey> unlisted(int atMost) {
    return nextPage(unlisted, atMost);
  }

  /** Moves the returned chunks to the end, so that chunks beyond repair cannot hide the others. */
  private static List<ChunkKey> nextPage(Set<ChunkKey> chunks, int atMost) {
    List<ChunkKey> page = chunks.stream().limit(atMost).toList();
    page.forEach(chunks::remove);
    chunks.addAll(page);
    return page;
  }

  /** Unclaimed chunks whose upload has stored nothing for at least this time, sorted. */
  public synchronized List<ChunkKey> orphans(long inactiveNanos) {
    long now = clock.nanos();
    return unclaimed.stream()
        .filter(c -> now - uploadNanos.getOrDefault(c.upload(), now) >= inactiveNanos)
        .sorted()
        .toList();
  }
}
