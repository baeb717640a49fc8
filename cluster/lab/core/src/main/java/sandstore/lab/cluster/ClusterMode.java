// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster;

import java.io.IOException;
import java.util.Optional;
import sandstore.client.StoreClient;
import sandstore.lab.cluster.hosts.NodeHosts;
import sandstore.lab.cluster.hosts.ProcessControl;
import sandstore.lab.cluster.hosts.StartupListener;
import sandstore.lab.cluster.joined.JoinedCluster;
import sandstore.lab.cluster.members.MembershipChanges;
import sandstore.lab.cluster.members.RecoveryState;
import sandstore.proto.Orders;
import sandstore.wire.NodeId;

/** What differs between the lab's own cluster and a joined one. Thread-safe. */
public interface ClusterMode {
  /** The parts of the cluster that are built on {@link #hosts}. */
  record Controls(
      ProcessControl processes,
      MembershipChanges membershipChanges,
      RecoveryState recovery,
      StoreClient client) {}

  NodeHosts hosts();

  /** Starts or finds the nodes. The caller closes the cluster after a failure. */
  void open(Controls cluster, StartupListener progress) throws IOException, InterruptedException;

  /** Starts one exited node, and waits until the view shows it. */
  void start(Controls cluster, NodeId node) throws InterruptedException;

  /** Passes on a new configuration, without waiting. */
  void publish(Orders config);

  /** Empty if the nodes are the lab's own. */
  Optional<JoinedCluster> joined();

  /** Stops the lab's own nodes. In a joined cluster, it only ends this lab's faults. */
  void close();
}
