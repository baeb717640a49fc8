// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.storage;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Iterables;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import sandstore.lab.event.EventMemory;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.EntryState;
import sandstore.lab.view.LogTerms;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.StoreContents;
import sandstore.proto.EntriesAppended;
import sandstore.proto.EntriesTruncated;
import sandstore.proto.EntrySummary;
import sandstore.proto.Event;
import sandstore.proto.SurveyedEntry;
import sandstore.proto.TermRun;
import sandstore.shell.view.Moment;
import sandstore.wire.NodeId;

/**
 * Puts the logs of all nodes side by side. It remembers the operations that events have named, and
 * the entries that nodes have removed.
 */
public final class EntryRows {
  private static final int MAX_OPERATIONS = 2_000;
  private static final int MAX_TRUNCATIONS = 20;
  private static final int NEWEST = 200;
  private static final EventMemory<EntryRows> MEMORY =
      new EventMemory<>(EntryRows::new, EntryRows::add);

  private final Map<String, EntrySummary> operations = new LinkedHashMap<>();
  private final Queue<Event> truncations = EvictingQueue.create(MAX_TRUNCATIONS);
  private final EntryEffects effects = new EntryEffects();
  private List<Object> inputs = List.of();
  private List<EntryRow> rows = List.of();

  EntryRows() {}

  /** The newest entries, the end of each log, and each divergence; oldest first. */
  public static List<EntryRow> at(Moment moment) {
    return MEMORY.read(moment, memory -> memory.rows(moment.view(), NEWEST));
  }

  /** The same, but each of these indexes has rows of its own, even if only snapshots have it. */
  public static List<EntryRow> including(Moment moment, Set<Long> separate) {
    return MEMORY.read(moment, memory -> memory.rows(moment.view(), NEWEST, separate));
  }

  /** The entries at one index, by term. */
  static List<EntryRow> at(Moment moment, long index) {
    return MEMORY.read(moment, memory -> memory.atIndex(moment.view(), index));
  }

  /** The entries that each node removed last. */
  static Map<NodeId, EntriesTruncated> truncated(Moment moment) {
    return MEMORY.read(
        moment,
        memory ->
            memory.truncations.stream()
                .collect(
                    Collectors.toMap(
                        event -> new NodeId(event.getNode()),
                        Event::getEntriesTruncated,
                        (older, newer) -> newer,
                        TreeMap::new)));
  }

  void add(LabEvent at) {
    effects.add(at.event());
    EntriesAppended added = at.event().getEntriesAppended();
    name(added.getFirst(), added.getTermsList(), added.getSummariesList());
    if (at.event().hasEntriesTruncated()) {
      EntriesTruncated gone = at.event().getEntriesTruncated();
      name(gone.getFirst(), gone.getTermsList(), gone.getSummariesList());
      truncations.add(at.event());
    }
  }

  private void name(long first, List<TermRun> terms, List<EntrySummary> names) {
    for (int i = 0; i < names.size(); i++) {
      operations.put(StoreContents.key(first + i, LogTerms.termAt(terms, first + i)), names.get(i));
      if (operations.size() > MAX_OPERATIONS) {
        operations.remove(operations.keySet().iterator().next());
      }
    }
  }

  /** Returns the same list until a log changes. */
  List<EntryRow> rows(ClusterView view, int newest) {
    return rows(view, newest, Set.of());
  }

  private List<EntryRow> rows(ClusterView view, int newest, Set<Long> separate) {
    List<Object> now =
        new ArrayList<>(
            List.of(view.contents().stamp(), operations.size(), effects.changes(), separate));
    view.nodes()
        .values()
        .forEach(node ->
            now.add(
                List.of(
                    node.id(),
                    node.firstIndex(),
                    node.lastIndex(),
                    node.commitIndex(),
                    node.terms())));
    if (!now.equals(inputs)) {
      inputs = now;
      List<EntryRow> folded = new ArrayList<>();
      for (long index : new TreeSet<>(Sets.union(indexes(view, newest), separate))) {
        List<EntryRow> entries = atIndex(view, index);
        if (separate.contains(index) && entries.isEmpty()) {
          folded.addAll(inSnapshots(view, index));
        } else if (separate.contains(index) || separate.contains(index - 1)) {
          folded.addAll(entries);
        } else {
          entries.forEach(row -> fold(folded, row));
        }
      }
      rows = List.copyOf(folded);
    }
    return rows;
  }

  /** Two logs begin to differ where one of them begins a term. */
  private Set<Long> indexes(ClusterView view, int newest) {
    TreeSet<Long> indexes = new TreeSet<>(Set.of(0L));
    for (NodeView node : view.nodes().values()) {
      indexes.add(node.lastIndex());
      Iterables.limit(Lists.reverse(node.terms()), MAX_TRUNCATIONS)
          .forEach(run -> indexes.add(run.getFirst()));
    }
    truncations.forEach(event ->
        indexes.addAll(
            List.of(
                event.getEntriesTruncated().getFirst(), event.getEntriesTruncated().getLast())));
    LongStream.rangeClosed(Math.max(1, indexes.last() - newest + 1), indexes.last())
        .forEach(indexes::add);
    return indexes.tailSet(1L);
  }

  private static void fold(List<EntryRow> rows, EntryRow row) {
    EntryRow run = rows.isEmpty() ? row : rows.get(rows.size() - 1);
    if (run.last() + 1 == row.first()
        && run.term() == row.term()
        && run.cells().equals(row.cells())
        && run.isKnown() == row.isKnown()
        && Stream.of(run, row).noneMatch(one -> one.byUser() || one.diverges())) {
      rows.set(
          rows.size() - 1,
          new EntryRow(
              run.first(), row.last(), row.term(), row.operation(), row.cells(), false, ""));
    } else {
      rows.add(row);
    }
  }

  private List<EntryRow> atIndex(ClusterView view, long index) {
    Map<Long, Map<NodeId, EntryState>> byTerm = new TreeMap<>();
    for (Event event : truncations) {
      EntriesTruncated gone = event.getEntriesTruncated();
      if (index >= gone.getFirst() && index <= gone.getLast()) {
        byTerm
            .computeIfAbsent(LogTerms.termAt(gone.getTermsList(), index), term -> new TreeMap<>())
            .put(new NodeId(event.getNode()), EntryState.REMOVED);
      }
    }
    List<NodeId> inSnapshots = new ArrayList<>();
    for (NodeView node : view.nodes().values()) {
      EntryState state = EntryState.of(node, index).orElse(null);
      if (state == EntryState.COMPACTED) {
        inSnapshots.add(node.id());
      } else if (state != null) {
        byTerm
            .computeIfAbsent(LogTerms.termAt(node.terms(), index), term -> new TreeMap<>())
            .put(node.id(), state);
      }
    }
    List<EntryRow> entries = new ArrayList<>();
    byTerm.forEach((term, cells) -> {
      if (cells.containsValue(EntryState.COMMITTED)) { // a snapshot has only committed entries
        inSnapshots.forEach(node -> cells.put(node, EntryState.COMPACTED));
      }
      String key = StoreContents.key(index, term);
      EntrySummary surveyed =
          view.contents()
              .entries()
              .getOrDefault(key, SurveyedEntry.getDefaultInstance())
              .getSummary();
      entries.add(
          new EntryRow(
              index,
              index,
              term,
              operations.getOrDefault(key, surveyed),
              cells,
              byTerm.size() > 1 || cells.containsValue(EntryState.REMOVED),
              // Effects are reported by index, so they cannot tell two entries apart.
              byTerm.size() == 1 && cells.containsValue(EntryState.COMMITTED)
                  ? effects.of(index, term)
                  : ""));
    });
    return entries;
  }

  /** A snapshot does not keep the term of an entry, so the row has term 0. */
  private static List<EntryRow> inSnapshots(ClusterView view, long index) {
    Map<NodeId, EntryState> cells =
        Maps.toMap(
            view.nodeIds(node -> index > 0 && index <= node.snapshotIndex()),
            node -> EntryState.COMPACTED);
    return cells.isEmpty()
        ? List.of()
        : List.of(
            new EntryRow(index, index, 0, EntrySummary.getDefaultInstance(), cells, false, ""));
  }
}
