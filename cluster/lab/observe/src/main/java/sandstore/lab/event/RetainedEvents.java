package sandstore.lab.event;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.proto.Event;
import sandstore.proto.RequestServed;
import sandstore.proto.Role;

/**
 * Keeps the latest events of each kind after they have left the ring. Each kind has a limit of its
 * own, so load cannot push out elections, faults and other rare events. Not thread-safe.
 */
public final class RetainedEvents {
  /** For elections, faults, and S3 requests that had trouble. */
  private static final int RARE_LIMIT = 5_000;

  private static final int ROUTINE_LIMIT = 1_000;
  private static final Set<String> ELECTION_RPCS = Set.of("PreVote", "RequestVote", "TimeoutNow");

  /**
   * Events that share one limit.
   *
   * @param variant sets the rare events of a kind apart; one of a few fixed words, or empty
   */
  private record Group(Event.KindCase kind, String variant) {}

  private final Map<Group, ArrayDeque<LabEvent>> groups = new HashMap<>();
  private final Map<Event.KindCase, Long> droppedUpTo = new EnumMap<>(Event.KindCase.class);

  RetainedEvents() {}

  /** Whether an event of this kind can make a request slow, fail, or go on. */
  public static boolean isCause(Event event) {
    return switch (event.getKindCase()) {
      case NODE_SPAWNED,
          NODE_EXITED,
          NODE_PAUSED,
          NODE_RESUMED,
          NODE_REACHABILITY,
          NODE_STALLED,
          FAULT_SET,
          FAULT_CLEARED,
          LEADER_STEPPED,
          ELECTION_STARTED,
          QUARANTINED,
          REPLICA_CORRUPT,
          RPC_HELD,
          RPC_RELEASED ->
          true;
      case ROLE_CHANGED ->
          event.getRoleChanged().getRole() == Role.LEADER
              || event.getRoleChanged().getRole() == Role.PRIMARY;
      default -> false;
    };
  }

  void offer(LabEvent old) {
    Event event = old.event();
    Group group = new Group(event.getKindCase(), variant(event));
    ArrayDeque<LabEvent> kept = groups.computeIfAbsent(group, unused -> new ArrayDeque<>());
    kept.addLast(old);
    boolean rare = !group.variant().isEmpty() || isCause(event) || event.hasVoteCast();
    // A survey can be large, and the view has its result.
    if (event.hasContentsSurveyed() || kept.size() > (rare ? RARE_LIMIT : ROUTINE_LIMIT)) {
      droppedUpTo.merge(group.kind(), kept.removeFirst().order(), Math::max);
    }
  }

  private static String variant(Event event) {
    return switch (event.getKindCase()) {
      case RPC_SENT, RPC_RECEIVED, RPC_ANSWERED, RPC_DROPPED, RPC_FAILED ->
          electionRpc(ReportedCall.of(event).orElseThrow().kind());
      case RULE_APPLIED ->
          event.getRuleApplied().getStepsDown()
              ? "steps down"
              : electionRpc(event.getRuleApplied().getKind());
      case REQUEST_SERVED -> trouble(event.getRequestServed());
      case ROLE_CHANGED -> isCause(event) ? "leads" : "";
      case INVARIANT_JUDGED -> event.getInvariantJudged().getBroken() ? "broken" : "";
      case REPAIR_PROGRESS -> event.getRepairProgress().getWork().getFinished() ? "finished" : "";
      default -> "";
    };
  }

  private static String electionRpc(String kind) {
    return ELECTION_RPCS.contains(kind) ? kind : "";
  }

  private static String trouble(RequestServed request) {
    if (request.getSlow() || request.getFaultsCount() > 0 || request.getStatus() >= 500) {
      return "slow or failed";
    }
    return request.getStatus() >= 400 ? "refused" : "";
  }

  /** The order of the newest event of this kind that was not kept; 0 if all were. */
  long droppedUpTo(Event.KindCase kind) {
    return droppedUpTo.getOrDefault(kind, 0L);
  }

  RetainedEvents copy() {
    RetainedEvents copy = new RetainedEvents();
    groups.forEach((group, kept) -> copy.groups.put(group, new ArrayDeque<>(kept)));
    copy.droppedUpTo.putAll(droppedUpTo);
    return copy;
  }

  /** Oldest first. */
  List<LabEvent> all() {
    return groups.values().stream()
        .flatMap(ArrayDeque::stream)
        .sorted(Comparator.comparingLong(LabEvent::order))
        .toList();
  }
}
