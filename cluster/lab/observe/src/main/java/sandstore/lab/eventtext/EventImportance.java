package sandstore.lab.eventtext;

import sandstore.proto.Event;
import sandstore.proto.Role;

/** Whether the prompt prints an event without being asked. */
public enum EventImportance {
  /** Normal operation, or the direct result of a command. It is not printed. */
  ROUTINE,
  /** Something changed. Notes are collected and printed together. */
  NOTE,
  /** Something is wrong. It is printed first. */
  LOUD;

  public static EventImportance of(Event event) {
    return switch (event.getKindCase()) {
      case REPLICA_CORRUPT, CHUNK_LOST, DISK_FAILED, SNAPSHOT_DAMAGED, QUARANTINED -> LOUD;
      case PART_CHANGED ->
          switch (event.getPartChanged().getState()) {
            case FAILED -> LOUD;
            case RELOADED -> NOTE;
            default -> ROUTINE;
          };
      case NODE_EXITED -> event.getNodeExited().getByLab() ? ROUTINE : LOUD;
      case INVARIANT_JUDGED -> event.getInvariantJudged().getBroken() ? LOUD : ROUTINE;
      case ROLE_CHANGED -> leads(event.getRoleChanged().getRole()) ? NOTE : ROUTINE;
      case REPAIR_PROGRESS -> event.getRepairProgress().getWork().getFinished() ? NOTE : ROUTINE;
      case REPAIR_BLOCKED -> event.getRepairBlocked().getFailing() > 0 ? NOTE : ROUTINE;
      case REQUEST_SERVED ->
          event.getRequestServed().getStatus() >= 500
                  || event.getRequestServed().getSlow()
                  || event.getRequestServed().getAnswerLost()
              ? NOTE
              : ROUTINE;
      case DISK_SPACE_CHANGED -> event.getDiskSpaceChanged().getFull() ? LOUD : NOTE;
      case NODE_STALLED -> event.getNodeStalled().getPaused() ? ROUTINE : NOTE;
      case RPC_HELD -> event.getRpcHeld().getForClock() ? ROUTINE : NOTE;
      case CLOCK_CHANGED -> event.getClockChanged().getReached().isEmpty() ? ROUTINE : NOTE;
      case PEER_ALIVE -> event.getPeerAlive().getAgain() ? NOTE : ROUTINE;
      case LEADER_STEPPED,
          ELECTION_STARTED,
          ENTRIES_TRUNCATED,
          SNAPSHOT_INSTALLED,
          REPLICA_REPAIRED,
          SESSION_EXPIRED,
          PEER_SUSPECTED,
          PEER_DEAD,
          NODE_JUDGED,
          NODE_DRAINED,
          OPERATION_UNKNOWN,
          EVENTS_LOST ->
          NOTE;
      default -> ROUTINE;
    };
  }

  private static boolean leads(Role role) {
    return role == Role.LEADER || role == Role.PRIMARY;
  }
}
