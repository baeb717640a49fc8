package sandstore.shell.view.events;

import java.util.Locale;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventImportance;
import sandstore.lab.view.ClockView;
import sandstore.proto.ClockChanged;
import sandstore.proto.Event;
import sandstore.proto.HeldFate;
import sandstore.proto.InvariantJudged;
import sandstore.shell.view.Moment;
import sandstore.shell.view.draw.Ink;

/** Classifies events for lists. */
public final class EventList {
  private EventList() {}

  /** Timers, calls and counts are so many that they hide other events. */
  static boolean routine(Event e) {
    return switch (e.getKindCase()) {
      case RPC_SENT,
          RPC_RECEIVED,
          RPC_ANSWERED,
          ELECTION_TIMER_RESET,
          REPLICATOR_MOVED,
          IN_SYNC_CHANGED,
          APPLIED,
          COMMIT_ADVANCED,
          REPLICATION_COUNTED,
          REPAIR_PROGRESS,
          NODE_STATE,
          CONTENTS_SURVEYED,
          ADMIN_STATE,
          TIMERS_LISTED,
          ORDERS_OBEYED,
          CHUNK_VERIFIED,
          RPC_DROPPED,
          RPC_FAILED,
          RPC_RELEASED ->
          true;
      case RPC_HELD -> e.getRpcHeld().getForClock();

      default -> false;
    };
  }

  /** Whether the event only begins or ends the time of a step, which has an event of its own. */
  static boolean isPartOfStep(Event e, ClockView clock) {
    if (!e.hasClockChanged()) {
      return false;
    }
    ClockChanged change = e.getClockChanged();
    int position = clock.changes().lastIndexOf(change);
    boolean followsStep = position > 0 && clock.changes().get(position - 1).hasLimitNanos();
    return change.hasLimitNanos()
        || (followsStep && change.getRate() == 0 && change.getReached().isEmpty());
  }

  /** Important events, the user's actions, and their direct results. */
  public static boolean notable(Event e) {
    return switch (e.getKindCase()) {
      case NODE_SPAWNED,
          NODE_EXITED,
          NODE_PAUSED,
          NODE_RESUMED,
          NODE_REACHABILITY,
          FAULT_SET,
          FAULT_CLEARED,
          VOTE_CAST,
          FILE_COMMITTED,
          FILE_REMOVED,
          NOTE_ADDED,
          BYTES_FLIPPED,
          OPERATION_FAILED,
          CLOCK_STEPPED ->
          true;
      case RPC_RELEASED ->
          !e.getRpcReleased().getMessage().getForClock()
              || e.getRpcReleased().getFate() == HeldFate.DROPPED;
      default -> EventImportance.of(e) != EventImportance.ROUTINE;
    };
  }

  public static Ink ink(Event e) {
    return switch (e.getKindCase()) {
      case INVARIANT_JUDGED -> {
        boolean unknown =
            e.getInvariantJudged().getCoverage() != InvariantJudged.Coverage.FULLY_JUDGED;
        yield e.getInvariantJudged().getBroken() ? Ink.BAD : unknown ? Ink.WARN : Ink.GOOD;
      }
      case NODE_EXITED,
          DISK_FAILED,
          DISK_SPACE_CHANGED,
          SNAPSHOT_DAMAGED,
          QUARANTINED,
          REPLICA_CORRUPT,
          OPERATION_UNKNOWN ->
          Ink.BAD;
      case ENTRIES_TRUNCATED,
          FAULT_SET,
          NODE_PAUSED,
          OPERATION_FAILED,
          RPC_DROPPED,
          RPC_FAILED,
          RPC_HELD ->
          Ink.WARN;
      case ROLE_CHANGED, LEADER_ELECTED, ELECTION_STARTED, VOTE_CAST, PRE_VOTE_STARTED ->
          Ink.ACCENT;
      case FILE_COMMITTED, OPERATION_OK, REPAIR_DONE, FAULT_CLEARED, NODE_RESUMED, NODE_SPAWNED ->
          Ink.GOOD;
      default -> EventImportance.of(e) == EventImportance.ROUTINE ? Ink.DIM : Ink.PLAIN;
    };
  }

  /** Columns of {@link #clock}. */
  public static final int CLOCK = 8;

  /** Seconds since the first event. */
  public static String clock(Moment moment, LabEvent e) {
    return String.format(
        Locale.ROOT, "%8.3f", Math.max(0, nanos(e) - moment.timeline().originNanos()) / 1e9);
  }

  /**
   * When the event happened. Lists are sorted by it, because an effect can reach the lab before its
   * cause on another node.
   */
  static long nanos(LabEvent e) {
    return e.event().getNanos() == 0
        ? e.receivedNanos()
        : Math.min(e.receivedNanos(), e.event().getNanos());
  }
}
