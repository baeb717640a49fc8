// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.events;

import com.google.common.collect.Lists;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import sandstore.lab.event.LabEvent;
import sandstore.proto.Event;
import sandstore.proto.LinkRule;
import sandstore.shell.view.Moment;
import sandstore.wire.NodeId;

/** Folds repeated events into groups. It takes them oldest first. Not thread-safe. */
public final class EventGrouping {
  /** A group takes events for this long. */
  private static final long WINDOW_NANOS = 3_000_000_000L;

  /** Reading so many events for each wanted group finds whole groups also for 15 nodes. */
  private static final int EVENTS_PER_GROUP = 40;

  private final Map<Object, EventGroup> open = new HashMap<>();

  EventGrouping() {}

  /** The newest groups of the events that match, newest first. */
  public static List<EventGroup> newest(
      Moment moment, int limit, int reach, Predicate<LabEvent> wanted) {
    return newest(
        Lists.reverse(moment.newest(Math.max(limit, 20) * EVENTS_PER_GROUP, reach, wanted)), limit);
  }

  /** The same for events in the order of their arrival. */
  static List<EventGroup> newest(Collection<LabEvent> events, int limit) {
    EventGrouping grouping = new EventGrouping();
    List<EventGroup> groups =
        events.stream()
            .sorted(Comparator.comparingLong(EventList::nanos))
            .map(grouping::add)
            .distinct()
            .toList();
    return Lists.reverse(groups).stream().limit(limit).toList();
  }

  /** Returns the group of the event, which may be new. */
  EventGroup add(LabEvent event) {
    Optional<Object> key =
        subject(event.event()).map(subject -> List.of(event.event().getKindCase(), subject));
    EventGroup group =
        key.map(open::get)
            .filter(g -> event.receivedNanos() - g.first().receivedNanos() < WINDOW_NANOS)
            .orElse(null);
    if (group != null) {
      group.add(event.event());
      return group;
    }
    // An effect must not join a line above its cause.
    if (event.event().getNode().equals(NodeId.LAB.name()) || open.size() > 1_000) {
      open.clear();
    }
    EventGroup begun = new EventGroup(event);
    key.ifPresent(k -> open.put(k, begun));
    return begun;
  }

  /**
   * What the events of one group have in common, besides their kind. Empty if each event needs its
   * own line.
   */
  private static Optional<Object> subject(Event e) {
    return Optional.ofNullable(
        switch (e.getKindCase()) {
          case PEER_SUSPECTED, PEER_DEAD -> "";
          case PEER_ALIVE -> e.getPeerAlive().getAgain();
          case FAULT_SET -> e.getFaultSet().hasRule() ? effect(e.getFaultSet().getRule()) : null;
          case FAULT_CLEARED ->
              e.getFaultCleared().hasRule() ? effect(e.getFaultCleared().getRule()) : null;
          case LEADER_ELECTED ->
              e.getLeaderElected().getLeader().equals(e.getNode()) ? null : e.getLeaderElected();
          case ROLE_CHANGED -> e.getRoleChanged();
          case TERM_ADVANCED -> e.getTermAdvanced();
          case ENTRIES_APPENDED -> e.getEntriesAppended();
          case CONFIGURATION_CHANGED -> e.getConfigurationChanged();
          case FILE_COMMITTED -> e.getFileCommitted();
          case FILE_REMOVED -> e.getFileRemoved();
          case FILE_RENAMED -> e.getFileRenamed();
          case SESSION_OPENED -> e.getSessionOpened();
          case MEMBER_REGISTERED -> e.getMemberRegistered();
          case REPLICAS_REPLACED -> e.getReplicasReplaced();
          case GARBAGE_MARKED -> e.getGarbageMarked();
          case DRAINING_SET -> e.getDrainingSet();
          case ORPHANS_COUNTED -> e.getOrphansCounted();
          default -> null;
        });
  }

  private static LinkRule effect(LinkRule rule) {
    return rule.toBuilder().clearFrom().clearTo().build();
  }
}
