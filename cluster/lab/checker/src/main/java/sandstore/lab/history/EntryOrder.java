package sandstore.lab.history;

import com.google.common.collect.Comparators;
import java.math.BigDecimal;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * The order in which the entries of a file happened.
 *
 * <ul>
 *   <li>If each entry has a unique index, the indexes decide.
 *   <li>Otherwise, if each entry has a time, the times decide. So a user can concatenate the logs
 *       of two clients.
 *   <li>Otherwise, the order of the lines decides.
 * </ul>
 *
 * <p>Entries of different clients with the same time get the same moment, so their operations are
 * concurrent.
 */
final class EntryOrder {
  private final List<HistoryEntry> entries;
  private final boolean byTime;
  private final Set<String> busy = new HashSet<>();
  private long moment;
  private int tied;

  private EntryOrder(List<HistoryEntry> entries, boolean byTime) {
    this.entries = entries;
    this.byTime = byTime;
  }

  /**
   * Determines the order of entries that are given in file order.
   *
   * @throws HistoryException if the order is ambiguous: a time is missing, and an index repeats or
   *     the other times are out of order
   */
  static EntryOrder of(String file, List<HistoryEntry> lines) {
    List<HistoryEntry> clients = lines.stream().filter(e -> !e.nemesis()).toList();
    HistoryEntry untimed = clients.stream().filter(e -> e.time() == null).findFirst().orElse(null);
    if (clients.stream().allMatch(e -> e.index() >= 0)) {
      Set<Long> indexes = new HashSet<>();
      HistoryEntry twice =
          clients.stream().filter(e -> !indexes.add(e.index())).findFirst().orElse(null);
      if (twice == null) {
        return new EntryOrder(sorted(lines, false), false);
      }
      if (untimed != null) {
        String problem = "index " + twice.index() + " occurs twice, so the order is ambiguous";
        throw new HistoryException(file, twice.line(), problem);
      }
    }
    List<BigDecimal> times =
        clients.stream().map(HistoryEntry::time).filter(Objects::nonNull).toList();
    if (Comparators.isInOrder(times, Comparator.naturalOrder())) {
      return new EntryOrder(lines, false);
    }
    if (untimed != null) {
      String problem = "this entry has no time, and the other entries are not sorted by time";
      throw new HistoryException(file, untimed.line(), problem);
    }
    return new EntryOrder(sorted(lines, true), true);
  }

  /** Sorts by time or by index. An entry without one stays behind the line before it. */
  private static List<HistoryEntry> sorted(List<HistoryEntry> lines, boolean byTime) {
    record Keyed(@Nullable BigDecimal key, HistoryEntry entry) {}
    List<Keyed> keyed = new ArrayList<>(lines.size());
    BigDecimal last = null;
    for (HistoryEntry e : lines) {
      BigDecimal key = byTime ? e.time() : e.index() < 0 ? null : BigDecimal.valueOf(e.index());
      last = key == null ? last : key;
      keyed.add(new Keyed(last, e));
    }
    keyed.sort(Comparator.comparing(Keyed::key, Comparator.nullsFirst(Comparator.naturalOrder())));
    return keyed.stream().map(Keyed::entry).toList();
  }

  /** Passes each entry and its moment to the consumer, earliest first. */
  void forEach(ObjLongConsumer<HistoryEntry> consumer) {
    int from = 0;
    while (from < entries.size()) {
      int to = from + 1;
      while (byTime && to < entries.size() && sameTime(entries.get(from), entries.get(to))) {
        to++;
      }
      if (to - from == 1) {
        emit(entries.get(from), ++moment, consumer);
      } else {
        emitSimultaneous(entries.subList(from, to), consumer);
      }
      from = to;
    }
  }

  private static boolean sameTime(HistoryEntry a, HistoryEntry b) {
    BigDecimal time = a.time();
    BigDecimal other = b.time();
    return time != null && other != null && time.compareTo(other) == 0;
  }

  /** The entries of one client still have an order: it waits for an answer before the next call. */
  private void emitSimultaneous(List<HistoryEntry> group, ObjLongConsumer<HistoryEntry> consumer) {
    Map<String, List<HistoryEntry>> byProcess = new LinkedHashMap<>();
    group.forEach(e -> byProcess.computeIfAbsent(e.process(), p -> new ArrayList<>()).add(e));
    boolean alone = byProcess.size() == 1;
    boolean mixed = group.stream().map(HistoryEntry::invokes).distinct().count() > 1;
    tied += !alone && mixed ? group.size() : 0;
    moment++;
    for (List<HistoryEntry> own : byProcess.values()) {
      Deque<HistoryEntry> calls = new ArrayDeque<>();
      Deque<HistoryEntry> answers = new ArrayDeque<>();
      own.forEach(e -> (e.invokes() ? calls : answers).add(e));
      while (!calls.isEmpty() || !answers.isEmpty()) {
        boolean waiting = !answers.isEmpty() && busy.contains(answers.element().process());
        emit(
            (calls.isEmpty() || waiting ? answers : calls).remove(),
            alone ? moment++ : moment,
            consumer);
      }
    }
  }

  private void emit(HistoryEntry entry, long at, ObjLongConsumer<HistoryEntry> consumer) {
    if (entry.invokes()) {
      busy.add(entry.process());
    } else {
      busy.remove(entry.process());
    }
    consumer.accept(entry, at);
  }

  /** Remarks about the order for the user. */
  List<String> remarks() {
    String remark =
        " entries have the same time as those of other clients: their operations count as concurrent";
    return tied == 0 ? List.of() : List.of(tied + remark);
  }
}
