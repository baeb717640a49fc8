package sandstore.node.raft;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.util.Endpoint;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.wire.NodeId;
import sandstore.wire.member.Voters;

/**
 * Converts between nodes and Raft peers. A peer is written {@code node2:1}: the node's name in
 * place of JRaft's address, and its generation in place of the port. The log keeps these forever,
 * so they must not change at a restart. A node that lost its data has forgotten its votes and
 * entries, so it rejoins with the next generation.
 */
final class Peers {

  private Peers() {}

  /** The first generation of a node. */
  static PeerId of(NodeId node) {
    return of(node, 1);
  }

  static PeerId of(NodeId node, long generation) {
    return new PeerId(node.name(), Math.toIntExact(generation));
  }

  /** {@code node2:1}, in order of name. */
  static List<String> texts(Collection<PeerId> peers) {
    return peers.stream().map(PeerId::toString).sorted().toList();
  }

  static NodeId node(Endpoint endpoint) {
    return new NodeId(endpoint.getIp());
  }

  /** Null for the empty peer. */
  static @Nullable NodeId node(PeerId peer) {
    return peer.isEmpty() ? null : node(peer.getEndpoint());
  }

  /** Empty for the empty peer. */
  static String name(PeerId peer) {
    return peer.isEmpty() ? "" : peer.getEndpoint().getIp();
  }

  static List<String> names(@Nullable Collection<PeerId> peers) {
    return peers == null ? List.of() : peers.stream().map(Peers::name).sorted().toList();
  }

  /** The configuration of a new cluster: the first nodes are voters, the rest are learners. */
  static Configuration initial(List<NodeId> nodes) {
    Configuration conf = new Configuration();
    for (NodeId node : nodes) {
      if (conf.size() < Voters.MAX_VOTERS) {
        conf.addPeer(of(node));
      } else {
        conf.addLearner(of(node));
      }
    }
    return conf;
  }
}
