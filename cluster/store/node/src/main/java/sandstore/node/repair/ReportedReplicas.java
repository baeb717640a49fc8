package sandstore.node.repair;

import com.google.common.collect.ImmutableSetMultimap;
import com.google.common.collect.LinkedHashMultimap;
import com.google.common.collect.SetMultimap;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;

/**
 * What the nodes have reported to the leader: listed replicas that are faulty, and replicas that
 * exist and are not listed. A new leader starts with an empty one, because nodes repeat their
 * reports. Not thread-safe.
 */
final class ReportedReplicas {
  /**
   * The reports about one chunk.
   *
   * @param faulty listed nodes without a sound replica
   * @param unlisted nodes with a whole copy that may be sound
   * @param unlistedFragments the same for each fragment, from 1
   */
  record Copies(
      Set<NodeId> faulty, Set<NodeId> unlisted, SetMultimap<Integer, NodeId> unlistedFragments) {
    Copies(Set<NodeId> faulty, Set<NodeId> unlisted) {
      this(faulty, unlisted, ImmutableSetMultimap.of());
    }
  }

  private final SetMultimap<ChunkKey, NodeId> faulty = LinkedHashMultimap.create();
  private final SetMultimap<ChunkKey, NodeId> unlisted = LinkedHashMultimap.create();
  private final SetMultimap<ChunkKey, NodeId> readErrors = LinkedHashMultimap.create();

  Copies of(ChunkKey chunk) {
    ImmutableSetMultimap.Builder<Integer, NodeId> fragments = ImmutableSetMultimap.builder();
    for (int fragment = 1; !unlisted.isEmpty() && fragment <= ChunkKey.MAX_FRAGMENT; fragment++) {
      fragments.putAll(fragment, unlisted.get(chunk.withFragment(fragment)));
    }
    return new Copies(faulty.get(chunk), unlisted.get(chunk), fragments.build());
  }

  void addFaulty(ChunkKey chunk, NodeId node) {
    unlisted.remove(chunk, node);
    readErrors.remove(chunk, node);
    faulty.put(chunk, node);
  }

  /** Marks a faulty replica as one that may be intact. */
  void addReadError(ChunkKey chunk, NodeId node) {
    if (faulty.containsEntry(chunk, node)) {
      readErrors.put(chunk, node);
    }
  }

  /** The nodes whose replica is faulty only because their disk failed to read it. */
  Set<NodeId> readErrors(ChunkKey chunk) {
    return readErrors.get(chunk);
  }

  void removeFaulty(ChunkKey chunk, NodeId node) {
    faulty.remove(chunk, node);
    readErrors.remove(chunk, node);
  }

  /**
   * A new process does not know the read errors of the last one, so it would never withdraw them.
   */
  void forgetReadErrors(NodeId node) {
    for (ChunkKey chunk : List.copyOf(readErrors.keySet())) {
      if (readErrors.containsEntry(chunk, node)) {
        removeFaulty(chunk, node);
      }
    }
  }

  void addUnlisted(ChunkKey chunk, NodeId node) {
    unlisted.put(chunk, node);
  }

  /** Removes the reports about one replica, because it is as the namespace says. */
  void remove(ChunkKey chunk, NodeId node) {
    removeFaulty(chunk, node);
    unlisted.remove(chunk, node);
  }

  /** Removes all reports about a chunk, because no file has it. */
  void remove(ChunkKey chunk) {
    faulty.removeAll(chunk);
    readErrors.removeAll(chunk);
    unlisted.removeAll(chunk);
  }

  /** A copy of the chunks with a faulty replica. */
  Collection<ChunkKey> faulty() {
    return List.copyOf(faulty.keySet());
  }

  /** A copy of the unlisted replicas, by chunk and node. */
  Collection<Map.Entry<ChunkKey, NodeId>> unlisted() {
    return List.copyOf(unlisted.entries());
  }

  /** A copy of the faulty replicas, by whole chunk. */
  SetMultimap<ChunkKey, NodeId> faultyReplicas() {
    return ImmutableSetMultimap.copyOf(faulty);
  }

  /** The whole chunks of which this node has an unlisted copy or fragment. */
  Set<ChunkKey> unlistedOn(NodeId node) {
    return unlisted.entries().stream()
        .filter(entry -> entry.getValue().equals(node))
        .map(entry -> entry.getKey().whole())
        .collect(Collectors.toSet());
  }

  /** Forgets the reports of the nodes that are no members any more. */
  void retainNodes(Set<NodeId> members) {
    faulty.values().retainAll(members);
    readErrors.values().retainAll(members);
    unlisted.values().retainAll(members);
  }

  boolean isEmpty() {
    return faulty.isEmpty() && unlisted.isEmpty();
  }

  void clear() {
    faulty.clear();
    readErrors.clear();
    unlisted.clear();
  }
}
