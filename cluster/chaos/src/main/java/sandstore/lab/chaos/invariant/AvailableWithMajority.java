package sandstore.lab.chaos.invariant;

import com.google.auto.service.AutoService;
import java.util.Locale;
import java.util.Optional;
import sandstore.lab.chaos.workload.ClientObservation;
import sandstore.lab.event.LabEvent;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.wire.NodeId;

/**
 * I8: the store accepts writes within 10 s after the last fault is healed, and within 5 s after the
 * leader of a healthy cluster is killed. Checked only while clients write.
 */
@AutoService(Invariant.class)
public final class AvailableWithMajority extends Invariant {
  private static final double AFTER_HEAL_SECONDS = 10;
  private static final double AFTER_KILL_SECONDS = 5;

  private long acknowledged;
  private long killed;
  private Optional<NodeId> dead = Optional.empty();
  private long killedOrder;

  public AvailableWithMajority() {
    super(
        "I8",
        "it can be written 10 s after all was healed, 5 s after a leader was killed",
        Scope.RAFT);
  }

  @Override
  synchronized void onObservation(ClientObservation observation, InvariantFindings findings) {
    if (observation instanceof ClientObservation.Acknowledged ack) {
      acknowledged = Math.max(acknowledged, ack.nanos());
    }
  }

  @Override
  synchronized void onEvent(
      LabEvent event, ClusterView before, ClusterView after, InvariantFindings findings) {
    if (event.event().hasNodeExited()) {
      NodeId gone = new NodeId(event.event().getNodeExited().getNode());
      boolean wasLeader = before.leader().filter(l -> l.id().equals(gone)).isPresent();
      if (wasLeader && InvariantContext.healthy(before) && before.nodes().size() >= 3) {
        killed = event.receivedNanos();
        killedOrder = event.order();
        dead = Optional.of(gone);
      }
    }
    if (dead.isPresent() && !onlyDead(after)) {
      dead = Optional.empty(); // the node is back, or there is another fault
    }
  }

  private boolean onlyDead(ClusterView view) {
    return view.faults().isEmpty()
        && view.nodeFaults().isEmpty()
        && view.nodes().values().stream()
            .allMatch(
                n -> (n.process() == NodeView.Process.RUNNING) != dead.equals(Optional.of(n.id())));
  }

  @Override
  synchronized void tick(InvariantContext context, InvariantFindings findings) {
    long now = System.nanoTime();
    long writing = context.writingSince();
    if (writing == 0) {
      return;
    }
    long healthy = context.healthySince();
    long gap = now - Math.max(acknowledged, Math.max(healthy, writing));
    if (healthy != 0 && gap > context.within(AFTER_HEAL_SECONDS).toNanos()) {
      findings.broken(
          "no write was acknowledged for " + Math.round(gap / 1e9) + " s, though nothing is wrong");
    }
    long since = Math.max(killed, writing);
    if (dead.isPresent()
        && acknowledged < since
        && now - since > context.within(AFTER_KILL_SECONDS).toNanos()) {
      String seconds = String.format(Locale.ROOT, "%.1f s", (now - since) / 1e9);
      String cause = " after the leader " + dead.get() + " was killed";
      findings.broken("no write was acknowledged for " + seconds + cause, killedOrder);
      dead = Optional.empty();
    }
  }
}
