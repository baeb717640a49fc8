// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import com.google.common.collect.Iterables;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.Streams;
import com.google.common.collect.TreeBasedTable;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import sandstore.proto.CatchUpAdvanced;
import sandstore.proto.Dot;
import sandstore.proto.Event;
import sandstore.proto.KeyVersions;
import sandstore.proto.ReplicaReport;
import sandstore.proto.ReplicaTotals;
import sandstore.proto.VersionsStored;
import sandstore.wire.NodeId;

/**
 * The keys and hints of one node. Their summaries and the Merkle trees are in memory, and the host
 * has the values. Each change is saved and reported.
 */
final class LocalKeys {
  private static final int NAMED_KEYS = 3;

  private record Stored(KeyVersions summary, long hash, long sinceNanos) {}

  private final NodeId self;
  private final HashRing ring;
  private final ReplicaHost host;
  private final NavigableMap<String, Stored> keys = new TreeMap<>();
  private final NavigableSet<String> tombstones = new TreeSet<>();
  private final Set<String> oversized = new TreeSet<>();
  private final SetMultimap<Integer, String> leaves = LinkedHashMultimap.create();
  private final TreeBasedTable<String, String, KeyVersions> hints = TreeBasedTable.create();
  private final Map<NodeId, MerkleTree> trees = new TreeMap<>();
  private final CatchUp catchUp;
  private ReplicaReport recent = ReplicaReport.getDefaultInstance();
  private long conflicts;
  private long bytes;
  private long lastHintNanos;

  LocalKeys(NodeId self, HashRing ring, ReplicaHost host, ReplicaStart start) {
    this.self = self;
    this.ring = ring;
    this.host = host;
    for (NodeId peer : ring.nodes()) {
      if (!peer.equals(self)) {
        trees.put(peer, new MerkleTree());
      }
    }
    catchUp = new CatchUp(start.wiped() ? trees.keySet() : Set.of());
    start.saved().forEach(this::index);
    lastHintNanos = host.nanos();
  }

  /** What the node has of a key, or of its hint for a replica; without values. */
  KeyVersions summary(String key, String hintFor) {
    Stored own = keys.get(key);
    KeyVersions found =
        !hintFor.isEmpty() ? hints.get(hintFor, key) : own == null ? null : own.summary();
    return found != null ? found : KeyVersions.newBuilder().setKey(key).setHintFor(hintFor).build();
  }

  /** The same with the values. */
  KeyVersions load(String key, String hintFor) {
    KeyVersions summary = summary(key, hintFor);
    return Siblings.bytes(summary) == 0 ? summary : host.load(summary);
  }

  /** The same with the values if they are small. The receiver of a batch fetches large ones. */
  KeyVersions loadForBatch(String key, String hintFor) {
    KeyVersions summary = summary(key, hintFor);
    return Siblings.bytes(summary) > ValueLimits.BATCHED_VALUE_BYTES ? summary : load(key, hintFor);
  }

  /** The summaries of the node's own versions of a key and of its hints, as far as they exist. */
  List<KeyVersions> all(String key) {
    return Stream.concat(Stream.of(summary(key, "")), hints.column(key).values().stream())
        .filter(state -> state.getVersionsCount() > 0)
        .toList();
  }

  long hash(String key) {
    Stored stored = keys.get(key);
    return stored == null ? 0 : stored.hash();
  }

  /** Saves a state, and reports it with the fields that the caller has set. */
  void save(KeyVersions state, VersionsStored.Builder event) {
    KeyVersions summary = Siblings.summary(state);
    Set<Dot> kept = Siblings.dots(summary);
    summary(state.getKey(), state.getHintFor()).getVersionsList().stream()
        .filter(version -> !kept.contains(version.getDot()))
        .forEach(event::addReplaced);
    host.save(state);
    index(summary);
    host.report(Event.newBuilder().setVersionsStored(event.setState(summary).setTotals(totals())));
  }

  void remove(KeyVersions state, VersionsStored.Cause cause) {
    save(
        state.toBuilder().clearVersions().clearVector().build(),
        VersionsStored.newBuilder().setCause(cause));
  }

  private void index(KeyVersions summary) {
    String key = summary.getKey();
    boolean exists = summary.getVersionsCount() > 0;
    recent = RecentKeys.after(recent, summary);
    if (!summary.getHintFor().isEmpty()) {
      lastHintNanos = host.nanos();
      var _ =
          exists
              ? hints.put(summary.getHintFor(), key, summary)
              : hints.remove(summary.getHintFor(), key);
      return;
    }
    KeyVersions before = summary(key, "");
    conflicts += (Siblings.conflict(summary) ? 1 : 0) - (Siblings.conflict(before) ? 1 : 0);
    bytes += Siblings.bytes(summary) - Siblings.bytes(before);
    long hash = Siblings.hash(summary);
    int leaf = MerkleTree.leaf(key);
    for (NodeId peer : ring.replicas(key)) {
      if (!peer.equals(self)) {
        tree(peer).update(leaf, hash(key), hash);
      }
    }
    var _ = exists ? keys.put(key, new Stored(summary, hash, host.nanos())) : keys.remove(key);
    var _ = exists ? leaves.put(leaf, key) : leaves.remove(leaf, key);
    var _ = (exists && Siblings.isDeleted(summary)) ? tombstones.add(key) : tombstones.remove(key);
    var _ = ValueLimits.isOversized(summary) ? oversized.add(key) : oversized.remove(key);
  }

  /** The tree over the keys that this node shares with the peer. */
  MerkleTree tree(NodeId peer) {
    return Objects.requireNonNull(trees.get(peer));
  }

  /** The keys in these leaves of that tree. */
  List<String> inLeaves(NodeId peer, List<Integer> numbers) {
    return numbers.stream()
        .flatMap(leaf -> leaves.get(leaf).stream())
        .filter(key -> ring.replicas(key).contains(peer))
        .toList();
  }

  /** The summaries of the keys with a prefix that sort after a key, with tombstones. */
  Stream<KeyVersions> scan(String prefix, String after) {
    var tail =
        after.compareTo(prefix) < 0 ? keys.tailMap(prefix, true) : keys.tailMap(after, false);
    return Streams.stream(tail.values().iterator())
        .map(Stored::summary)
        .takeWhile(state -> state.getKey().startsWith(prefix));
  }

  NavigableSet<String> tombstones() {
    return tombstones;
  }

  /** Whether the node has the key, and it has not changed since that time. */
  boolean isOlder(String key, long nanos) {
    Stored stored = keys.get(key);
    return stored != null && stored.sinceNanos() < nanos;
  }

  /** The hints for a replica, by their keys; without values. */
  SortedMap<String, KeyVersions> hintsFor(NodeId replica) {
    return hints.row(replica.name());
  }

  /** Whether the node may have had a hint with this key since that time. */
  boolean hadHintSince(String key, long nanos) {
    return lastHintNanos >= nanos || hints.containsColumn(key);
  }

  int size() {
    return keys.size() + hints.size();
  }

  CatchUp catchUp() {
    return catchUp;
  }

  /** Notes that this node has all keys that the peer had, but these. */
  void caughtUpWith(NodeId peer, Set<String> unstored) {
    if (catchUp.advance(peer, unstored)) {
      if (catchUp.isComplete()) {
        host.saveCaughtUp();
      }
      var event = CatchUpAdvanced.newBuilder().setPeer(peer.name()).setTotals(totals());
      host.report(Event.newBuilder().setCatchUpAdvanced(event));
    }
  }

  ReplicaReport report() {
    return recent.toBuilder().setTotals(totals()).build();
  }

  private ReplicaTotals totals() {
    ReplicaTotals.Builder totals =
        ReplicaTotals.newBuilder()
            .setKeys(keys.size() - tombstones.size())
            .setTombstones(tombstones.size())
            .setConflicts(conflicts)
            .setBytes(bytes)
            .setOversized(oversized.size())
            .addAllOversizedKeys(Iterables.limit(oversized, NAMED_KEYS));
    trees.forEach((peer, tree) ->
        totals.addPeers(
            ReplicaTotals.Peer.newBuilder()
                .setNode(peer.name())
                .setRoot(tree.root())
                .setHints(hintsFor(peer).size())
                .setAwaited(catchUp.awaits(peer))
                .setLacking(catchUp.lacking(peer))));
    return totals.build();
  }
}
