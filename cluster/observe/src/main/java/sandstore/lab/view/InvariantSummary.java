package sandstore.lab.view;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The invariants in a status bar: all hold, or which are broken and since which event.
 *
 * @param text {@code I1-I11 \u2714}, or {@code I1 \u2718 e812}; empty when none is watched
 */
public record InvariantSummary(String text, boolean broken) {
  /** Sorts the names of invariants by their numbers: I9 before I10. */
  public static final Comparator<String> NAME_ORDER =
      Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder());

  public static InvariantSummary of(ClusterView view) {
    Map<String, ClusterView.InvariantState> all = new TreeMap<>(NAME_ORDER);
    all.putAll(view.invariants());
    if (all.isEmpty()) {
      return new InvariantSummary("", false);
    }
    String broken =
        all.entrySet().stream()
            .filter(e -> e.getValue().broken())
            .map(e -> e.getKey() + " \u2718 e" + e.getValue().brokenAt())
            .collect(Collectors.joining(" "));
    List<String> names = List.copyOf(all.keySet());
    String range =
        names.size() == 1 ? names.get(0) : names.get(0) + "-" + names.get(names.size() - 1);
    return broken.isEmpty()
        ? new InvariantSummary(range + " \u2714", false)
        : new InvariantSummary(broken, true);
  }
}
