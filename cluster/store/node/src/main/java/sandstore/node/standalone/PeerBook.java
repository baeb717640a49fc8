// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import sandstore.proto.Address;
import sandstore.proto.HelloResponse;
import sandstore.proto.KnownMember;
import sandstore.wire.NodeId;
import sandstore.wire.standalone.ClusterFile;
import sandstore.wire.standalone.ResolvedAddresses;

/**
 * Where the other nodes listen. What a node says about itself wins over the cluster file. The
 * leader names those that neither has named. Thread-safe.
 */
final class PeerBook implements AutoCloseable {
  private final Address self;
  private final ResolvedAddresses resolved;
  private final Map<NodeId, Address> known = new TreeMap<>();

  /** Looks the hosts of the file up. The listener gets IP addresses, now and after each change. */
  PeerBook(ClusterFile file, Address self, Consumer<List<Address>> listener) {
    this.self = self;
    resolved = new ResolvedAddresses(listener);
    file.addresses().forEach(address -> known.put(new NodeId(address.getNode()), address));
    resolved.set(known.values());
    resolved.awaitLookups();
  }

  /** Records what a node says about itself. */
  synchronized void announced(Address address) {
    if (isUsable(address) && !address.getNode().equals(self.getNode())) {
      known.put(new NodeId(address.getNode()), address);
      resolved.set(known.values());
    }
  }

  /** Adds the members that a peer knows. */
  synchronized void learn(HelloResponse peer) {
    peer.getMembersList().stream()
        .map(KnownMember::getAddress)
        .filter(PeerBook::isUsable)
        .forEach(address -> known.putIfAbsent(new NodeId(address.getNode()), address));
    resolved.set(known.values());
  }

  private static boolean isUsable(Address address) {
    return new NodeId(address.getNode()).isNode() && address.getPort() > 0;
  }

  /** The address with its host name; without host and port if it is not known. */
  synchronized Address of(NodeId node) {
    return known.getOrDefault(node, Address.newBuilder().setNode(node.name()).build());
  }

  synchronized List<NodeId> others() {
    return known.keySet().stream().filter(node -> !node.name().equals(self.getNode())).toList();
  }

  @Override
  public void close() {
    resolved.close();
  }
}
