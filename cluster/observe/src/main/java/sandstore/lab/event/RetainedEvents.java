package sandstore.lab.event;

import com.google.common.collect.EvictingQueue;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.stream.Stream;
import sandstore.proto.Event;
import sandstore.proto.RequestServed;
import sandstore.proto.Role;
import sandstore.wire.NodeId;

/**
 * Keeps events that the ring has dropped: S3 requests that had trouble, and the events that can
 * explain them. Each kind has a limit of its own, so no kind pushes another out. Not thread-safe.
 */
public final class RetainedEvents {
  private static final int PER_KIND = 5_000;

  private final Queue<LabEvent> causes = EvictingQueue.create(PER_KIND);
  private final Queue<LabEvent> faults = EvictingQueue.create(PER_KIND);
  private final Queue<LabEvent> refused = EvictingQueue.create(PER_KIND);
  private final Queue<LabEvent> slowOrFailed = EvictingQueue.create(PER_KIND);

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

  void offer(LabEvent dropped) {
    RequestServed request = dropped.event().getRequestServed();
    if (request.getSlow() || request.getFaultsCount() > 0 || request.getStatus() >= 500) {
      slowOrFailed.add(dropped);
    } else if (request.getStatus() >= 400) {
      refused.add(dropped);
    } else if (dropped.event().getNode().equals(NodeId.LAB.name()) && isCause(dropped.event())) {
      faults.add(dropped);
    } else if (isCause(dropped.event())) {
      causes.add(dropped);
    }
  }

  RetainedEvents copy() {
    RetainedEvents copy = new RetainedEvents();
    copy.causes.addAll(causes);
    copy.faults.addAll(faults);
    copy.refused.addAll(refused);
    copy.slowOrFailed.addAll(slowOrFailed);
    return copy;
  }

  List<LabEvent> all() {
    return Stream.of(faults, causes, refused, slowOrFailed)
        .flatMap(Queue::stream)
        .sorted(Comparator.comparingLong(LabEvent::order))
        .toList();
  }
}
