package sandstore.shell.view.events;

import java.util.Locale;
import java.util.Optional;
import sandstore.lab.event.LabEvent;
import sandstore.lab.eventtext.EventImportance;
import sandstore.lab.view.ClockView;
import sandstore.proto.ClockChanged;
import sandstore.proto.Event;
import sandstore.proto.HeldFate;
import sandstore.proto.InvariantJudged;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Walkthrough;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Sign;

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

  /** The sign in front of an event's sentence. Most events have none. */
  static Optional<Sign> sign(Event e) {
    return Optional.ofNullable(
        switch (e.getKindCase()) {
          case INVARIANT_JUDGED -> {
            boolean unknown =
                e.getInvariantJudged().getCoverage() != InvariantJudged.Coverage.FULLY_JUDGED;
            yield e.getInvariantJudged().getBroken() ? Sign.NO : unknown ? Sign.UNKNOWN : Sign.YES;
          }
          case NODE_EXITED -> Sign.DEAD;
          case DISK_FAILED, DISK_SPACE_CHANGED, SNAPSHOT_DAMAGED, QUARANTINED, REPLICA_CORRUPT ->
              Sign.DAMAGED;
          case OPERATION_UNKNOWN -> Sign.UNKNOWN;
          case OPERATION_FAILED, RPC_FAILED -> Sign.NO;
          case ENTRIES_TRUNCATED, RPC_DROPPED -> Sign.LOST;
          case FAULT_SET, BYTES_FLIPPED -> Sign.FAULT;
          case FAULT_CLEARED, NODE_RESUMED -> Sign.HEALED;
          case NODE_PAUSED, RPC_HELD -> Sign.WAITS;
          case ELECTION_STARTED -> Sign.CANDIDATE;
          case VOTE_CAST, FILE_COMMITTED, OPERATION_OK -> Sign.YES;
          case REPAIR_DONE -> Sign.COPY;
          case NOTE_ADDED -> Sign.NOTE;
          default -> Walkthrough.isWin(e) ? Sign.LEADER : null;
        });
  }

  /** The colour of an event's sentence. Only bad news has one. */
  public static Ink ink(Event e) {
    Optional<Sign> sign = sign(e);
    return sign.map(Sign::ink)
        .filter(ink -> ink == Ink.BAD || ink == Ink.WARN)
        .orElse(sign.isPresent() || notable(e) ? Ink.PLAIN : Ink.DIM);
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
