package sandstore.lab.chaos.invariant;

import java.time.Duration;
import sandstore.lab.Lab;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeFault;
import sandstore.lab.view.NodeView;

/**
 * The current state of a run, for the checks.
 *
 * @param slack factor for time limits; 1 on an idle machine
 * @param healthySince the {@link System#nanoTime} at which the cluster became healthy; 0 if it is
 *     not
 * @param writingSince the time at which clients began to write; 0 if none writes
 */
record InvariantContext(
    Lab lab, Cluster cluster, double slack, long healthySince, long writingSince) {
  Duration within(double seconds) {
    return Duration.ofMillis((long) (seconds * slack * 1000));
  }

  /** No fault is in force, and all nodes run. */
  static boolean healthy(ClusterView view) {
    return view.faults().isEmpty()
        && view.nodeFaults().stream().noneMatch(NodeFault::doesSomething)
        && view.nodes().values().stream().allMatch(n -> n.process() == NodeView.Process.RUNNING);
  }
}
