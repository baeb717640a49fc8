package sandstore.lab.attach;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.wire.Token;
import sandstore.wire.transport.DaemonThreads;

/**
 * A cheap loopback socket that starts the real server on demand. A client sends the token, and
 * receives a line with the server's port. A wrong token gets no answer.
 */
final class WakeupSocket implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(WakeupSocket.class);
  private static final int TIMEOUT_MILLIS = 2_000;
  private static final int TOKEN_CHARACTERS = 64;

  /** Starts the server if it does not run, and returns its port. */
  interface ServerStarter {
    int start() throws IOException;
  }

  private final ServerSocket socket;
  private final Token token;
  private final ServerStarter starter;

  private WakeupSocket(ServerSocket socket, Token token, ServerStarter starter) {
    this.socket = socket;
    this.token = token;
    this.starter = starter;
  }

  /** Listens on a port that the system chooses. */
  static WakeupSocket open(Token token, ServerStarter starter) throws IOException {
    ServerSocket socket = new ServerSocket();
    socket.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
    WakeupSocket wakeupSocket = new WakeupSocket(socket, token, starter);
    new DaemonThreads("attach-wakeup").newThread(wakeupSocket::listen).start();
    return wakeupSocket;
  }

  int port() {
    return socket.getLocalPort();
  }

  private void listen() {
    try {
      while (true) {
        answer(socket.accept());
      }
    } catch (IOException e) {
      if (!socket.isClosed()) {
        LOG.warn("the wake-up socket failed: no more terminals can attach", e);
      }
    }
  }

  private void answer(Socket client) {
    try (client) {
      client.setSoTimeout(TIMEOUT_MILLIS);
      byte[] received = client.getInputStream().readNBytes(TOKEN_CHARACTERS);
      if (token.matches(new String(received, StandardCharsets.US_ASCII))) {
        String port = starter.start() + "\n";
        client.getOutputStream().write(port.getBytes(StandardCharsets.US_ASCII));
      }
    } catch (IOException e) {
      LOG.info("failed to answer a terminal that wants to attach", e);
    }
  }

  /**
   * Asks a lab to start its server, and waits for that.
   *
   * @return the server's port
   * @throws IOException if no lab listens, or it rejects the token
   */
  static int requestServerPort(int port, Token token) throws IOException {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), port), TIMEOUT_MILLIS);
      socket.setSoTimeout(5 * TIMEOUT_MILLIS);
      socket.getOutputStream().write(token.hex().getBytes(StandardCharsets.US_ASCII));
      var in = new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII);
      String answer = new BufferedReader(in).readLine();
      if (answer == null || !answer.matches("[0-9]{1,5}")) {
        throw new IOException("the lab rejected this token");
      }
      return Integer.parseInt(answer);
    }
  }

  @Override
  public void close() {
    try {
      socket.close();
    } catch (IOException e) {
      LOG.warn("failed to close the wake-up socket", e);
    }
  }
}
