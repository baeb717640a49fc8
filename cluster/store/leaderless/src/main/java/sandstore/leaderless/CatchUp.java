// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import com.google.common.collect.Sets;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import sandstore.wire.NodeId;

/**
 * What a wiped node has yet to fetch. It may have acknowledged a write that it lacks now, so its
 * answer must not count for such a key. At first, those are all keys. After one round of
 * anti-entropy with a peer, they are only the keys that the round could not store.
 */
final class CatchUp {
  private final Set<NodeId> awaited = new HashSet<>();

  /** Has no entry for a peer before the first round with it. */
  private final Map<NodeId, Set<String>> lacking = new HashMap<>();

  CatchUp(Collection<NodeId> peers) {
    awaited.addAll(peers);
  }

  /** Whether the node has not fetched all keys of the peer. */
  boolean awaits(NodeId peer) {
    return awaited.contains(peer);
  }

  boolean isComplete() {
    return awaited.isEmpty();
  }

  /** The number of keys that the rounds with the peer have left; 0 before the first. */
  int lacking(NodeId peer) {
    return lacking.getOrDefault(peer, Set.of()).size();
  }

  /** Whether the node has yet to fetch the key from one of its replicas. */
  boolean lacks(String key, List<NodeId> replicas) {
    return replicas.stream().anyMatch(peer -> mayLack(peer, keys -> keys.contains(key)));
  }

  /** Whether the node may have yet to fetch a key with this prefix. */
  boolean lacksBelow(String prefix) {
    return awaited.stream()
        .anyMatch(peer -> mayLack(peer, keys -> keys.stream().anyMatch(k -> k.startsWith(prefix))));
  }

  private boolean mayLack(NodeId peer, Predicate<Set<String>> among) {
    Set<String> keys = lacking.get(peer);
    return awaited.contains(peer) && (keys == null || among.test(keys));
  }

  /** Notes that the node has all keys that the peer had, but these. Returns whether that is new. */
  boolean advance(NodeId peer, Set<String> unstored) {
    if (!awaited.contains(peer)) {
      return false;
    }
    Set<String> before = lacking.remove(peer);
    Set<String> left = Set.copyOf(before == null ? unstored : Sets.intersection(before, unstored));
    if (left.isEmpty()) {
      awaited.remove(peer);
    } else {
      lacking.put(peer, left);
    }
    return !left.equals(before);
  }
}
