package sandstore.node.repair;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import sandstore.node.metadata.Namespace;
import sandstore.node.metadata.PlacedChunk;
import sandstore.node.placement.Placement;
import sandstore.node.placement.PlacementRequest;
import sandstore.proto.Balance;
import sandstore.proto.BeginResponse;
import sandstore.proto.CopyReason;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkKey;
import sandstore.wire.chunk.ReplicaList;

/**
 * Plans which replicas to move, so that all nodes store about the same number of bytes. A pure
 * function.
 *
 * <p>The plan is greedy. It moves at most one replica of each chunk: from the fullest node above
 * the mean to the emptiest node below it, if one of the two is outside the tolerance. The source
 * must keep at least as much as the target, and the move must not lower what the chunk survives.
 */
final class RebalancePlan {
  /** A node this close to the mean needs no move. */
  private static final int TOLERANCE_PERCENT = 5;

  private final NodeAvailability now;
  private final Map<NodeId, Long> bytes = new HashMap<>();
  private final double mean;
  private final List<Move> moves = new ArrayList<>();
  private boolean unsafeMoves;
  private long examined;

  private RebalancePlan(Namespace namespace, NodeAvailability now) {
    this.now = now;
    for (NodeId node : now.nodes().keySet()) {
      if (now.abilities(node).acceptsChunks()) {
        bytes.put(node, namespace.replicaCounts().bytesOn(node));
      }
    }
    mean = bytes.values().stream().mapToLong(Long::longValue).average().orElse(0);
  }

  /** Moves one replica of a chunk. */
  record Move(PlacedChunk chunk, NodeId from, NodeId to, Supplier<String> cause) {
    CopyReason reason() {
      return CopyReason.newBuilder()
          .setTask(CopyReason.Task.REBALANCE)
          .setCause(cause.get())
          .build();
    }
  }

  /**
   * Moves one replica of each chunk to where the placement policy would put it now, as a store must
   * that computes places and keeps no list. It leaves coded chunks alone.
   */
  static RebalancePlan byPlacement(Namespace namespace, NodeAvailability now) {
    RebalancePlan plan = new RebalancePlan(namespace, now);
    namespace.forEachChunk(plan::followPlacement);
    return plan;
  }

  private void followPlacement(PlacedChunk chunk) {
    if (chunk.redundancy().isCoded()) {
      return;
    }
    examined++;
    ChunkKey key = chunk.name().toKey();
    Placement wanted =
        now.placement()
            .choose(
                PlacementRequest.ofNew(
                    key.upload(),
                    key.index(),
                    chunk.replicas().size(),
                    now.candidates(List.of()),
                    Set.of()));
    Optional<NodeId> from =
        chunk.replicas().stream()
            .filter(node -> !wanted.nodes().contains(node) && now.serves(node))
            .findFirst();
    Optional<NodeId> to =
        wanted.nodes().stream().filter(node -> !chunk.replicas().contains(node)).findFirst();
    if (from.isPresent() && to.isPresent()) {
      String claim = wanted.claim().isEmpty() ? "" : " (" + wanted.claim() + ")";
      Move move =
          new Move(
              chunk,
              from.get(),
              to.get(),
              () -> "the placement rule now chooses " + to.get() + claim);
      if (isSafe(move, Set.of(), now)) {
        moves.add(move);
      } else {
        unsafeMoves = true;
      }
    }
  }

  static RebalancePlan of(Namespace namespace, NodeAvailability now) {
    RebalancePlan plan = new RebalancePlan(namespace, now);
    namespace.forEachChunk(plan::planMove);
    return plan;
  }

  List<Move> moves() {
    return moves;
  }

  /** The size of the plan, and the balance that it reaches. */
  BeginResponse summary() {
    return BeginResponse.newBuilder()
        .setChunks(moves.size())
        .setExamined(examined)
        .setBytes(moves.stream().mapToLong(move -> move.chunk().bytesOnNode()).sum())
        .setBalance(
            Balance.newBuilder()
                .setDeviationPercent(
                    bytes.values().stream().mapToInt(this::deviation).max().orElse(0))
                .setTolerancePercent(TOLERANCE_PERCENT)
                .setUnsafeMoves(unsafeMoves))
        .build();
  }

  private void planMove(PlacedChunk chunk) {
    List<NodeId> fullestFirst = new ArrayList<>(chunk.nodes());
    fullestFirst.sort(Comparator.comparingLong(n -> -bytes.getOrDefault(n, 0L)));
    for (NodeId from : fullestFirst) {
      for (NodeId to : targets(chunk, bytes.getOrDefault(from, 0L))) {
        Move move = move(chunk, from, to);
        if (isSafe(move, Set.of(), now)) {
          moves.add(move);
          bytes.merge(from, (long) -chunk.bytesOnNode(), Long::sum);
          bytes.merge(to, (long) chunk.bytesOnNode(), Long::sum);
          return;
        }
        unsafeMoves = true;
      }
    }
  }

  private Move move(PlacedChunk chunk, NodeId from, NodeId to) {
    int fromPercent = percent(from);
    int toPercent = percent(to);
    return new Move(
        chunk,
        from,
        to,
        () ->
            "%s had %s %% of the mean bytes of a node, and %s had %s %%"
                .formatted(from, fromPercent, to, toPercent));
  }

  private int percent(NodeId node) {
    return (int) Math.round(100 * bytes.getOrDefault(node, 0L) / mean);
  }

  /** The distance from the mean in percent, rounded up. */
  private int deviation(long on) {
    return mean == 0 ? 0 : (int) Math.ceil(100 * Math.abs(on - mean) / mean);
  }

  /** The nodes to which a move would improve the balance, the emptiest first. */
  private List<NodeId> targets(PlacedChunk chunk, long onFrom) {
    return bytes.entrySet().stream()
        .filter(to -> onFrom > mean && to.getValue() < mean)
        .filter(to -> Math.max(deviation(onFrom), deviation(to.getValue())) > TOLERANCE_PERCENT)
        .filter(to -> to.getValue() + 2L * chunk.bytesOnNode() <= onFrom)
        .filter(to -> !chunk.replicas().contains(to.getKey()))
        .sorted(
            Map.Entry.<NodeId, Long>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
        .map(Map.Entry::getKey)
        .toList();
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
