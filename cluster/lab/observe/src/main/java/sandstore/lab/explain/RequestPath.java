// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.explain;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.proto.FaultSet;
import sandstore.proto.RequestServed;
import sandstore.wire.NodeId;

/**
 * The processes that have worked on an S3 request. Pure.
 *
 * @param leader the leader at the end of the request; empty if the lab does not know it
 * @param processes the S3 server, the leader, and the nodes that stored or sent chunks
 */
record RequestPath(RequestServed request, String leader, Set<String> processes) {

  static RequestPath of(RequestServed request, ClusterView view) {
    String leader = view.leader().map(node -> node.id().name()).orElse("");
    Set<String> processes = new HashSet<>(request.getNodesList());
    processes.addAll(List.of(NodeId.S3.name(), leader));
    return new RequestPath(request, leader, processes);
  }

  /**
   * Whether the event has set a fault on one of these processes, or on a link that they have used.
   */
  boolean meets(Event event) {
    FaultSet fault = event.getFaultSet();
    if (fault.hasRule()) {
      return uses(fault.getRule().getFrom(), fault.getRule().getTo())
          || uses(fault.getRule().getTo(), fault.getRule().getFrom());
    }
    String node = fault.getNodeRule().getNode();
    if (node.equals(NodeId.S3.name())) {
      return request.getFaultsCount() > 0;
    }
    // Every node writes a change to its log.
    return fault.hasNodeRule() && (processes.contains(node) || request.getIndex() > 0);
  }

  private boolean uses(String from, String to) {
    if (from.equals(NodeId.CLIENT.name())) {
      return to.equals(NodeId.S3.name()) && request.getFaultsCount() > 0;
    }
    // The leader contacts all followers for a write, and for a linearizable read.
    return (from.equals(leader) && new NodeId(to).isNode())
        || (processes.contains(from) && processes.contains(to));
  }
}
