// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.standalone;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import sandstore.proto.Address;
import sandstore.proto.HelloRequest;
import sandstore.proto.HelloResponse;
import sandstore.wire.AddressBook;
import sandstore.wire.Channels;
import sandstore.wire.LinkGate;
import sandstore.wire.NodeId;
import sandstore.wire.RpcTap;
import sandstore.wire.Tls;
import sandstore.wire.TlsCredentials;
import sandstore.wire.clock.RealTime;
import sandstore.wire.transport.DaemonThreads;
import sandstore.wire.transport.PeriodicTask;

/**
 * A client's connections to the cluster of a {@link ClusterFile}. It follows host names, and asks
 * the nodes for members that the file lacks. An address in the file wins, because it may be a
 * forwarded port. No socket opens before the first call of {@link #nodes}. Thread-safe.
 */
@RealTime("a deployment has no cluster clock")
public final class ClusterConnection implements AutoCloseable {
  private static final long EVERY_MILLIS = 1_000;
  private static final long TIMEOUT_SECONDS = 3;

  private final ClusterFile file;
  private final Channels channels;
  private final ResolvedAddresses addresses;
  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(new DaemonThreads("members"));
  private final AtomicBoolean started = new AtomicBoolean();
  private volatile List<NodeId> nodes = List.of();
  private int turn; // used only by the timer

  /**
   * Reads the token, and looks the hosts up.
   *
   * @param self the name of this process in link rules
   * @throws IOException if the token or a certificate is missing or invalid
   */
  public ClusterConnection(ClusterFile file, NodeId self, TlsCredentials credentials)
      throws IOException {
    this.file = file;
    channels = new Channels(self, file.token(), new LinkGate(), RpcTap.SILENT, Tls.of(credentials));
    addresses = new ResolvedAddresses(resolved -> channels.follow(AddressBook.of(resolved)));
    follow(HelloResponse.getDefaultInstance());
    addresses.awaitLookups();
  }

  public Channels channels() {
    return channels;
  }

  /** The present members, in order. */
  public List<NodeId> nodes() {
    if (!started.getAndSet(true) && !timer.isShutdown()) {
      var unused =
          PeriodicTask.withFixedDelay(
              timer, this::askLeader, 0, EVERY_MILLIS, TimeUnit.MILLISECONDS);
    }
    return nodes;
  }

  /** Asks all members at once. The result has those that answer within the timeout. */
  public Map<NodeId, HelloResponse> askAll(Duration timeout) {
    return Hellos.askAll(channels, nodes(), HelloRequest.getDefaultInstance(), timeout);
  }

  /**
   * The leader's members count. If the leader is not known yet, those of a follower that has caught
   * up.
   */
  private void askLeader() {
    List<NodeId> all = nodes;
    HelloResponse follower = null;
    for (int asked = 0; asked < all.size(); asked++, turn++) {
      NodeId node = all.get(Math.floorMod(turn, all.size()));
      HelloResponse answer =
          Hellos.askAll(
                  channels,
                  List.of(node),
                  HelloRequest.getDefaultInstance(),
                  Duration.ofSeconds(TIMEOUT_SECONDS))
              .get(node);
      if (answer != null && answer.getLeads()) {
        follow(answer);
        return;
      }
      if (answer != null && answer.getReady()) {
        follower = answer;
      }
    }
    if (follower != null) {
      follow(follower);
    }
  }

  private void follow(HelloResponse leader) {
    SortedMap<NodeId, Address> all = Hellos.addresses(file, leader);
    addresses.set(all.values());
    nodes = List.copyOf(all.keySet());
  }

  @Override
  public void close() {
    timer.shutdownNow();
    addresses.close();
    channels.close();
  }
}
