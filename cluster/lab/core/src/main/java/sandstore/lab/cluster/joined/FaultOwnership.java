// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.cluster.control.FaultPublisher;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.proto.Failure;
import sandstore.proto.FaultServiceGrpc;
import sandstore.proto.HelloResponse;
import sandstore.proto.Lease;
import sandstore.proto.ObeyResponse;
import sandstore.proto.Orders;
import sandstore.wire.Channels;
import sandstore.wire.error.Failures;

/**
 * The lab's lease on the faults of a joined cluster. The lab takes it with its first fault, renews
 * it each second, and gives it back a few seconds after its last fault has ended. Without the
 * lease, it shows the faults of the lab that has it. Thread-safe.
 */
public final class FaultOwnership {
  private static final long TIMEOUT_SECONDS = 3;
  private static final long IDLE_NANOS = TimeUnit.SECONDS.toNanos(5);

  private final Channels channels;
  private final FaultPublisher faults;
  private final Supplier<Collection<RemoteNode>> nodes;
  private final Duration length;
  private final String name =
      "the lab of "
          + System.getProperty("user.name")
          + " (process "
          + ProcessHandle.current().pid()
          + ")";
  private volatile @Nullable Lease lease;
  private volatile String otherHolder = "";
  private final long lab = new SecureRandom().nextLong();
  private long usedAt;
  private boolean closed;

  FaultOwnership(
      Channels channels,
      FaultPublisher faults,
      Supplier<Collection<RemoteNode>> nodes,
      Duration length) {
    this.channels = channels;
    this.faults = faults;
    this.nodes = nodes;
    this.length = length;
  }

  /**
   * Takes the lease, unless this lab has it.
   *
   * @throws UsageException if a node says that another lab has it
   */
  public synchronized void acquire() {
    usedAt = System.nanoTime();
    if (lease != null || closed) {
      return;
    }
    follow();
    long id = new SecureRandom().nextLong() | 1;
    Lease wanted =
        Lease.newBuilder()
            .setId(id)
            .setLab(lab)
            .setHolder(name)
            .setMillis((int) length.toMillis())
            .build();
    Orders none = withoutFaults(faults.config());
    Optional<String> refusal = sendAndWait(none, wanted);
    if (refusal.isPresent()) {
      releaseOrLetExpire(wanted);
      throw new UsageException(
          Style.sanitize(refusal.get()) + "; nothing was changed",
          "you can still observe; that lab releases control when its faults end, or "
              + length.toSeconds()
              + " s after it has died");
    }
    faults.adopt(none);
    otherHolder = "";
    lease = wanted;
  }

  private static Orders withoutFaults(Orders config) {
    return Orders.newBuilder()
        .setVersion(config.getVersion())
        .setRepair(config.getRepair())
        .build();
  }

  /** The configuration as the nodes get it; empty if this lab does not have the lease. */
  Optional<Orders> leased(Orders config) {
    return Optional.ofNullable(lease)
        .map(own -> config.toBuilder().clearAddresses().setLease(own).build());
  }

  /** Sends a configuration to all nodes that serve, without waiting. */
  public void push(Orders config) {
    leased(config).ifPresent(this::send);
  }

  private List<Future<ObeyResponse>> send(Orders config) {
    List<Future<ObeyResponse>> calls = new ArrayList<>();
    for (RemoteNode node : nodes.get()) {
      try {
        if (node.state() == RemoteReports.State.SERVING) {
          calls.add(
              FaultServiceGrpc.newFutureStub(channels.free(node.entry().id()))
                  .withDeadlineAfter(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                  .obey(config));
        }
      } catch (StatusRuntimeException noAddress) {
        // The next renewal tries again.
      }
    }
    return calls;
  }

  /** Returns the first refusal. A silent node does not refuse. */
  private Optional<String> sendAndWait(Orders config, Lease sent) {
    Optional<String> refusal = Optional.empty();
    for (Future<ObeyResponse> call : send(config.toBuilder().setLease(sent).build())) {
      try {
        Uninterruptibles.getUninterruptibly(call);
      } catch (ExecutionException e) {
        Failure failure =
            Failures.fromStatus(
                    Status.fromThrowable(e).asRuntimeException(Status.trailersFromThrowable(e)),
                    true)
                .failure();
        if (failure.getCode() == Failure.Code.BAD_REQUEST) {
          refusal = Optional.of(failure.getMessage());
        }
      }
    }
    return refusal;
  }

  /** Renews the lease, gives it back, or follows the nodes. Call it each second. */
  synchronized void tick() {
    Lease own = lease;
    List<Long> holders =
        active().filter(Orders::hasLease).map(orders -> orders.getLease().getLab()).toList();
    if (own == null || (!holders.isEmpty() && !holders.contains(lab))) {
      lease = null; // this lab may have been suspended for longer than its lease
      follow();
      // A node that was starting has missed the release.
      active().filter(this::isOwn).map(Orders::getLease).distinct().forEach(this::release);
    } else if (hasFaults() || System.nanoTime() - usedAt < IDLE_NANOS) {
      push(faults.config());
    } else {
      lease = null;
      release(own);
    }
  }

  private void release(Lease own) {
    var unused =
        send(
            withoutFaults(faults.config()).toBuilder()
                .setLease(own.toBuilder().setMillis(0))
                .build());
  }

  private boolean isOwn(Orders orders) {
    return orders.hasLease() && orders.getLease().getLab() == lab;
  }

  /** Whether this lab has set a fault that is in force. */
  boolean hasFaults() {
    Orders config = faults.config();
    return lease != null
        && (config.getRulesCount() + config.getNodeRulesCount() + config.getHoldsCount() > 0
            || nodes.get().stream().anyMatch(RemoteNode::isHeld));
  }

  private Stream<Orders> active() {
    return nodes.get().stream()
        .flatMap(node -> node.answer().stream())
        .map(HelloResponse::getOrders);
  }

  private void follow() {
    if (active().anyMatch(this::isOwn)) {
      return; // these answers are older than the lab's own release
    }
    active()
        .max(Comparator.comparing(Orders::hasLease).thenComparingLong(Orders::getVersion))
        .ifPresent(newest -> {
          otherHolder = Style.sanitize(newest.getLease().getHolder());
          faults.adopt(newest);
        });
  }

  /** Who has the lease: {@code this lab}, another lab, or empty. */
  String holder() {
    return lease != null ? "this lab" : otherHolder;
  }

  /** Ends this lab's faults on all nodes that answer. On the others, they expire. */
  synchronized void close() {
    closed = true;
    Lease own = lease;
    lease = null;
    if (own != null) {
      releaseOrLetExpire(own);
    }
  }

  /** Returns when the nodes have answered. On a node that is silent, the lease expires. */
  private void releaseOrLetExpire(Lease own) {
    sendAndWait(withoutFaults(faults.config()), own.toBuilder().setMillis(0).build());
  }
}
