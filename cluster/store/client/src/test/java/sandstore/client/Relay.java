package sandstore.client;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * Forwards connections on loopback to one port there. It can stop forwarding without closing
 * anything: for good, as a NAT that forgot its connections, or for a time, as a paused process.
 */
final class Relay implements AutoCloseable {
  private static final int BUFFER_BYTES = 8 << 10;

  private final ServerSocket listener;
  private final int target;
  private final List<Line> lines = new CopyOnWriteArrayList<>();
  private final ExecutorService threads = Executors.newCachedThreadPool();

  Relay(int target) throws IOException {
    this.target = target;
    this.listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    threads.execute(this::accept);
  }

  int port() {
    return listener.getLocalPort();
  }

  /** Nothing more passes on the connections of this moment. Later ones work. */
  void stop() {
    lines.forEach(line -> line.passage = new CompletableFuture<>());
  }

  /** What was sent since {@link #stop} arrives. */
  void resume() {
    lines.forEach(line -> line.passage.complete(null));
  }

  int connections() {
    return lines.size();
  }

  private void accept() {
    try {
      while (true) {
        Line line =
            new Line(listener.accept(), new Socket(InetAddress.getLoopbackAddress(), target));
        lines.add(line);
        threads.execute(() -> line.forward(line.caller, line.callee));
        threads.execute(() -> line.forward(line.callee, line.caller));
      }
    } catch (IOException closed) {
      // The relay was closed.
    }
  }

  @Override
  public void close() throws IOException {
    listener.close();
    resume();
    for (Line line : lines) {
      line.close();
    }
    threads.shutdownNow();
  }

  private static final class Line {
    private final Socket caller;
    private final Socket callee;
    private volatile CompletableFuture<Void> passage = CompletableFuture.completedFuture(null);

    Line(Socket caller, Socket callee) {
      this.caller = caller;
      this.callee = callee;
    }

    void forward(Socket from, Socket to) {
      byte[] buffer = new byte[BUFFER_BYTES];
      try {
        InputStream in = from.getInputStream();
        OutputStream out = to.getOutputStream();
        for (int n = in.read(buffer); n >= 0; n = in.read(buffer)) {
          passage.join();
          out.write(buffer, 0, n);
        }
        passage.join();
        close();
      } catch (IOException closed) {
        // The other direction has ended.
      }
    }

    void close() throws IOException {
      caller.close();
      callee.close();
    }
  }
}
