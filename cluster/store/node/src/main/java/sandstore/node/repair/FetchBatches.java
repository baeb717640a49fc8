// SPDX-License-Identifier: Apache-2.0
package sandstore.node.repair;

import com.google.common.collect.LinkedListMultimap;
import com.google.common.collect.ListMultimap;
import com.google.common.collect.Lists;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import sandstore.node.metadata.PlacedChunk;
import sandstore.proto.ChunkId;
import sandstore.proto.ChunkRef;
import sandstore.proto.FetchRequest;
import sandstore.proto.FetchResponse;
import sandstore.wire.NodeId;
import sandstore.wire.chunk.ChunkRefs;

/**
 * Collects the small copies that one round of repair starts, and sends one call to each target. The
 * copies of a call end together, so their log entries also share a commit. Runs on the repair
 * thread.
 */
final class FetchBatches {

  /** The copies that one round collects at most. Two rounds overlap. */
  private static final int ROUND_COPIES = 192;

  private static final long LIMIT_MILLIS = 4 * BatchFetcher.TIME_LIMIT.toMillis();

  private record Order(FetchRequest request, CompletableFuture<FetchResponse> result) {}

  private final RepairPeers peers;
  private final ListMultimap<NodeId, Order> collected = LinkedListMultimap.create();
  private int running;

  FetchBatches(RepairPeers peers) {
    this.peers = peers;
  }

  /** Whether this is a new copy of a whole, small chunk. */
  static boolean accepts(PlacedChunk chunk, RepairAction.Copy copy) {
    return chunk.length() <= ChunkRefs.SMALL_BYTES
        && copy.fragment() == 0
        && !chunk.replicas().contains(copy.to());
  }

  /** The copies that are collected or running. */
  int size() {
    return running + collected.size();
  }

  boolean hasRoom() {
    return running <= ROUND_COPIES && collected.size() < ROUND_COPIES;
  }

  /**
   * Collects a copy. The result fails with a {@link CancellationException} if the target has
   * skipped it.
   */
  CompletableFuture<FetchResponse> add(NodeId target, FetchRequest request) {
    Order order = new Order(request, new CompletableFuture<>());
    collected.put(target, order);
    return order.result();
  }

  /** Records that a copy is committed, or has failed. */
  void onEnded() {
    running--;
  }

  /** Sends the collected copies. */
  void send() {
    for (NodeId target : List.copyOf(collected.keySet())) {
      List<Order> orders = collected.removeAll(target);
      running += orders.size();
      FetchRequest request =
          orders.get(0).request().toBuilder()
              .addAllBatch(Lists.transform(orders, Order::request))
              .build();
      var unused =
          peers
              .fetch(target, LIMIT_MILLIS, request)
              .whenComplete((response, problem) -> {
                if (problem == null) {
                  complete(orders, Set.copyOf(response.getStoredList()));
                } else {
                  // One failure is enough to make the leader avoid the target.
                  orders.get(0).result().completeExceptionally(problem);
                  complete(orders, Set.of());
                }
              });
    }
  }

  private static void complete(List<Order> orders, Set<ChunkId> stored) {
    for (Order order : orders) {
      ChunkRef chunk = order.request().getChunk();
      if (stored.contains(chunk.getId())) {
        order
            .result()
            .complete(
                FetchResponse.newBuilder()
                    .setFrom(order.request().getFrom(0))
                    .setBytes(chunk.getLength())
                    .build());
      } else {
        order.result().cancel(false);
      }
    }
  }
}
