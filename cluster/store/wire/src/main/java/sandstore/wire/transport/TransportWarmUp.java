package sandstore.wire.transport;

import io.grpc.ManagedChannel;
import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.netty.channel.socket.nio.NioSocketChannel;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Initializes gRPC and Netty, so that the first connection to a node does not wait for that. */
public final class TransportWarmUp {
  private static final Logger LOG = LoggerFactory.getLogger(TransportWarmUp.class);
  private static final int TIMEOUT_MILLIS = 2_000;
  private static boolean tried;

  private TransportWarmUp() {}

  /**
   * Connects to a socket of this process on loopback, and closes both ends. Later calls only wait
   * for the first one. After a failure, the first connection is only slower.
   */
  public static synchronized void runOnce() {
    if (tried) {
      return;
    }
    tried = true;
    try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      server.setSoTimeout(TIMEOUT_MILLIS);
      ManagedChannel channel =
          NettyChannelBuilder.forAddress(server.getLocalSocketAddress())
              .usePlaintext()
              .eventLoopGroup(EventLoops.SHARED)
              .channelType(NioSocketChannel.class)
              .directExecutor()
              .build();
      var unused = channel.getState(true);
      try (Socket accepted = server.accept()) {
        accepted.setSoTimeout(TIMEOUT_MILLIS);
        var unusedPreface = accepted.getInputStream().read();
      } finally {
        channel.shutdownNow();
      }
    } catch (IOException e) {
      LOG.info("the first connection is not prepared: {}", e.getMessage());
    }
  }
}
