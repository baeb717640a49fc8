// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Predicate;
import sandstore.lab.event.EventMemory;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.ClientWrites;
import sandstore.lab.view.ClockView;
import sandstore.lab.view.LogTerms;
import sandstore.proto.EntriesAppended;
import sandstore.proto.Event;
import sandstore.proto.NodeState;
import sandstore.proto.Role;

/**
 * Finds the acknowledged writes whose entry no log has any more: after a split brain, a power loss
 * without fsync, or a forced recovery. It follows the newest 2,000 indexes. Not thread-safe.
 */
public final class LostWrites {
  private static final int MAX_INDEXES = 2_000;
  private static final long NEWS_NANOS = 60_000_000_000L;
  private static final EventMemory<LostWrites> MEMORY =
      new EventMemory<>(LostWrites::new, LostWrites::add);

  /**
   * One log entry. Its holders are the nodes that have it, each with the incarnation that wrote it.
   */
  private static final class HeldEntry {
    final long term;
    final Map<String, Long> holders = new HashMap<>();
    OptionalLong commitNanos = OptionalLong.empty();

    HeldEntry(long term) {
      this.term = term;
    }
  }

  /** Two primaries can each acknowledge a different write at the same index. */
  private record IndexHistory(List<HeldEntry> entries, List<LabEvent> acknowledgements) {}

  private final NavigableMap<Long, IndexHistory> indexes = new TreeMap<>();
  private final Map<String, Long> commitIndexes = new HashMap<>();
  private final Map<String, Long> firstIncarnations = new HashMap<>();

  /** The names of the writes of the latest loss, by the order of their acknowledgements. */
  private final NavigableMap<Long, String> lost = new TreeMap<>();

  private long lossNanos;
  private ClockView clock = ClockView.NORMAL;

  /**
   * The {@link #headline} after the last event of a timeline. It reads only the events since the
   * last call.
   */
  static Optional<String> after(EventTimeline timeline) {
    record Newest(EventTimeline timeline, long order) implements EventMemory.Place {}
    var place = new Newest(timeline, timeline.last());
    return timeline
        .event(place.order())
        .flatMap(newest -> MEMORY.read(place, writes -> writes.headline(newest.receivedNanos())));
  }

  /**
   * Names the lost writes for one minute of cluster time after the loss. The argument is on the
   * lab's monotonic clock.
   */
  public Optional<String> headline(long nowNanos) {
    if (lost.isEmpty() || clock.elapsedNanos(lossNanos, nowNanos) > NEWS_NANOS) {
      return Optional.empty();
    }
    String last = lost.lastEntry().getValue();
    return Optional.of(
        lost.size() == 1
            ? "lost an acknowledged write: " + last
            : "lost %s acknowledged writes: %s and %s more"
                .formatted(lost.size(), last, lost.size() - 1));
  }

  /** Whether the latest loss includes the write that the event of this order acknowledged. */
  public boolean includes(long order) {
    return lost.containsKey(order);
  }

  /** Takes the next event of the stream. */
  public void add(LabEvent at) {
    Event event = at.event();
    firstIncarnations.putIfAbsent(event.getNode(), event.getIncarnation());
    switch (event.getKindCase()) {
      case CLOCK_CHANGED -> clock = clock.after(event.getClockChanged());
      case ENTRIES_APPENDED -> append(at);
      case COMMIT_ADVANCED -> commit(at);
      case NODE_STATE -> compareState(at);
      case SNAPSHOT_INSTALLED ->
          indexes.headMap(event.getSnapshotInstalled().getIndex(), true).clear();
      case ENTRIES_TRUNCATED ->
          drop(event.getNode(), event.getEntriesTruncated().getFirst(), at, entry -> true);
      case NODE_WIPED -> drop(event.getNodeWiped().getNode(), 1, at, entry -> true);
      case NODE_LEFT -> drop(event.getNodeLeft().getNode(), 1, at, entry -> true);
      case OPERATION_OK, REQUEST_SERVED -> {
        long index = ClientWrites.acknowledgedIndex(event);
        if (index > 0) {
          history(index).acknowledgements.add(at);
        }
      }
      default -> {}
    }
  }

  private IndexHistory history(long index) {
    if (indexes.size() > MAX_INDEXES) {
      indexes.pollFirstEntry();
    }
    return indexes.computeIfAbsent(
        index, unused -> new IndexHistory(new ArrayList<>(), new ArrayList<>()));
  }

  private void append(LabEvent at) {
    String node = at.event().getNode();
    long incarnation = at.event().getIncarnation();
    EntriesAppended added = at.event().getEntriesAppended();
    // A single node has no terms. If it uses an index again after a restart, it has lost the old
    // entry.
    if (firstIncarnations.getOrDefault(node, incarnation) < incarnation) {
      drop(
          node,
          added.getFirst(),
          at,
          entry -> entry.holders.getOrDefault(node, incarnation) < incarnation);
    }
    long first = Math.max(added.getFirst(), added.getLast() - MAX_INDEXES);
    long index = first;
    // Most indexes are known from the leader, so they need no search.
    for (var known : indexes.tailMap(first, true).entrySet()) {
      if (known.getKey() != index || index > added.getLast()) {
        break;
      }
      hold(known.getValue(), LogTerms.termAt(added.getTermsList(), index++), at.event());
    }
    for (; index <= added.getLast(); index++) {
      hold(history(index), LogTerms.termAt(added.getTermsList(), index), at.event());
    }
  }

  private static void hold(IndexHistory history, long term, Event report) {
    for (HeldEntry entry : history.entries) { // a loop, because each node reports each entry
      if (entry.term == term && !entry.holders.isEmpty()) {
        entry.holders.putIfAbsent(report.getNode(), report.getIncarnation());
        return;
      }
    }
    HeldEntry entry = new HeldEntry(term);
    entry.holders.put(report.getNode(), report.getIncarnation());
    history.entries.add(entry);
  }

  private void commit(LabEvent at) {
    String node = at.event().getNode();
    long to = at.event().getCommitAdvanced().getTo();
    long from = Math.min(to, commitIndexes.getOrDefault(node, 0L));
    commitIndexes.put(node, to);
    for (IndexHistory history : indexes.subMap(from, true, to, true).values()) {
      for (HeldEntry entry : history.entries) {
        if (entry.commitNanos.isEmpty() && entry.holders.containsKey(node)) {
          entry.commitNanos = OptionalLong.of(at.receivedNanos());
        }
      }
    }
  }

  /** A node that is starting or quarantined may have more entries than it reports. */
  private void compareState(LabEvent at) {
    NodeState state = at.event().getNodeState();
    if (state.getRole() == Role.ROLE_UNKNOWN || state.getQuarantinedCount() > 0) {
      return;
    }
    indexes.headMap(state.getSnapshotIndex(), true).clear();
    drop(at.event().getNode(), state.getLastIndex() + 1, at, entry -> true);
    indexes
        .headMap(state.getLastIndex(), true)
        .forEach((index, history) ->
            hold(history, LogTerms.termAt(state.getTermsList(), index), at.event()));
  }

  private void drop(String node, long first, LabEvent cause, Predicate<HeldEntry> which) {
    for (IndexHistory history : indexes.tailMap(first, true).values()) {
      for (HeldEntry entry : history.entries) {
        if (which.test(entry) && entry.holders.remove(node) != null && entry.holders.isEmpty()) {
          history.acknowledgements.stream()
              .filter(ok -> entryOf(history, ok).equals(Optional.of(entry)))
              .forEach(ok -> recordLoss(ok, cause.receivedNanos()));
        }
      }
    }
  }

  /** An acknowledgement names no term, so it belongs to the commit that is nearest in time. */
  private static Optional<HeldEntry> entryOf(IndexHistory history, LabEvent ok) {
    return history.entries.stream()
        .filter(entry -> entry.commitNanos.isPresent())
        .min(
            Comparator.comparingLong(
                entry -> Math.abs(entry.commitNanos.orElseThrow() - ok.receivedNanos())));
  }

  private void recordLoss(LabEvent ok, long nanos) {
    if (clock.elapsedNanos(lossNanos, nanos) > NEWS_NANOS) {
      lost.clear();
    }
    lossNanos = nanos;
    lost.put(ok.order(), ClientWrites.name(ok.event()));
  }
}
