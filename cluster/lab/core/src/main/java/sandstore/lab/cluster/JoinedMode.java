// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster;

import java.util.Optional;
import sandstore.lab.cluster.control.ClusterParts;
import sandstore.lab.cluster.hosts.NodeHosts;
import sandstore.lab.cluster.hosts.StartupListener;
import sandstore.lab.cluster.joined.JoinedCluster;
import sandstore.lab.cluster.joined.JoinedNodes;
import sandstore.lab.consent.ConsentStore;
import sandstore.lab.event.EventFeed;
import sandstore.proto.Orders;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.ClusterFile;

/** A cluster whose nodes run without a lab. */
final class JoinedMode implements ClusterMode {
  private final JoinedNodes nodes;
  private final JoinedCluster joined;
  private final EventFeed feed;

  JoinedMode(ClusterFile file, ConsentStore consent, ClusterParts lab) {
    nodes = new JoinedNodes(file, consent, lab);
    feed = lab.feed();
    joined = new JoinedCluster(nodes, lab.channels(), lab.feed());
  }

  @Override
  public NodeHosts hosts() {
    return nodes;
  }

  @Override
  public void open(Controls cluster, StartupListener progress) throws InterruptedException {
    joined.open(progress);
  }

  /** An empty node asks for its next generation itself. */
  @Override
  public void start(Controls cluster, NodeId node) throws InterruptedException {
    boolean bringsChunks = feed.view().hasNode(node, n -> n.wiped() && n.hasBadMetadata());
    cluster.processes().launch(node);
    joined.awaitReady(node);
    if (bringsChunks) {
      cluster.membershipChanges().awaitListedChunks();
    }
  }

  @Override
  public void publish(Orders config) {
    nodes.ownership().push(config);
  }

  @Override
  public Optional<JoinedCluster> joined() {
    return Optional.of(joined);
  }

  @Override
  public void close() {
    nodes.close();
  }
}
