package sandstore.lab.chaos.invariant;

import com.google.common.base.Joiner;
import java.time.Duration;
import java.util.List;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.SafetySetting;
import sandstore.proto.Event;
import sandstore.proto.HeldFate;
import sandstore.wire.NodeId;
import sandstore.wire.clock.ClusterClock;

/**
 * The current state of a run, for the checks.
 *
 * @param slack factor for time limits; 1 on an idle machine
 * @param healthySince the cluster time at which the cluster became healthy; 0 if it is not
 * @param writingSince the cluster time at which clients began to write; 0 if none writes
 */
record InvariantContext(
    Lab lab, Cluster cluster, double slack, long healthySince, long writingSince) {
  /** Limits for the store count cluster time, so a stopped or slow clock breaks no invariant. */
  ClusterClock clock() {
    return cluster.clock();
  }

  Duration within(double seconds) {
    return Duration.ofMillis((long) (seconds * slack * 1000));
  }

  /** The nodes that do not run. No check can read their disks. */
  List<NodeId> absentNodes() {
    return cluster.view().nodeIds(node -> !node.alive());
  }

  /** Reports missing replicas. That is no verdict while an absent node may have them. */
  void brokenIfAllRun(InvariantFindings findings, String sentence) {
    List<NodeId> absent = absentNodes();
    if (absent.isEmpty()) {
      findings.broken(sentence);
    } else {
      findings.unknown("without " + Joiner.on(", ").join(absent) + ": " + sentence);
    }
  }

  /** No fault is in force, and all nodes run. */
  static boolean healthy(ClusterView view) {
    return view.faults().isEmpty()
        && view.heldMessages().rules().isEmpty()
        && view.heldMessages().held().stream().allMatch(held -> held.message().getForClock())
        && !hasNodeFaults(view)
        && view.nodes().values().stream().allMatch(n -> n.process() == NodeView.Process.RUNNING);
  }

  /** Whether the user has dropped a message. With a stopped clock, that fault needs no rule. */
  static boolean dropsMessage(Event event) {
    return event.hasRpcReleased() && event.getRpcReleased().getFate() == HeldFate.DROPPED;
  }

  /** Lease reads are no fault here, because they cannot delay a write or a repair. */
  static boolean hasNodeFaults(ClusterView view) {
    return view.nodeFaults().stream()
        .map(rule -> NodeFault.without(rule, List.of(SafetySetting.READINDEX)))
        .anyMatch(NodeFault::doesSomething);
  }
}
