// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.observe;

import com.google.common.collect.Sets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import sandstore.proto.ReplicaListCount;

/**
 * The result of trying each set of so many nodes or zones against the placement. Pure.
 *
 * @param sets all sets of that size
 * @param fatal the sets after whose death a chunk has too few copies or fragments
 * @param lostChunks summed over all sets
 * @param worst the set that loses most; of equal ones, one that leaves a majority of the voters
 * @param withoutMajority the sets that leave no majority of the voters
 * @param unreadable the chunks that have too few copies already; they count for no set
 */
record FatalSets(
    long sets,
    long fatal,
    long lostChunks,
    List<String> worst,
    long worstChunks,
    long withoutMajority,
    long chunks,
    long unreadable) {

  /** Chunks, or the voters, as bits for their nodes. */
  private record Group(long nodes, int needed, long chunks) {
    boolean fails(long dead) {
      return Long.bitCount(nodes & ~dead) < needed;
    }
  }

  /**
   * Counts.
   *
   * @param units the live nodes of each node or zone that can die, in order
   * @param voters live or not; none without Raft
   */
  static FatalSets count(
      Map<String, List<String>> units,
      int dying,
      List<ReplicaListCount> lists,
      List<String> voters) {
    List<String> live = units.values().stream().flatMap(List::stream).toList();
    Map<Boolean, List<Group>> groups =
        lists.stream()
            .map(list ->
                new Group(bits(list.getNodesList(), live), list.getNeeded(), list.getChunks()))
            .collect(Collectors.partitioningBy(group -> group.fails(0)));
    List<Group> readable = groups.getOrDefault(false, List.of());
    Group quorum = new Group(bits(voters, live), voters.isEmpty() ? 0 : voters.size() / 2 + 1, 0);
    long sets = 0;
    long fatal = 0;
    long lostChunks = 0;
    long withoutMajority = 0;
    long worstRank = 1;
    List<String> worst = List.of();
    for (Set<String> set : Sets.combinations(units.keySet(), dying)) {
      long dead =
          bits(
              set.stream().flatMap(unit -> units.getOrDefault(unit, List.of()).stream()).toList(),
              live);
      long lost =
          readable.stream().filter(group -> group.fails(dead)).mapToLong(Group::chunks).sum();
      long rank = 2 * lost + (quorum.fails(dead) ? 0 : 1);
      sets++;
      fatal += lost > 0 ? 1 : 0;
      lostChunks += lost;
      withoutMajority += quorum.fails(dead) ? 1 : 0;
      if (rank > worstRank) {
        worstRank = rank;
        worst = List.copyOf(set);
      }
    }
    return new FatalSets(
        sets,
        fatal,
        lostChunks,
        worst,
        worstRank / 2,
        withoutMajority,
        lists.stream().mapToLong(ReplicaListCount::getChunks).sum(),
        groups.getOrDefault(true, List.of()).stream().mapToLong(Group::chunks).sum());
  }

  private static long bits(List<String> nodes, List<String> all) {
    return nodes.stream()
        .mapToInt(all::indexOf)
        .filter(at -> at >= 0)
        .mapToLong(at -> 1L << at)
        .reduce(0, (a, b) -> a | b);
  }
}
