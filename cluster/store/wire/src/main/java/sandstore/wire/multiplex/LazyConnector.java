package sandstore.wire.multiplex;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.wire.data.DataConnection;
import sandstore.wire.transport.DaemonThreads;

/**
 * Gets a data connection for a stream that has carried some calls. So a starting node and a short
 * command do not pay for it. After a failure, it waits for twice as many calls. Thread-safe.
 */
final class LazyConnector {
  private static final long FIRST_CALLS = 8;
  private static final long NEVER = Long.MAX_VALUE;
  private static final ThreadFactory THREADS = new DaemonThreads("connect");

  private final Supplier<@Nullable DataConnection> connections;
  private final Consumer<DataConnection> onConnect;
  private final AtomicLong dueAtCall = new AtomicLong(NEVER);

  /**
   * @param connections may block; returns null if no connection is available
   * @param onConnect runs at most once
   */
  LazyConnector(
      Supplier<@Nullable DataConnection> connections, Consumer<DataConnection> onConnect) {
    this.connections = connections;
    this.onConnect = onConnect;
  }

  /** Records that the peer accepts a data connection for this stream. */
  void allow() {
    dueAtCall.set(FIRST_CALLS);
  }

  /** Records a call. The numbers start at 1. Does not block. */
  void onCall(long number) {
    long due = dueAtCall.get();
    if (number >= due && dueAtCall.compareAndSet(due, NEVER)) {
      THREADS.newThread(() -> connect(number)).start();
    }
  }

  private void connect(long number) {
    DataConnection connection = connections.get();
    if (connection == null) {
      dueAtCall.set(2 * number);
    } else {
      onConnect.accept(connection);
    }
  }
}
