package sandstore.node.raft;

import com.google.common.util.concurrent.RateLimiter;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** Forwards connections on loopback to one port there, at a limited rate in each direction. */
final class ThinLink implements AutoCloseable {
  private static final int PACKET_BYTES = 1500;

  private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
  private final List<Socket> sockets = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  ThinLink(int target, int bytesPerSecond) throws IOException {
    threads.execute(() -> accept(target, bytesPerSecond));
  }

  int port() {
    return listener.getLocalPort();
  }

  private void accept(int target, int bytesPerSecond) {
    try {
      while (true) {
        Socket caller = listener.accept();
        sockets.add(caller);
        Socket callee = new Socket(InetAddress.getLoopbackAddress(), target);
        sockets.add(callee);
        threads.execute(() -> forward(caller, callee, RateLimiter.create(bytesPerSecond)));
        threads.execute(() -> forward(callee, caller, RateLimiter.create(bytesPerSecond)));
      }
    } catch (IOException closed) {
      // The link was closed.
    }
  }

  private static void forward(Socket from, Socket to, RateLimiter rate) {
    byte[] packet = new byte[PACKET_BYTES];
    try (to) {
      to.setTcpNoDelay(true);
      for (int n; (n = from.getInputStream().read(packet)) > 0; ) {
        rate.acquire(n);
        to.getOutputStream().write(packet, 0, n);
      }
    } catch (IOException closed) {
      // The other direction has ended.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    for (Socket socket : sockets) {
      socket.close();
    }
    threads.shutdownNow();
  }
}
