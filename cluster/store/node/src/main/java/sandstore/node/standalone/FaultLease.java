// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import java.util.concurrent.TimeUnit;
import sandstore.proto.Failure;
import sandstore.proto.Lease;
import sandstore.proto.Orders;
import sandstore.wire.DefiniteFailure;

/**
 * The fault configuration of a node without a lab. One lab at a time holds a lease on it. When the
 * lease ends, the faults end; the version and the repair settings stay. Pure, and not thread-safe.
 */
final class FaultLease {
  private Orders orders;
  private long untilNanos;
  private long releasedId;

  FaultLease(Orders saved) {
    orders = lasting(saved);
  }

  /** The part of a configuration that outlives its lease. */
  static Orders lasting(Orders config) {
    return Orders.newBuilder()
        .setVersion(config.getVersion())
        .setRepair(config.getRepair())
        .build();
  }

  /** The active configuration, without addresses and format. */
  Orders orders() {
    return orders;
  }

  /**
   * Takes, renews or releases the lease.
   *
   * @param nowNanos when the configuration arrived
   * @throws DefiniteFailure if it has no lease, or another lab holds one
   */
  void obey(Orders sent, long nowNanos) {
    expire(nowNanos);
    Lease lease = sent.getLease();
    if (lease.getId() == 0) {
      throw new DefiniteFailure(Failure.Code.BAD_REQUEST, "faults on this node need a lease");
    }
    if (lease.getId() == releasedId) {
      return; // the release has overtaken it
    }
    if (orders.hasLease() && orders.getLease().getLab() != lease.getLab()) {
      throw new DefiniteFailure(
          Failure.Code.BAD_REQUEST, orders.getLease().getHolder() + " holds the faults");
    }
    boolean other = orders.getLease().getId() != lease.getId();
    if (other && orders.hasLease() && lease.getMillis() == 0) {
      return; // a late release of its old lease
    }
    if (other || sent.getVersion() >= orders.getVersion()) {
      orders = sent.toBuilder().clearAddresses().clearFormat().clearCopies().clearSites().build();
    }
    untilNanos = nowNanos + TimeUnit.MILLISECONDS.toNanos(lease.getMillis());
    if (lease.getMillis() == 0) {
      releasedId = lease.getId();
      orders = lasting(orders);
    }
  }

  /** Ends the faults if their lease is over. */
  void expire(long nowNanos) {
    if (orders.hasLease() && nowNanos - untilNanos >= 0) {
      orders = lasting(orders);
    }
  }

  /** Takes the settings that a lab has left on a peer while this node was away. */
  void catchUp(Orders peer) {
    if (!orders.hasLease() && !peer.hasLease() && peer.getVersion() > orders.getVersion()) {
      orders = lasting(peer);
    }
  }
}
