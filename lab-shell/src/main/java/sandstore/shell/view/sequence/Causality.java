// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import com.google.common.collect.Lists;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What happened before a row and what happened after it, in the sense of Lamport (1978): the events
 * of one process are in order, and a message leaves before it arrives. Pure.
 *
 * <p>It uses only the hops of the diagram, and only times that events prove. So a link can be
 * missing, such as one through a heartbeat, but none is invented.
 */
public final class Causality {
  /** How a hop relates to the selected row. */
  public enum Relation {
    CAUSE,
    SELECTED,
    EFFECT,
    /** No observed link connects it with the selected row. */
    NONE
  }

  private final List<Hop> selected;
  private final Set<Hop> causes = Collections.newSetFromMap(new IdentityHashMap<>());
  private final Set<Hop> effects = Collections.newSetFromMap(new IdentityHashMap<>());

  /** Follows the links from one of the rows, in both directions. */
  public Causality(List<SequenceRow> rows, SequenceRow row) {
    selected = row.hops();
    if (row.isOnLines()) {
      List<Hop> hops =
          rows.stream()
              .filter(SequenceRow::isOnLines)
              .flatMap(one -> one.hops().stream())
              .filter(hop -> !selected.contains(hop))
              .toList();
      findCauses(Lists.reverse(hops));
      findEffects(hops);
    }
  }

  /** For each process, the latest time that is before the selection. */
  private void findCauses(List<Hop> newestFirst) {
    Map<String, Long> until = new HashMap<>();
    selected.forEach(hop -> until.merge(hop.from(), hop.left(), Math::max));
    for (int known = -1; known < causes.size(); ) {
      known = causes.size();
      for (Hop hop : newestFirst) {
        if (hop.came() != Hop.UNKNOWN
            && hop.came() <= until.getOrDefault(hop.to(), Hop.UNKNOWN)
            && causes.add(hop)) {
          until.merge(hop.from(), hop.left(), Math::max);
        }
      }
    }
  }

  /** For each process, the earliest time that is after the selection. */
  private void findEffects(List<Hop> oldestFirst) {
    Map<String, Long> from = new HashMap<>();
    selected.forEach(hop -> reach(from, hop));
    for (int known = -1; known < effects.size(); ) {
      known = effects.size();
      for (Hop hop : oldestFirst) {
        if (hop.left() >= from.getOrDefault(hop.from(), Long.MAX_VALUE) && effects.add(hop)) {
          reach(from, hop);
        }
      }
    }
  }

  private static void reach(Map<String, Long> from, Hop hop) {
    if (hop.came() != Hop.UNKNOWN) {
      from.merge(hop.to(), hop.came(), Math::min);
    }
  }

  /** How a hop of the rows relates to the selected row. */
  public Relation of(Hop hop) {
    if (selected.contains(hop)) {
      return Relation.SELECTED;
    }
    return causes.contains(hop)
        ? Relation.CAUSE
        : effects.contains(hop) ? Relation.EFFECT : Relation.NONE;
  }

  /** The first relation that one of the row's hops has. */
  public Relation of(SequenceRow row) {
    return Collections.min(row.hops().stream().map(this::of).toList());
  }
}
