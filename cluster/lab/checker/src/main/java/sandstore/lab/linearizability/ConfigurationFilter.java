package sandstore.lab.linearizability;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Removes dominated configurations. If two differ only in open operations, the one that has
 * linearized a subset of them can still do everything that the other can.
 */
final class ConfigurationFilter {
  private record Group(int state, BitSet closed) {}

  private ConfigurationFilter() {}

  /**
   * @param open the slots of the open operations
   */
  static ConfigurationSet removeDominated(ConfigurationSet all, BitSet open) {
    Map<Group, List<long[]>> groups = new HashMap<>();
    long[] taken = new long[all.words()];
    all.forEach(
        taken,
        state -> {
          BitSet closed = BitSet.valueOf(taken);
          closed.andNot(open);
          groups
              .computeIfAbsent(new Group(state, closed), k -> new ArrayList<>())
              .add(taken.clone());
        });
    ConfigurationSet left = new ConfigurationSet(all.words());
    groups.forEach((key, group) -> minimal(group).forEach(t -> left.add(key.state, t)));
    return left;
  }

  private static List<long[]> minimal(List<long[]> group) {
    if (group.size() == 1) {
      return group;
    }
    group.sort(Comparator.comparingInt(t -> Arrays.stream(t).mapToInt(Long::bitCount).sum()));
    List<long[]> minimal = new ArrayList<>();
    for (long[] taken : group) {
      if (minimal.stream().noneMatch(l -> isSubset(l, taken))) {
        minimal.add(taken);
      }
    }
    return minimal;
  }

  private static boolean isSubset(long[] few, long[] many) {
    for (int w = 0; w < few.length; w++) {
      if ((few[w] & ~many[w]) != 0) {
        return false;
      }
    }
    return true;
  }
}
