// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.view;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import sandstore.proto.Role;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.FaultTolerance;

/**
 * What a file survives. There are two answers: its bytes survive while enough of each chunk is
 * left, and it stays available while the metadata answers, too. Every screen takes its promise from
 * here.
 *
 * @param bytes the failures after which each chunk is still on the other nodes
 * @param metadata the failures after which a majority of the voters is left; without voters, one
 *     node that is in sync
 */
public record Survival(FaultTolerance bytes, FaultTolerance metadata) {
  /** For chunks with this tolerance, and the nodes that can serve the metadata now. */
  public static Survival now(FaultTolerance bytes, ClusterView view) {
    return of(bytes, view, node -> servesMetadata(view, node));
  }

  /** For chunks with this tolerance, if all nodes run and no link is cut. */
  public static Survival withAllNodes(FaultTolerance bytes, ClusterView view) {
    return of(bytes, view, node -> true);
  }

  /**
   * What all files and older versions survive; empty without chunks, or without a current count.
   */
  public static Optional<Survival> ofStore(ClusterView view) {
    return view.repairState().health().tolerance().map(bytes -> now(bytes, view));
  }

  private static Survival of(FaultTolerance bytes, ClusterView view, Predicate<NodeId> counts) {
    Map<NodeId, String> zones = view.zones();
    Collection<NodeId> servers = view.voters().isEmpty() ? zones.keySet() : view.voters();
    List<String> alive =
        servers.stream().filter(counts).map(n -> zones.getOrDefault(n, n.name())).toList();
    return new Survival(bytes, FaultTolerance.of(alive, view.majority()));
  }

  private static boolean servesMetadata(ClusterView view, NodeId node) {
    Optional<NodeView> leader = view.leader();
    boolean lags =
        leader
            .filter(l -> l.role() == Role.PRIMARY)
            .map(l -> l.replicators().get(node))
            .filter(r -> !r.state().equals(NodeView.Replicator.IN_SYNC))
            .isPresent();
    return view.abilities(node).votes() && !lags;
  }

  /** The failures after which a client can still read the file. */
  public FaultTolerance available() {
    return bytes.and(metadata);
  }

  /** For {@code --json}. */
  public SurvivalFields fields(ClusterView view) {
    var all = new FaultTolerance(view.nodes().size(), Set.copyOf(view.zones().values()).size());
    return new SurvivalFields(available(), bytes.and(all));
  }
}
