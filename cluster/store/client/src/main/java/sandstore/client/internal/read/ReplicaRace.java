package sandstore.client.internal.read;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import sandstore.client.internal.call.Deadline;
import sandstore.client.internal.transfer.ClientResources;
import sandstore.proto.ReplicaRequest.Reason;
import sandstore.wire.NodeId;
import sandstore.wire.StoreException;

/**
 * Finds a replica that replies to the read of one piece. It asks the replicas in order, and keeps
 * the earlier requests open, so a slow replica can still win. It asks the next replica
 *
 * <ul>
 *   <li>at once, if the last one has failed;
 *   <li>after the usual latency, if {@code Hedging} allows it and the next one is no farther;
 *   <li>in any case, when the last one counts as {@linkplain SilentNodes silent}.
 * </ul>
 *
 * Use an instance once. Closing it ends all its downloads.
 */
final class ReplicaRace implements AutoCloseable {
  /** How long the race continues after its last request. */
  private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(6);

  private final ClientResources client;
  private final Deadline deadline;
  private final ChunkDownload.Race race;
  private final ReadTrace trace;
  private final BiConsumer<NodeId, StoreException> onFailure;
  private final List<ChunkDownload> downloads = new ArrayList<>();
  private @Nullable NodeId hedge;

  ReplicaRace(
      ClientResources client,
      Deadline deadline,
      ChunkDownload.Race race,
      ReadTrace trace,
      BiConsumer<NodeId, StoreException> onFailure) {
    this.trace = trace;
    this.client = client;
    this.deadline = deadline;
    this.race = race;
    this.onFailure = onFailure;
  }

  /**
   * Returns the download that got the first reply. If it returns null, it has reported a failure
   * for each replica that it could ask before the deadline.
   *
   * @param first why it asks the first replica
   * @param suspects nodes that are not worth a hedge
   */
  @Nullable ChunkDownload run(ReplicaChoice.Choice choice, Reason first, Set<NodeId> suspects)
      throws InterruptedException {
    List<NodeId> replicas = choice.order();
    Duration usualLatency = client.hedging().begin().plus(client.travelTime());
    Optional<Duration> hedgeAfter = choice.hedgeAfter().apply(usualLatency);
    Reason reason = first;
    for (int i = 0; i < replicas.size() && race.winner() == null && !deadline.passed(); i++) {
      ChunkDownload download = start(replicas.get(i), reason);
      reason = Reason.FAILOVER;
      if (download != null && i + 1 < replicas.size()) {
        reason = awaitTurn(download, replicas.get(i + 1), usualLatency, hedgeAfter, suspects);
        StoreException failure = download.failure();
        if (failure != null) {
          trace.failed(download.node(), failure);
        }
      }
    }
    race.awaitWinner(downloads, REPLY_TIMEOUT);
    ChunkDownload winner = race.winner();
    if (winner != null) {
      client.hedging().answered(winner.waitedNanos(), winner.node().equals(hedge));
    }
    for (ChunkDownload download : downloads) {
      StoreException failure = download.failure();
      if (winner == null) {
        onFailure.accept(
            download.node(), failure == null ? ChunkDownload.timedOut(REPLY_TIMEOUT) : failure);
      } else if (failure != null && !download.equals(winner)) {
        onFailure.accept(download.node(), failure);
      }
    }
    return winner;
  }

  private @Nullable ChunkDownload start(NodeId node, Reason reason) {
    trace.asked(node, 0, reason);
    try {
      ChunkDownload download = new ChunkDownload(client, node, race, deadline).start();
      downloads.add(download);
      return download;
    } catch (StoreException e) {
      onFailure.accept(node, e);
      return null;
    }
  }

  /** Waits until the race has a winner, or the next replica should be asked, and returns why. */
  private Reason awaitTurn(
      ChunkDownload last,
      NodeId next,
      Duration usualLatency,
      Optional<Duration> hedgeAfter,
      Set<NodeId> suspects)
      throws InterruptedException {
    int rttMillis = client.rttMillis(last.node());
    if (race.awaitWinner(List.of(last), hedgeAfter.orElse(usualLatency).plusMillis(rttMillis))) {
      return Reason.FAILOVER;
    }
    if (hedge == null
        && hedgeAfter.isPresent()
        && !suspects.contains(next)
        && client.rttMillis(next) <= rttMillis
        && client.hedging().take()) {
      hedge = next;
      return Reason.HEDGE;
    }
    // If all nodes are slow, the usual latency delays the next request, which limits the load.
    race.awaitWinner(List.of(last), last.untilSilent().plus(usualLatency));
    return last.failure() == null ? Reason.SILENCE : Reason.FAILOVER;
  }

  @Override
  public void close() {
    downloads.forEach(ChunkDownload::release);
  }
}
