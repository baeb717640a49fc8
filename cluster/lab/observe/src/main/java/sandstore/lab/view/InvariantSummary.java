package sandstore.lab.view;

import com.google.common.collect.Maps;
import com.google.common.primitives.Ints;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Collectors;
import sandstore.proto.InvariantJudged;

/**
 * The invariants in a status bar: which are broken and since which event, which could not be
 * judged, or which were checked and hold.
 *
 * @param text {@code I1 \u2718 e812}, {@code I1,I2 ?}, {@code I1,I2 in part} or {@code I1-I13
 *     \u2714}; empty when none is watched
 * @param unknown whether an invariant could not be judged, or only in part
 */
public record InvariantSummary(String text, boolean broken, boolean unknown) {

  /** Sorts the names of invariants by their numbers: I9 before I10. */
  public static final Comparator<String> NAME_ORDER =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  public static InvariantSummary of(ClusterView view) {
    Map<String, ClusterView.InvariantState> all = new TreeMap<>(NAME_ORDER);
    all.putAll(view.invariants());
    if (all.isEmpty()) {
      return new InvariantSummary("", false, false);
    }
    String broken =
        all.entrySet().stream()
            .filter(e -> e.getValue().broken())
            .map(e -> e.getKey() + " \u2718 e" + e.getValue().brokenAt())
            .collect(Collectors.joining(" "));
    List<String> unknown = names(all, InvariantJudged.Coverage.NOT_JUDGED);
    List<String> partial = names(all, InvariantJudged.Coverage.PARTLY_JUDGED);
    if (!broken.isEmpty()) {
      return new InvariantSummary(broken, true, !unknown.isEmpty() || !partial.isEmpty());
    }
    if (!unknown.isEmpty()) {
      return new InvariantSummary(ranges(unknown) + " ?", false, true);
    }
    return partial.isEmpty()
        ? new InvariantSummary(ranges(List.copyOf(all.keySet())) + " \u2714", false, false)
        : new InvariantSummary(ranges(partial) + " in part", false, true);
  }

  private static List<String> names(
      Map<String, ClusterView.InvariantState> all, InvariantJudged.Coverage coverage) {
    return List.copyOf(Maps.filterValues(all, state -> state.coverage() == coverage).keySet());
  }

  /** Joins sorted names: {@code I1-I9,I12,I13}. */
  private static String ranges(List<String> names) {
    StringJoiner text = new StringJoiner(",");
    int first = 0;
    for (int i = 0; i < names.size(); i++) {
      if (i + 1 == names.size() || number(names.get(i + 1)) != number(names.get(i)) + 1) {
        text.add(
            i == first
                ? names.get(i)
                : names.get(first) + (i == first + 1 ? "," : "-") + names.get(i));
        first = i + 1;
      }
    }
    return text.toString();
  }

  private static int number(String name) {
    Integer number = Ints.tryParse(name.replaceFirst("^I", ""));
    return number == null ? -1 : number;
  }
}
