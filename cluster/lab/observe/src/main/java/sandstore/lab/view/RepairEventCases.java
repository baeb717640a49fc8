package sandstore.lab.view;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import sandstore.proto.DrainingSet;
import sandstore.proto.Event;
import sandstore.proto.NodeState;
import sandstore.proto.RepairAwaits;
import sandstore.wire.NodeId;

/** Folds the events of repair, scrubbing, garbage collection and draining. */
final class RepairEventCases {
  private RepairEventCases() {}

  static RepairState after(RepairState repair, NodeId node, Event e, ClockView clock) {
    return switch (e.getKindCase()) {
      case REPAIR_PROGRESS -> {
        var work = e.getRepairProgress().getWork();
        yield repair
            .with(work.getWhat(), node, work)
            .withoutDrained(
                drain -> !work.getFinished() && work.getWhat().equals("drain " + drain));
      }
      case SCRUB_PROGRESS -> repair.with("scrub " + node, node, e.getScrubProgress().getWork());
      case ORPHANS_COUNTED -> repair.withOrphans(node, e.getOrphansCounted().getChunks());
      case REPAIR_AWAITS ->
          repair.withAwaited(awaited(node, e.getRepairAwaits(), clock.clusterNanos(e.getNanos())));
      case DRAINING_SET -> drainingSet(repair, e.getDrainingSet());
      case NODE_DRAINED -> repair.withDrained(new NodeId(e.getNodeDrained().getNode()));
      default -> repair;
    };
  }

  /** The nodes and the lab run on one machine, so they share the monotonic clock. */
  private static Optional<RepairState.GracePeriod> awaited(
      NodeId by, RepairAwaits wait, long nanos) {
    List<NodeId> nodes = NodeDraft.names(wait.getNodesList());
    long until = nanos + TimeUnit.MILLISECONDS.toNanos(wait.getMillis());
    return nodes.isEmpty()
        ? Optional.empty()
        : Optional.of(new RepairState.GracePeriod(by, nodes, wait.getChunks(), until));
  }

  private static RepairState drainingSet(RepairState repair, DrainingSet set) {
    NodeId node = new NodeId(set.getNode());
    var draining = set.getOn() ? repair.draining().plus(node) : repair.draining().minus(node);
    return repair.withDraining(draining, set.getIndex());
  }

  /** Folds the repair fields of a node's full state. */
  static RepairState state(RepairState repair, NodeId node, NodeState state) {
    List<NodeId> draining = NodeDraft.names(state.getDrainingList());
    RepairState next = repair.withDraining(draining, state.getAppliedIndex());
    return state.hasOrphans() ? next.withOrphans(node, state.getOrphans()) : next;
  }
}
