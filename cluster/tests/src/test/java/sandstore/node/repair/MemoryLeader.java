// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import sandstore.lab.chaos.operator.OperatorPlan;
import sandstore.node.journal.Journal;
import sandstore.node.placement.ClusterCopies;
import sandstore.node.placement.PlacementPolicy;
import sandstore.proto.Event;
import sandstore.proto.Member;
import sandstore.proto.RemovalRequest;
import sandstore.proto.RemovalResponse;
import sandstore.proto.RepairSettings;
import sandstore.proto.ReplicationCounted;
import sandstore.proto.ReportRequest;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.FaultTolerance;

/** The real repair of a leader, on the caller's thread and clock. */
public final class MemoryLeader {
  private final RepairLeader leader;
  private final Set<String> drained = new TreeSet<>();
  private Optional<FaultTolerance> promise = Optional.empty();

  public MemoryLeader(
      Journal journal,
      RepairPeers peers,
      PlacementPolicy placement,
      Supplier<List<Member>> members,
      ClusterCopies copies,
      LongSupplier millis) {
    RepairSettings settings =
        RepairSettings.newBuilder().setGraceMillis(OperatorPlan.GRACE_MILLIS).build();
    leader =
        new RepairLeader(
            new RepairLeader.Inputs(
                members, copies, () -> settings, () -> millis.getAsLong() * 1_000_000),
            peers,
            new LeaderProposals(journal, millis, peers::sites, Runnable::run),
            placement,
            RepairOrder.FEWEST_COPIES,
            Runnable::run,
            this::observe,
            () -> {});
  }

  /** Keeps what {@code status} would show. */
  private void observe(Event.Builder event) {
    if (event.hasReplicationCounted()) {
      ReplicationCounted count = event.getReplicationCounted();
      promise =
          Optional.of(
                  new FaultTolerance(
                      count.getTolerance().getNodes(), count.getTolerance().getZones()))
              .filter(unused -> count.hasTolerance());
    } else if (event.hasNodeDrained()) {
      drained.add(event.getNodeDrained().getNode());
    } else if (event.hasRepairProgress() && !event.getRepairProgress().getWork().getFinished()) {
      drained.removeIf(
          node -> event.getRepairProgress().getWork().getWhat().equals("drain " + node));
    }
  }

  /** Does one round, and returns whether there is more to do. */
  public boolean tick() {
    return leader.tick();
  }

  public void accept(ReportRequest report) {
    leader.accept(report);
  }

  public void checkDrain(NodeId node) {
    leader.checkDrain(node);
  }

  /** Whether {@code member remove} would ask for {@code --force}. */
  public boolean needsForce(NodeId node) {
    RemovalRequest.Builder request =
        RemovalRequest.newBuilder().setNode(node.name()).setReadBytes(true);
    while (true) {
      RemovalResponse page = leader.checkRemoval(request.build()).join();
      if (page.getHolding().getMissed() > 0 || !page.hasNext()) {
        return page.getHolding().getMissed() > 0;
      }
      request.setAfter(page.getNext());
    }
  }

  public void rebalance() {
    leader.rebalance(false);
  }

  public Optional<FaultTolerance> promise() {
    return promise;
  }

  /** The nodes that were last reported as drained. */
  public Set<String> drained() {
    return drained;
  }
}
