// SPDX-License-Identifier: Apache-2.0
package sandstore.node.standalone;

import com.google.protobuf.InvalidProtocolBufferException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.node.disk.SystemDisk;
import sandstore.node.fault.ActiveFaultConfig;
import sandstore.proto.Address;
import sandstore.proto.HelloResponse;
import sandstore.proto.Orders;
import sandstore.wire.clock.RealTime;
import sandstore.wire.settings.NodeSettings;

/**
 * Puts together what the lab sends to its own nodes: faults, repair settings, addresses and the
 * format. It applies each change to the node, and saves it. Thread-safe.
 *
 * <p>The file {@code orders} in the data folder has what outlives a lease. The file of that name in
 * the run folder has the faults, and is as old as their last renewal. So a node that restarts has
 * them before it opens a socket, unless their lease is over.
 */
@RealTime("a node without a lab has no other clock")
final class NodeConfiguration {
  private static final Logger LOG = LoggerFactory.getLogger(NodeConfiguration.class);

  private final Path lastingFile;
  private final Path faultsFile;
  private final Duration grace;
  private final FaultLease lease;
  private volatile Orders active;
  private List<Address> addresses = List.of();
  private int format;
  private @Nullable ActiveFaultConfig target;
  private Orders applied = Orders.getDefaultInstance();
  private Orders saved;

  NodeConfiguration(Path data, Path run, Duration grace) throws IOException {
    this.grace = grace;
    lastingFile = data.resolve(NodeSettings.FAULT_CONFIG_FILE);
    faultsFile = run.resolve(NodeSettings.FAULT_CONFIG_FILE);
    saved = read(lastingFile);
    lease = new FaultLease(saved);
    Orders faults = read(faultsFile);
    if (faults.getLease().getId() != 0) {
      long age = System.currentTimeMillis() - Files.getLastModifiedTime(faultsFile).toMillis();
      if (age < faults.getLease().getMillis()) {
        lease.obey(faults, System.nanoTime() - TimeUnit.MILLISECONDS.toNanos(Math.max(0, age)));
      }
    }
    active = withGrace(lease.orders());
    new SystemDisk().writeAtomically(lastingFile, saved.toByteArray());
  }

  private static Orders read(Path file) throws IOException {
    try {
      return Orders.parseFrom(Files.readAllBytes(file));
    } catch (NoSuchFileException | InvalidProtocolBufferException e) {
      return Orders.getDefaultInstance(); // the peers have the settings, too
    }
  }

  private Orders withGrace(Orders orders) {
    return orders.getRepair().getGraceMillis() > 0
        ? orders
        : orders.toBuilder()
            .setRepair(orders.getRepair().toBuilder().setGraceMillis(grace.toMillis()))
            .build();
  }

  /** The faults and the repair settings. It never blocks. */
  Orders orders() {
    return active;
  }

  synchronized void attach(ActiveFaultConfig node) {
    target = node;
    apply();
  }

  synchronized void setAddresses(List<Address> resolved) {
    addresses = resolved;
    apply();
  }

  synchronized void setFormat(int used) {
    format = used;
    apply();
  }

  /** See {@link FaultLease#obey}. Returns the active version. */
  synchronized long obey(Orders sent) {
    lease.obey(sent, System.nanoTime());
    apply();
    try {
      Files.write(faultsFile, lease.orders().toByteArray());
    } catch (IOException e) {
      LOG.debug("the faults will not outlive a restart", e);
    }
    return active.getVersion();
  }

  /** Ends faults whose lease is over, and takes newer settings from the peers. */
  synchronized void tick(Collection<HelloResponse> peers) {
    lease.expire(System.nanoTime());
    peers.forEach(peer -> lease.catchUp(peer.getOrders()));
    apply();
  }

  private void apply() {
    active = withGrace(lease.orders());
    Orders whole =
        active.toBuilder().clearLease().addAllAddresses(addresses).setFormat(format).build();
    if (target != null && !whole.equals(applied)) {
      applied = whole;
      target.replace(whole);
    }
    Orders lasting = FaultLease.lasting(lease.orders());
    if (!lasting.equals(saved)
        && (!active.hasLease() || !lasting.getRepair().equals(saved.getRepair()))) {
      try {
        new SystemDisk().writeAtomically(lastingFile, lasting.toByteArray());
        saved = lasting;
      } catch (IOException e) {
        LOG.debug("failed to save the repair settings; the next tick tries again", e);
      }
    }
  }
}
