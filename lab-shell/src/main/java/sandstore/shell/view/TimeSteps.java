// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import sandstore.lab.event.EventTimeline;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.Decisions;
import sandstore.proto.Event;
import sandstore.shell.view.draw.ClickTarget;

/** Finds the moments at which it is worth stopping in the past. */
public final class TimeSteps {
  /** One command sets all faults of a partition within this time. */
  private static final long TOGETHER_NANOS = 100_000_000;

  /** A click on the timeline: the view freezes at the last event up to this time. */
  public record Point(long nanos) implements ClickTarget {}

  private TimeSteps() {}

  /** Whether the timeline marks the event: a fault, the end of one, or a new leader. */
  public static boolean isMark(Event event) {
    return Walkthrough.isFault(event)
        || Walkthrough.isWin(event)
        || event.getNodeSpawned().getIncarnation() > 1;
  }

  /** Whether the event changes the picture. */
  public static boolean isStep(Event event) {
    return switch (event.getKindCase()) {
      case PRE_VOTE_STARTED,
          ELECTION_STARTED,
          VOTE_CAST,
          LEADER_STEPPED,
          ENTRIES_APPENDED,
          ENTRIES_TRUNCATED,
          COMMIT_ADVANCED,
          SNAPSHOT_INSTALLED,
          CHUNK_SENT,
          CHUNK_STORED,
          CHUNK_TRASHED,
          REPLICA_CORRUPT,
          REPAIR_DONE,
          CLOCK_STEPPED,
          OPERATION_INVOKED,
          OPERATION_OK,
          OPERATION_FAILED,
          OPERATION_UNKNOWN,
          NOTE_ADDED ->
          true;
      case RPC_HELD -> !event.getRpcHeld().getRoutine();
      case RPC_RELEASED -> !event.getRpcReleased().getMessage().getRoutine();
      case RULE_APPLIED -> Decisions.isTurningPoint(event);
      default -> isMark(event);
    };
  }

  /**
   * The order of the nearest wanted event in a direction (1 or -1); that of the moment if there is
   * none.
   */
  public static long next(Moment moment, int direction, Predicate<Event> wanted) {
    EventTimeline timeline = moment.timeline();
    for (long order = moment.order() + direction;
        order >= timeline.first() && order <= timeline.last();
        order += direction) {
      if (timeline
          .event(order)
          .filter(at -> wanted.test(at.event()) && !isContinued(timeline, at))
          .isPresent()) {
        return order;
      }
    }
    return moment.order();
  }

  /** A partition has an event for each link. Only the last one shows the whole partition. */
  private static boolean isContinued(EventTimeline timeline, LabEvent at) {
    return (at.event().hasFaultSet() || at.event().hasFaultCleared())
        && LongStream.rangeClosed(at.order() + 1, timeline.last())
            .mapToObj(timeline::event)
            .flatMap(Optional::stream)
            .takeWhile(later -> later.receivedNanos() - at.receivedNanos() < TOGETHER_NANOS)
            .anyMatch(later -> later.event().getKindCase() == at.event().getKindCase());
  }

  /** The order of the last event up to this time; {@code first() - 1} if there is none. */
  public static long orderAt(EventTimeline timeline, long nanos) {
    long low = timeline.first() - 1;
    long high = timeline.last();
    while (low < high) {
      long middle = (low + high + 1) >>> 1;
      if (timeline.event(middle).map(LabEvent::receivedNanos).orElse(0L) <= nanos) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }
}
