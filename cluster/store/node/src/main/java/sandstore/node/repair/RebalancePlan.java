package sandstore.node.repair;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.proto.CopyReason;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ReplicaList;

/**
 * Plans which replicas to move, so that all nodes store about the same number of bytes. A pure
 * function.
 *
 * <p>The plan is greedy. It moves at most one replica of each chunk: from the fullest node above
 * the mean to the emptiest node without the chunk. The move must bring both nodes nearer to the
 * mean, and must not lower what the chunk survives.
 */
final class RebalancePlan {
  /** Nodes this close to the mean are not changed. */
  private static final double TOLERANCE = 0.05;

  private final NodeAvailability now;
  private final Map<NodeId, Long> bytes = new HashMap<>();
  private final double mean;

  private RebalancePlan(Namespace namespace, NodeAvailability now) {
    this.now = now;
    for (NodeId node : now.nodes().keySet()) {
      if (now.abilities(node).acceptsChunks()) {
        bytes.put(node, namespace.replicaCounts().bytesOn(node));
      }
    }
    mean = bytes.values().stream().mapToLong(Long::longValue).average().orElse(0);
  }

  /**
   * Moves one replica of a chunk.
   *
   * @param fromPercent the bytes on the source before this move, in percent of the mean; likewise
   *     for the target
   */
  record Move(PlacedChunk chunk, NodeId from, NodeId to, int fromPercent, int toPercent) {
    CopyReason reason() {
      String cause =
          "%s had %s %% of the mean bytes of a node, and %s had %s %%"
              .formatted(from, fromPercent, to, toPercent);
      return CopyReason.newBuilder().setTask(CopyReason.Task.REBALANCE).setCause(cause).build();
    }
  }

  static List<Move> moves(Namespace namespace, NodeAvailability now) {
    RebalancePlan plan = new RebalancePlan(namespace, now);
    List<Move> moves = new ArrayList<>();
    namespace.forEachChunk(
        chunk -> {
          Move move = plan.move(chunk);
          if (move != null) {
            moves.add(move);
          }
        });
    return moves;
  }

  private @Nullable Move move(PlacedChunk chunk) {
    List<NodeId> fullestFirst = new ArrayList<>(chunk.nodes());
    fullestFirst.sort(Comparator.comparingLong(n -> -bytes.getOrDefault(n, 0L)));
    for (NodeId from : fullestFirst) {
      long on = bytes.getOrDefault(from, 0L);
      NodeId to = on > mean * (1 + TOLERANCE) ? emptiest(chunk, from, on) : null;
      if (to != null) {
        Move move = move(chunk, from, to);
        bytes.merge(from, (long) -chunk.bytesOnNode(), Long::sum);
        bytes.merge(to, (long) chunk.bytesOnNode(), Long::sum);
        return move;
      }
    }
    return null;
  }

  private Move move(PlacedChunk chunk, NodeId from, NodeId to) {
    return new Move(chunk, from, to, percent(from), percent(to));
  }

  private int percent(NodeId node) {
    return (int) Math.round(100 * bytes.getOrDefault(node, 0L) / mean);
  }

  private @Nullable NodeId emptiest(PlacedChunk chunk, NodeId from, long onFrom) {
    return bytes.entrySet().stream()
        .filter(to -> to.getValue() < mean && to.getValue() + 2L * chunk.bytesOnNode() <= onFrom)
        .filter(to -> !chunk.replicas().contains(to.getKey()))
        .filter(to -> isSafe(move(chunk, from, to.getKey()), Set.of(), now))
        .min(Map.Entry.<NodeId, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
        .map(Map.Entry::getKey)
        .orElse(null);
  }

  /**
   * Whether a chunk survives as much after a move as before: with the live nodes, and with the
   * nodes that are down. Balance is never worth a loss, even above the goal.
   */
  static boolean isSafe(Move move, Set<NodeId> faulty, NodeAvailability now) {
    ReplicaList before = move.chunk().list();
    ReplicaList after = before.moved(before.nodes().indexOf(move.from()), move.to());
    return Stream.<Predicate<NodeId>>of(now::serves, now::stays, node -> true)
        .map(among -> among.and(node -> !faulty.contains(node)))
        .allMatch(
            sound -> now.rule().survives(after, sound).covers(now.rule().survives(before, sound)));
  }
}
