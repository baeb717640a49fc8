package sandstore.client.internal.call;

import io.grpc.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import sandstore.proto.ChunkServiceGrpc;
import sandstore.proto.StatChunksRequest;
import sandstore.proto.StatChunksResponse;
import sandstore.wire.Channels;
import sandstore.wire.NodeId;
import sandstore.wire.transport.UnaryCall;

/**
 * The nodes that have left a request of this client unanswered. A dead node refuses a call at once,
 * but a paused or cut-off node costs a timeout. So all later operations try these nodes last.
 *
 * <ul>
 *   <li>Silence only changes the order of the nodes. It never excludes one.
 *   <li>While operations avoid a node, the client probes it. Any reply or refusal ends the silence.
 *   <li>An idle client sends no probes, and forgets the node after ten seconds.
 *   <li>No node is silent while the lab holds messages, because the user causes those delays.
 * </ul>
 *
 * Thread-safe.
 */
public final class SilentNodes {
  /** A node is silent if its reply takes this much longer than the round trip to its site. */
  public static final Duration THRESHOLD = Duration.ofMillis(500);

  private static final Duration PROBE_INTERVAL = Duration.ofMillis(500);
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(5);
  private static final Duration RECHECK_WAIT = Duration.ofMillis(50);
  private static final Duration EXPIRY = Duration.ofSeconds(10);

  private final Channels channels;
  private final Supplier<List<NodeId>> nodes;

  /** When each silent node was last probed or found silent, in cluster time. */
  private final Map<NodeId, Long> checkedNanos = new ConcurrentHashMap<>();

  public SilentNodes(Channels channels, Supplier<List<NodeId>> nodes) {
    this.channels = channels;
    this.nodes = nodes;
  }

  public void add(NodeId node) {
    if (!channels.hasHoldRules()) {
      checkedNanos.put(node, channels.clock().nanos());
    }
  }

  /** Records that a node has replied or refused. */
  public void remove(NodeId node) {
    checkedNanos.remove(node);
  }

  /** Returns the silent nodes, and starts the probes that are due. It does not block. */
  public Set<NodeId> current() {
    dueForProbe().forEach(node -> probe(node, () -> {}));
    return Set.copyOf(checkedNanos.keySet());
  }

  /**
   * Like {@link #current}, but waits briefly for the probes, so that it omits a node that is back.
   */
  public Set<NodeId> recheck(Deadline deadline) throws InterruptedException {
    probeAndWait(dueForProbe(), RECHECK_WAIT, deadline);
    return Set.copyOf(checkedNanos.keySet());
  }

  /**
   * Probes all other nodes at once, after a timeout. Nodes often fall silent together, and a
   * timeout for each of them could take all the time of the operation.
   */
  public void findOthers(Deadline deadline) throws InterruptedException {
    if (channels.hasHoldRules() || deadline.passed()) {
      return;
    }
    Set<NodeId> known = current();
    List<NodeId> others = nodes.get().stream().filter(node -> !known.contains(node)).toList();
    others.forEach(this::add); // until they reply
    probeAndWait(others, THRESHOLD, deadline);
  }

  private List<NodeId> dueForProbe() {
    long now = channels.clock().nanos();
    List<NodeId> due = new ArrayList<>();
    checkedNanos.forEach((node, checked) -> {
      if (now - checked > EXPIRY.toNanos() || channels.hasHoldRules()) {
        checkedNanos.remove(node, checked);
      } else if (now - checked > PROBE_INTERVAL.toNanos()
          && checkedNanos.replace(node, checked, now)) {
        due.add(node);
      }
    });
    return due;
  }

  private void probeAndWait(List<NodeId> targets, Duration wait, Deadline deadline)
      throws InterruptedException {
    CountDownLatch replies = new CountDownLatch(targets.size());
    int rttMillis = 0;
    for (NodeId node : targets) {
      probe(node, replies::countDown);
      rttMillis = Math.max(rttMillis, channels.sites().rttMillis(channels.self(), node));
    }
    // The operation keeps at least half of its remaining time.
    long nanos = Math.min(wait.plusMillis(rttMillis).toNanos(), deadline.remaining().toNanos() / 2);
    var unused = channels.clock().await(nanos, real -> replies.await(real, TimeUnit.NANOSECONDS));
  }

  /** Asks for the state of no chunks. Each release answers that, without any use of its disk. */
  private void probe(NodeId node, Runnable onReply) {
    var stub = ChunkServiceGrpc.newStub(channels.to(node)).withDeadlineAfter(PROBE_TIMEOUT);
    CompletableFuture<StatChunksResponse> answer =
        UnaryCall.start(to -> stub.stat(StatChunksRequest.getDefaultInstance(), to));
    var unused =
        answer.whenComplete((reply, failure) -> {
          if (failure == null
              || Status.fromThrowable(failure).getCode() != Status.Code.DEADLINE_EXCEEDED) {
            remove(node);
            onReply.run();
          }
        });
  }
}
