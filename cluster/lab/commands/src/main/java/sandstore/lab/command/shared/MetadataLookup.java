// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.shared;

import java.util.Comparator;
import java.util.Optional;
import sandstore.client.Call;
import sandstore.client.StoreClient;
import sandstore.lab.ClockUse;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.Cluster;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;

/**
 * How a command reads metadata without waiting for the clock. At normal speed, it uses the lab's
 * client. Otherwise the lab asks one node for what it has applied, and no message or entry results.
 */
public record MetadataLookup(StoreClient client, Call call) {
  /**
   * For a command whose only requests are such lookups. At normal speed, a stop can still catch
   * one.
   */
  public static ClockUse clockUse(CommandContext context) {
    return context.clock().state().isNormal() ? ClockUse.JOB : ClockUse.IMMEDIATE;
  }

  /**
   * Chooses the client for a read with these options.
   *
   * @throws DefiniteFailure if the lab must ask a node itself, and none runs
   */
  public static MetadataLookup of(CommandContext context, Call wanted) {
    Cluster cluster = context.cluster();
    if (cluster.clock().state().isNormal()) {
      return new MetadataLookup(cluster.client(), wanted);
    }
    NodeId node = wanted.at().orElseGet(() -> source(cluster.view()));
    return new MetadataLookup(
        cluster.observer(), new Call(Optional.of(node), wanted.timeout(), true));
  }

  /**
   * The running node that has applied most; among equals, the leader.
   *
   * @throws DefiniteFailure if no node runs
   */
  public static NodeId source(ClusterView view) {
    return view.running().stream()
        .max(Comparator.comparingLong(NodeView::appliedIndex).thenComparing(NodeView::leads))
        .map(NodeView::id)
        .orElseThrow(() ->
            new DefiniteFailure(
                Failure.Code.UNREACHABLE, "no node is running, so nothing was read"));
  }
}
