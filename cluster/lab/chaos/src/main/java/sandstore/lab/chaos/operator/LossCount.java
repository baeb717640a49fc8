// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.operator;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import com.google.common.collect.SetMultimap;
import com.google.common.collect.TreeMultimap;
import com.google.common.primitives.Ints;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Predicate;
import sandstore.proto.ChunkRef;

/**
 * Counts the losses that replicas survive, by trying each loss. It shares no code with the store.
 *
 * @param byZone whether a loss takes a whole zone, or one node
 */
record LossCount(Map<String, ReplicaCensus.Member> members, boolean byZone) {
  /**
   * The most nodes or zones that may fail, whichever they are; -1 if the chunk is unreadable.
   *
   * @param replicas as {@link ReplicaCensus.Chunk#sound}
   * @param counts the members whose replicas count
   */
  int survives(ChunkRef chunk, SetMultimap<String, Integer> replicas, Predicate<String> counts) {
    Map<String, Integer> pieces = new TreeMap<>(); // one bit for each fragment
    for (Map.Entry<String, Integer> held : replicas.entries()) {
      if (members.containsKey(held.getKey()) && counts.test(held.getKey())) {
        pieces.merge(domain(held.getKey()), 1 << held.getValue(), (a, b) -> a | b);
      }
    }
    int[] domains = Ints.toArray(pieces.values());
    int fewestFatal = domains.length;
    for (int lost = 0; lost < 1 << domains.length; lost++) {
      int left = 0;
      for (int i = 0; i < domains.length; i++) {
        left |= (lost >> i & 1) == 0 ? domains[i] : 0;
      }
      if (Integer.bitCount(left) < Math.max(1, chunk.getData())) {
        fewestFatal = Math.min(fewestFatal, Integer.bitCount(lost));
      }
    }
    return fewestFatal - 1;
  }

  /** What the best choice of staying nodes survives. It gives each zone one replica in turn. */
  int goal(ChunkRef chunk, int clusterCopies) {
    int wanted = chunk.getData() == 0 ? clusterCopies : chunk.getData() + chunk.getParity();
    Multiset<String> inZone = HashMultiset.create();
    Map<String, Integer> turn = new TreeMap<>();
    members.forEach((name, member) -> {
      if (member.stays()) {
        turn.put(name, inZone.add(member.zone(), 1));
      }
    });
    SetMultimap<String, Integer> best = TreeMultimap.create();
    turn.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .limit(wanted)
        .forEachOrdered(node -> best.put(node.getKey(), chunk.getData() > 1 ? best.size() + 1 : 0));
    return survives(chunk, best, node -> true);
  }

  String unit() {
    return byZone ? "zones" : "nodes";
  }

  private String domain(String node) {
    return byZone ? Objects.requireNonNull(members.get(node)).zone() : node;
  }
}
