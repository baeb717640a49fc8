package sandstore.client.internal.read;

import com.google.common.collect.Sets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import sandstore.client.internal.call.CallContext;
import sandstore.client.internal.read.ChunkDownload.Race;
import sandstore.client.internal.transfer.ClientResources;
import sandstore.proto.Failure;
import sandstore.proto.ReplicaRequest.Reason;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;

/**
 * Fetches each piece from its first replica that works. That one is the most likely to be in
 * memory, and it differs from chunk to chunk, so all nodes share the load. After a replica has
 * failed, only {@code SilentNodes} are tried later. Slow nodes come just before both: {@code
 * Hedging} covers only one read in twenty, and a slow node can hold a third of the first replicas.
 * Thread-safe.
 */
final class ReplicaReader {

  private final ClientResources client;
  private final Optional<NodeId> only;
  private final CallContext call;
  private final RelocationCheck relocation;

  private final Set<NodeId> failed = ConcurrentHashMap.newKeySet();

  /**
   * @param only the one node to ask, whatever the manifest says
   */
  ReplicaReader(
      ClientResources client, Optional<NodeId> only, CallContext call, RelocationCheck relocation) {
    this.client = client;
    this.only = only;
    this.call = call;
    this.relocation = relocation;
  }

  /**
   * Fills the buffer with the verified bytes of a piece.
   *
   * @return the node that sent them
   * @throws DefiniteFailure VERSION_GONE if no replica has the chunk any more or it has moved,
   *     DATA_LOSS if all remaining replicas are damaged, UNREACHABLE if a replica did not reply.
   *     With a single node, the code of that node
   */
  NodeId fetch(Piece piece, byte[] buffer, ReadTrace trace) throws InterruptedException {
    Map<NodeId, StoreException> problems = new LinkedHashMap<>();
    Reason nearest = client.channels().sites().isEmpty() ? Reason.FIRST : Reason.NEAREST;
    Reason reason = only.isPresent() ? Reason.NAMED : nearest;
    for (int round = 0; round < ReadFailures.ROUNDS; round++) {
      if (round > 0) {
        call.deadline().pause(ReadFailures.PAUSE.multipliedBy(round));
      }
      ReplicaChoice.Choice choice = choose(piece, trace);
      List<NodeId> untried = new ArrayList<>(choice.order());
      BiConsumer<NodeId, StoreException> onFailure =
          (node, e) -> {
            untried.remove(node);
            trace.failed(node, e);
            failed.add(node);
            problems.put(node, e);
            call.trace().retried(node.name(), e.failure().getMessage());
          };
      while (!untried.isEmpty()) {
        if (call.deadline().passed()) {
          throw ReadFailures.unreadable(piece, Failure.Code.TIMEOUT, problems);
        }
        NodeId sender = download(piece, choice.among(untried), buffer, reason, trace, onFailure);
        if (sender != null) {
          trace.served(sender);
          client.awaitLink(sender, client.channels().self(), piece.length(), call);
          return sender;
        }
        reason = Reason.FAILOVER;
      }
      if (problems.values().stream().noneMatch(ReadFailures::isTransient)) {
        break;
      }
      if (only.isEmpty()) {
        relocation.afterRound(round, piece, problems.values());
      }
    }
    throw ReadFailures.unreadable(
        piece,
        only.isPresent()
            ? problems.values().iterator().next().code()
            : ReadFailures.overallCode(problems),
        problems);
  }

  /** Reads from the replica that replies first, and returns it. Returns null if the read failed. */
  private @Nullable NodeId download(
      Piece piece,
      ReplicaChoice.Choice replicas,
      byte[] buffer,
      Reason reason,
      ReadTrace trace,
      BiConsumer<NodeId, StoreException> onFailure)
      throws InterruptedException {
    boolean zeroCopy = reason != Reason.RECHECK;
    ChunkDownload winner;
    boolean intact;
    try (var race =
        new ReplicaRace(
            client,
            call.deadline(),
            new Race(client.clock(), piece, buffer, 0, zeroCopy),
            trace,
            onFailure)) {
      winner = race.run(replicas, reason, Sets.union(failed, client.silent().current()));
      if (winner == null) {
        return null;
      }
      try {
        intact = receive(winner, piece, zeroCopy, trace);
      } catch (StoreException e) {
        onFailure.accept(winner.node(), e);
        trace.cancelOpen();
        return null;
      }
    }
    return intact
        ? winner.node()
        : download(
            piece,
            replicas.among(List.of(winner.node())),
            buffer,
            Reason.RECHECK,
            trace,
            onFailure);
  }

  /**
   * Waits for the bytes, and compares the checksum of a whole chunk with the manifest.
   *
   * @return false if the client must read again and let the node verify the bytes. The node can
   *     distinguish damage on its disk from damage in transit, and starts a repair
   */
  private boolean receive(ChunkDownload from, Piece piece, boolean zeroCopy, ReadTrace trace)
      throws InterruptedException {
    try {
      from.await();
    } catch (DefiniteFailure e) {
      if (zeroCopy && from.arrivedDamaged()) {
        trace.failed(from.node(), e);
        return false;
      }
      throw e;
    }
    boolean compare = client.verifyChecksums().get() && piece.isWholeChunk();
    if (compare && from.crc32c() != piece.chunk().getCrc32C()) {
      throw new DefiniteFailure(
          Failure.Code.CHUNK_CORRUPT, "its copy is damaged (checksum mismatch)");
    }
    return true;
  }

  private ReplicaChoice.Choice choose(Piece piece, ReadTrace trace) {
    if (only.isPresent()) {
      return new ReplicaChoice.Choice(List.of(only.get()));
    }
    List<NodeId> nearest =
        piece.chunk().getReplicasList().stream()
            .map(NodeId::new)
            .sorted(Comparator.comparingInt(client::rttMillis))
            .toList();
    ReplicaChoice builtIn =
        (chunk, replicas) -> new ReplicaChoice.Choice(usualOrder(replicas, trace));
    ReplicaChoice.Choice choice =
        builtIn.unlessPart(client.hedging()).choose(piece.chunk().getId(), nearest);
    trace.claimed(choice.claim());
    return choice;
  }

  private List<NodeId> usualOrder(List<NodeId> nearest, ReadTrace trace) {
    List<NodeId> order = new ArrayList<>(nearest);
    Map<NodeId, String> conditions = new HashMap<>();
    boolean avoids = client.hedging().isOn();
    moveToEnd(order, node -> avoids && client.latencies().isSlow(node))
        .forEach(node -> conditions.put(node, "slow"));
    moveToEnd(order, failed::contains).forEach(node -> conditions.put(node, "failing"));
    Set<NodeId> silent = avoids ? client.silent().current() : Set.of();
    moveToEnd(order, silent::contains).forEach(node -> conditions.put(node, "not answering"));
    nearest.stream()
        .takeWhile(node -> !node.equals(order.get(0)))
        .forEach(node -> trace.passedOver(node, conditions.getOrDefault(node, "")));
    return order;
  }

  private static List<NodeId> moveToEnd(List<NodeId> order, Predicate<NodeId> which) {
    List<NodeId> last = order.stream().filter(which).toList();
    order.removeAll(last);
    order.addAll(last);
    return last;
  }
}
