// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.repair;

import java.time.Duration;
import java.util.OptionalLong;
import sandstore.lab.CommandContext;
import sandstore.lab.cluster.hosts.ProgressWait;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lab.view.RepairState;
import sandstore.proto.Failure;
import sandstore.proto.UnsavedChunks;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.text.English;

/**
 * Waits until repair has saved the chunks of a quarantined node. Repair does that unasked, so the
 * node is not marked as draining.
 */
final class QuarantineDrain {
  private static final Duration NO_PROGRESS = Duration.ofSeconds(15);

  private final CommandContext context;
  private final NodeId node;

  /** The chunks that depend on the node, by the leader's last count. */
  private volatile OptionalLong unsaved = OptionalLong.empty();

  QuarantineDrain(CommandContext context, NodeId node) {
    this.context = context;
    this.node = node;
  }

  /**
   * Throws a {@link DefiniteFailure} if repair stalls while chunks may still depend on the node.
   */
  void await() throws InterruptedException {
    if (ProgressWait.await(
        () -> context.awaitInClusterTime(this::isDone, NO_PROGRESS), this::storedChunks, 1)) {
      return;
    }
    long left =
        unsaved.orElseThrow(() ->
            new DefiniteFailure(
                Failure.Code.NO_LEADER,
                node
                    + " was not drained: no leader has counted its chunks; \"why\" shows the cause"));
    if (left > 0) {
      throw new DefiniteFailure(
          Failure.Code.INSUFFICIENT_REPLICAS,
          "%s was not drained: %s on it, and repair makes no progress; \"why\" shows the cause"
              .formatted(node, English.count(left, "chunk still depends", "chunks still depend")));
    }
  }

  /** Done when no chunk depends on the node, and repair has made all copies that it can make. */
  private boolean isDone(ClusterView view) {
    RepairState.ChunkHealth health = view.repairState().health();
    long left =
        health.risks().getUnsavedList().stream()
            .filter(count -> count.getNode().equals(node.name()))
            .mapToLong(UnsavedChunks::getChunks)
            .findAny()
            .orElse(-1);
    if (left >= 0) {
      unsaved = OptionalLong.of(left);
    }
    return left == 0
        && view.repairState().underWay().stream()
            .noneMatch(work -> work.is(RepairState.WorkKind.REPAIR))
        && view.underReplicated().orElse(0)
            <= health.blocked().getNoSource() + health.blocked().getNoTarget();
  }

  private long storedChunks() {
    return context.view().nodes().values().stream().mapToLong(NodeView::chunks).sum();
  }
}
