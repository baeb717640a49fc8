// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.sequence;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.Multiset;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.shell.view.PageSection;
import sandstore.shell.view.PageState;
import sandstore.shell.view.Selection;

/**
 * Writes the rows of the sequence diagram for the web page, as the section {@code sequence}. A
 * field that would be false, 0, 1 time or empty is left out. Each item is a {@link SequenceRow}:
 *
 * <ul>
 *   <li>{@code n}: rows are drawn in this order. It is the page's time in milliseconds, and larger
 *       than any time for a held message
 *   <li>{@code kind}, {@code weight}: the names of {@link SequenceRow.Kind} and {@link
 *       SequenceRow.Weight} in lower case
 *   <li>{@code label}, {@code sentence}, {@code file}, {@code entry}, {@code repeats}
 *   <li>{@code old}, {@code current}: see {@link Sequence#isOld} and {@link Sequence#isCurrent}
 *   <li>{@code sampled}: see {@link Sequence#isSampled}
 *   <li>{@code walled}: the walls of the present partition stand in this row
 *   <li>{@code standby}: a heartbeat, which is only drawn, below the past, if a card marks it
 *   <li>{@code lines}: the {@link LineStates.State} of each node that does not simply run
 *   <li>{@code hops}: each {@link Hop} with {@code from}, {@code to}, {@code word}, {@code tone},
 *       {@code fate}, the id {@code held}, and {@code left} and {@code came} in milliseconds
 * </ul>
 */
public final class SequenceSection implements PageSection {
  private static final int CAPACITY = 120;
  private static final int KEPT_ROWS = 60;
  private static final double HELD_FROM = 1e12;

  /** Under load, the rows change faster than they can be read. */
  private static final long LOADED_PAUSE_NANOS = 250_000_000;

  /** All that the fields of a row depend on. */
  private record RowState(
      SequenceRow row,
      LineStates lines,
      boolean old,
      boolean current,
      boolean walled,
      boolean sampled) {
    static RowState of(Sequence sequence, SequenceRow row) {
      return new RowState(
          row,
          sequence.lines(),
          sequence.isOld(row),
          !row.subject().file().isEmpty() && sequence.isCurrent(row),
          sequence.cutAt() != Hop.UNKNOWN && row.at() > sequence.cutAt(),
          sequence.isSampled(row));
    }

    @Override
    public int hashCode() {
      return Long.hashCode(row.at()); // the generated method reads all hops and all states
    }

    @Override
    public boolean equals(@Nullable Object other) {
      return other instanceof RowState that
          && row.equals(that.row)
          && lines.equals(that.lines)
          && old == that.old
          && current == that.current
          && walled == that.walled
          && sampled == that.sampled;
    }
  }

  /** An event changes one or two rows, so the others keep their fields. */
  private Map<RowState, Map<String, Object>> written = Map.of();

  private final SequenceLog log = new SequenceLog(CAPACITY, false);
  private long shownChanges;
  private List<?> shownHeld = List.of();
  private long shownNanos;
  private boolean loaded;

  @Override
  public void add(PageState state, LabEvent event, boolean listed) {
    log.add(event);
    loaded |= !listed;
  }

  @Override
  public void update(PageState state, ClusterView view, long nanos) {
    List<?> held = List.of(view.heldMessages(), view.clock());
    if ((log.changes() == shownChanges && held.equals(shownHeld))
        || (loaded && nanos - shownNanos < LOADED_PAUSE_NANOS)) {
      return;
    }
    shownChanges = log.changes();
    shownHeld = held;
    shownNanos = nanos;
    loaded = false;
    Sequence sequence = log.sequence(view, nanos, true);
    Map<String, Object> items = new LinkedHashMap<>();
    Multiset<String> keys = HashMultiset.create();
    Map<RowState, Map<String, Object>> kept = new HashMap<>();
    List<SequenceRow> past = sequence.past();
    for (SequenceRow row : past.subList(Math.max(0, past.size() - KEPT_ROWS), past.size())) {
      // One event can draw several rows.
      String key =
          row.kind() == SequenceRow.Kind.FOLD
              ? "f" + state.millis(row.at())
              : "e" + ((Selection.OfMessage) row.id()).order();
      RowState now = RowState.of(sequence, row);
      Map<String, Object> fields = written.get(now);
      if (fields == null) {
        fields = fields(state, now, millis(state, row.at()));
      }
      kept.put(now, fields);
      items.put(key + "." + keys.add(key, 1), fields);
    }
    written = kept;
    for (SequenceRow row : sequence.held()) {
      items.put(
          ((Selection.OfHeld) row.id()).id(),
          fields(state, RowState.of(sequence, row), HELD_FROM + keys.add("held", 1)));
    }
    sequence.heartbeats().forEach(row -> items.put(heartbeatKey(row), heartbeat(row)));
    state.replace("sequence", items);
  }

  private static String heartbeatKey(SequenceRow row) {
    return word(row.kind()) + " " + row.first().from() + ">" + row.first().to();
  }

  /** Without its times, so that it changes only with its fate. */
  private static Map<String, Object> heartbeat(SequenceRow row) {
    return Map.of(
        "n", HELD_FROM - 1,
        "kind", word(row.kind()),
        "weight", word(row.weight()),
        "label", row.label(),
        "sentence", row.sentence(),
        "standby", true,
        "hops", List.of(ends(row.first())));
  }

  private static Map<String, Object> fields(PageState state, RowState shown, double place) {
    SequenceRow row = shown.row();
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("n", place);
    fields.put("kind", word(row.kind()));
    fields.put("weight", word(row.weight()));
    fields.put("label", row.label());
    fields.put("sentence", row.sentence());
    fields.put("file", row.subject().file());
    fields.put("entry", row.subject().entry());
    fields.put("repeats", row.repeats() > 1 ? row.repeats() : 0L);
    fields.put("old", shown.old());
    fields.put("current", shown.current());
    fields.put("walled", shown.walled());
    fields.put("sampled", shown.sampled());
    Map<String, String> lines = new LinkedHashMap<>();
    for (String node : shown.lines().changes().keySet()) {
      LineStates.State line = shown.lines().at(node, row.at());
      if (line != LineStates.State.RUNS) {
        lines.put(node, word(line));
      }
    }
    fields.put("lines", lines);
    fields.put("hops", row.hops().stream().map(hop -> fields(state, hop)).toList());
    fields.values().removeIf(List.of("", 0L, false, Map.of())::contains);
    return fields;
  }

  private static Map<String, Object> fields(PageState state, Hop hop) {
    Map<String, Object> fields = ends(hop);
    if (hop.id() instanceof Selection.OfHeld held) {
      fields.put("held", held.id());
    }
    if (hop.left() != Hop.UNKNOWN) {
      fields.put("left", millis(state, hop.left()));
    }
    if (hop.came() != Hop.UNKNOWN) {
      fields.put("came", millis(state, hop.came()));
    }
    return fields;
  }

  private static Map<String, Object> ends(Hop hop) {
    Map<String, Object> fields = new LinkedHashMap<>();
    fields.put("from", hop.from());
    fields.put("to", hop.to());
    fields.put("word", hop.word());
    fields.put("tone", word(hop.ink()));
    fields.put("fate", word(hop.fate()));
    fields.values().remove("");
    return fields;
  }

  /** To the nanosecond, because the order of two events can depend on one. */
  private static double millis(PageState state, long time) {
    return state.nanos(time) / 1e6;
  }

  private static String word(Enum<?> value) {
    return value.name().toLowerCase(Locale.ROOT);
  }
}
