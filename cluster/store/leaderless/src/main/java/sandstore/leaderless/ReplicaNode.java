// SPDX-License-Identifier: Apache-2.0
package sandstore.leaderless;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import sandstore.proto.Failure;
import sandstore.proto.GetValueRequest;
import sandstore.proto.KeyVersions;
import sandstore.proto.ListKeysRequest;
import sandstore.proto.ListKeysResponse;
import sandstore.proto.PutValueRequest;
import sandstore.proto.ReplicaAnswer;
import sandstore.proto.ReplicaCall;
import sandstore.proto.ReplicaReport;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;

/**
 * One node of the leaderless store: it coordinates the requests of clients, answers its peers, and
 * repairs in the background. Not thread-safe; see {@link ReplicaHost}.
 */
public final class ReplicaNode {
  private final KeyReplica local;
  private final RecentWrites recentWrites;
  private final HintedHandoff handoff;
  private final TombstoneSweep sweep;
  private final Set<NodeId> comparing = new HashSet<>();

  /** Starts a process of this node. */
  public ReplicaNode(NodeId self, ReplicaHost host, ReplicaStart start) {
    local = new KeyReplica(self, host, start);
    recentWrites = new RecentWrites(host.nanos());
    handoff = new HintedHandoff(local);
    sweep = new TombstoneSweep(local);
  }

  /** Writes or deletes. The answer has the count, or a failure. */
  public void put(PutValueRequest request, Consumer<ReplicaAnswer> client) {
    refusing(
        client,
        () -> {
          int needed = quorum(request.getWrites(), local.host.settings().getWrites());
          if (request.getValue().size() > ValueLimits.VALUE_BYTES) {
            throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "a value has at most 1 MiB");
          }
          recentWrites.once(request, client, once -> route(request, needed, once));
        });
  }

  /** Only a node that stores the key can count its writes, so another node forwards the request. */
  private void route(PutValueRequest request, int needed, Consumer<ReplicaAnswer> client) {
    List<NodeId> replicas = local.ring.replicas(request.getKey());
    if (replicas.contains(local.self)) {
      refusing(client, () -> new QuorumWrite(local, request, needed, "", client).askAll());
      return;
    }
    List<NodeId> candidates =
        replicas.stream()
            .filter(node -> !local.host.settings().getSloppy() || !local.host.suspects(node))
            .sorted(Comparator.comparing(local.host::suspects))
            .toList();
    forward(request, needed, candidates, client);
  }

  private void forward(
      PutValueRequest request, int needed, List<NodeId> replicas, Consumer<ReplicaAnswer> client) {
    if (replicas.isEmpty()) {
      refusing(client, () -> standIn(request, needed, client));
      return;
    }
    local.host.call(
        replicas.getFirst(),
        local.newCall(ReplicaCall.Kind.FORWARD_PUT).setPut(request).build(),
        answer -> {
          Failure failure = answer.getFailure();
          if (failure.getDefinite() && failure.getCode() == Failure.Code.UNREACHABLE) {
            forward(request, needed, replicas.subList(1, replicas.size()), client);
          } else {
            client.accept(answer);
          }
        });
  }

  private void standIn(PutValueRequest request, int needed, Consumer<ReplicaAnswer> client) {
    if (!local.host.settings().getSloppy()) {
      throw new DefiniteFailure(
          Failure.Code.INSUFFICIENT_REPLICAS, local.self + " reaches no replica of the key");
    }
    String replica = local.ring.replicas(request.getKey()).getFirst().name();
    new QuorumWrite(local, request, needed, replica, client).askAll();
  }

  /** Reads. The answer has the count with the result, or a failure. */
  public void get(GetValueRequest request, Consumer<ReplicaAnswer> client) {
    refusing(
        client,
        () -> {
          int needed = quorum(request.getReads(), local.host.settings().getReads());
          new QuorumRead(local, request, needed, client).askAll();
        });
  }

  /** Lists one page of keys. */
  public void list(ListKeysRequest request, Consumer<ListKeysResponse> client) {
    int reads = request.getReads() == 0 ? local.host.settings().getReads() : request.getReads();
    int limit = Math.clamp(request.getLimit(), 1, ValueLimits.BATCH_KEYS);
    new KeyListing(local, request.toBuilder().setReads(reads).setLimit(limit).build(), client)
        .start();
  }

  /** Answers a peer. */
  public void answer(ReplicaCall call, Consumer<ReplicaAnswer> peer) {
    if (call.getKind() == ReplicaCall.Kind.FORWARD_PUT) {
      put(call.getPut(), peer);
    } else {
      local.answer(call, peer);
    }
  }

  private int quorum(int asked, int usual) {
    int replicas = local.host.settings().getReplicas();
    if (asked < 0 || asked > replicas) {
      throw new DefiniteFailure(
          Failure.Code.BAD_REQUEST, "a key has only " + replicas + " replicas");
    }
    return asked == 0 ? usual : asked;
  }

  private static void refusing(Consumer<ReplicaAnswer> client, Runnable request) {
    try {
      request.run();
    } catch (StoreException e) {
      client.accept(ReplicaAnswer.newBuilder().setFailure(e.failure()).build());
    }
  }

  /** Delivers hints, and catches up after a wipe, which no switch prevents. */
  public void handOff() {
    handoff.tick();
    local.ring.nodes().stream().filter(local.keys.catchUp()::awaits).forEach(this::compareWith);
  }

  /** Starts anti-entropy. Of two nodes, the one with the lower number does. */
  public void compareTrees() {
    if (!local.host.settings().getAntiEntropyOff()) {
      local.ring.nodes().stream()
          .filter(peer -> peer.compareTo(local.self) > 0)
          .forEach(this::compareWith);
    }
  }

  private void compareWith(NodeId peer) {
    if (!local.host.suspects(peer) && comparing.add(peer)) {
      new TreeExchange(local, peer, () -> comparing.remove(peer)).start();
    }
  }

  /** Deletes the tombstones whose time has come. */
  public void sweepTombstones() {
    sweep.tick();
  }

  /** The summaries of the node's own versions of a key, and of its hints. */
  public List<KeyVersions> inspect(String key) {
    return local.keys.all(key);
  }

  /** The node's totals, and the keys that it has changed last. */
  public ReplicaReport report() {
    return local.keys.report();
  }
}
