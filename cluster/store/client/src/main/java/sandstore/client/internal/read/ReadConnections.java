package sandstore.client.internal.read;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import sandstore.client.internal.transfer.ClientResources;
import sandstore.wire.NodeId;
import sandstore.wire.clock.RealTime;
import sandstore.wire.data.DataConnection;

/**
 * Chooses the data connection of a download. A paused node delays a new connection by a second, in
 * which the client could have asked another replica. So only a large piece waits that long.
 */
@RealTime("connections are opened while the clock is stopped")
final class ReadConnections {
  private static final int LARGE_BYTES = 1 << 20;
  private static final long SMALL_WAIT_MILLIS = 100;

  private ReadConnections() {}

  /** Returns null if the gRPC frames must carry the bytes. */
  static @Nullable DataConnection borrow(ClientResources client, NodeId node, int bytes) {
    DataConnection idle = client.channels().idleDataConnection(node);
    if (idle != null || client.silent().current().contains(node)) {
      return idle;
    }
    return bytes >= LARGE_BYTES ? client.channels().conduit(node) : openInBackground(client, node);
  }

  /** A connection that opens too late goes to the pool, for the next download. */
  private static @Nullable DataConnection openInBackground(ClientResources client, NodeId node) {
    var opened = new CompletableFuture<Optional<DataConnection>>();
    try {
      client
          .workers()
          .execute(() -> {
            var connection = Optional.ofNullable(client.channels().conduit(node));
            if (!opened.complete(connection)) {
              connection.ifPresent(late -> late.release(true));
            }
          });
    } catch (RejectedExecutionException closed) {
      return null;
    }
    return opened
        .completeOnTimeout(Optional.empty(), SMALL_WAIT_MILLIS, TimeUnit.MILLISECONDS)
        .join()
        .orElse(null);
  }
}
