package sandstore.client;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import sandstore.client.ChunkDownload.Race;
import sandstore.proto.Failure;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;

/**
 * Fetches each piece from its first replica that works. That one is the most likely to be in
 * memory, and it differs from chunk to chunk, so all nodes share the load. After a replica has
 * failed, it is tried last. Slow nodes come just before those: {@link Hedging} covers only one read
 * in twenty, and a slow node can hold a third of the first replicas. Thread-safe.
 */
final class ReplicaReader {
  static final int ROUNDS = 3;
  static final Duration PAUSE = Duration.ofMillis(200);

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
  NodeId fetch(Piece piece, byte[] buffer) throws InterruptedException {
    Map<NodeId, StoreException> problems = new LinkedHashMap<>();
    for (int round = 0; round < ROUNDS; round++) {
      if (round > 0) {
        call.deadline().pause(PAUSE.multipliedBy(round));
      }
      for (NodeId node : order(piece)) {
        if (call.deadline().passed()) {
          throw readFailure(piece, Failure.Code.TIMEOUT, problems);
        }
        try {
          NodeId sender = download(piece, node, buffer, true);
          client.awaitLink(sender, client.channels().self(), piece.length(), call);
          return sender;
        } catch (StoreException e) {
          failed.add(node);
          problems.put(node, e);
          call.trace().retried(node.name(), e.failure().getMessage());
        }
      }
      if (problems.values().stream().noneMatch(ReplicaReader::isTransient)) {
        break;
      }
      if (only.isEmpty()) {
        relocation.afterRound(round, piece, problems.values());
      }
    }
    throw readFailure(
        piece,
        only.isPresent() ? problems.values().iterator().next().code() : overallCode(problems),
        problems);
  }

  /**
   * Reads from this node. If it is slower than usual, hedges with the next replica that is no
   * farther.
   */
  private NodeId download(Piece piece, NodeId node, byte[] buffer, boolean zeroCopy)
      throws InterruptedException {
    Race race = new Race(piece, buffer, 0, zeroCopy);
    List<ChunkDownload> downloads = new ArrayList<>();
    ChunkDownload best;
    try {
      Duration hedgeDelay = client.hedging().begin().plusMillis(client.rttMillis(node));
      downloads.add(new ChunkDownload(client.channels(), node, race, call.deadline()).start());
      ChunkDownload first = race.awaitWinner(downloads, hedgeDelay);
      if (first == null) {
        order(piece).stream()
            .filter(
                n ->
                    !n.equals(node)
                        && !failed.contains(n)
                        && client.rttMillis(n) <= client.rttMillis(node))
            .findFirst()
            .ifPresent(second -> hedge(second, race, downloads));
        first = race.awaitWinner(downloads, ChunkDownload.IDLE_TIMEOUT);
      }
      best = first == null ? downloads.get(0) : first;
      client.hedging().answered(best.waitedNanos(), best != downloads.get(0));
      if (receive(best, piece, zeroCopy)) {
        return best.node();
      }
    } finally {
      downloads.forEach(download -> download.release(client.latencies()));
    }
    return download(piece, best.node(), buffer, false);
  }

  /**
   * Waits for the bytes, and compares the checksum of a whole chunk with the manifest.
   *
   * @return false if the client must read again and let the node verify the bytes. The node can
   *     distinguish damage on its disk from damage in transit, and starts a repair
   */
  private boolean receive(ChunkDownload from, Piece piece, boolean zeroCopy)
      throws InterruptedException {
    try {
      from.await();
    } catch (DefiniteFailure e) {
      if (zeroCopy && from.arrivedDamaged()) {
        return false;
      }
      throw e;
    }
    boolean compare = client.verifyChecksums().get() && piece.isWholeChunk();
    if (compare && from.crc32c() != piece.chunk().getCrc32C()) {
      throw new DefiniteFailure(
          Failure.Code.CHUNK_CORRUPT, "its bytes are not those that the manifest lists");
    }
    return true;
  }

  /** If the hedge cannot start, the first download continues alone. */
  private void hedge(NodeId second, Race race, List<ChunkDownload> downloads) {
    try {
      if (client.hedging().take()) {
        downloads.add(new ChunkDownload(client.channels(), second, race, call.deadline()).start());
      }
    } catch (StoreException e) {
      failed.add(second);
    }
  }

  private List<NodeId> order(Piece piece) {
    if (only.isPresent()) {
      return List.of(only.get());
    }
    List<NodeId> order = new ArrayList<>();
    piece.chunk().getReplicasList().forEach(name -> order.add(new NodeId(name)));
    order.sort(Comparator.comparingInt(client::rttMillis));
    moveToEnd(order, client.latencies()::isSlow);
    moveToEnd(order, failed::contains);
    return order;
  }

  private static void moveToEnd(List<NodeId> order, Predicate<NodeId> which) {
    List<NodeId> last = order.stream().filter(which).toList();
    order.removeAll(last);
    order.addAll(last);
  }

  /** Whether a retry may succeed. */
  static boolean isTransient(StoreException e) {
    return switch (e.code()) {
      case CHUNK_CORRUPT, NOT_FOUND, VERSION_GONE, BAD_REQUEST, UNSUPPORTED -> false;
      default -> true;
    };
  }

  /**
   * Whether the nodes of a manifest have no sound bytes. Only a newer manifest tells whether they
   * are lost: the chunk may have moved, or become garbage.
   */
  static boolean isMissing(StoreException e) {
    return e.code() == Failure.Code.VERSION_GONE || e.code() == Failure.Code.DATA_LOSS;
  }

  /** The failure for missing bytes that the newest manifest still lists. */
  static DefiniteFailure dataLoss(DefiniteFailure missing) {
    return new DefiniteFailure(
        Failure.Code.DATA_LOSS, String.valueOf(missing.getMessage()), missing);
  }

  /** The failure for missing bytes that the newest manifest does not list. */
  static DefiniteFailure versionGone(DefiniteFailure missing) {
    return new DefiniteFailure(
        Failure.Code.VERSION_GONE, String.valueOf(missing.getMessage()), missing);
  }

  static Failure.Code overallCode(Map<NodeId, StoreException> problems) {
    if (problems.values().stream().anyMatch(ReplicaReader::isTransient)) {
      return Failure.Code.UNREACHABLE;
    }
    boolean gone =
        problems.values().stream()
            .allMatch(
                e -> e.code() == Failure.Code.NOT_FOUND || e.code() == Failure.Code.VERSION_GONE);
    return gone && !problems.isEmpty() ? Failure.Code.VERSION_GONE : Failure.Code.DATA_LOSS;
  }

  private static DefiniteFailure readFailure(
      Piece piece, Failure.Code code, Map<NodeId, StoreException> problems) {
    String why = problems.isEmpty() ? "no replica" : describe(problems);
    return new DefiniteFailure(code, piece.range() + " cannot be read (" + why + ")");
  }

  static String describe(Map<NodeId, StoreException> problems) {
    return problems.entrySet().stream()
        .map(e -> e.getKey() + ": " + e.getValue().getMessage())
        .collect(Collectors.joining("; "));
  }
}
