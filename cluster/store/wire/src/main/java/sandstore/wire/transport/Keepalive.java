package sandstore.wire.transport;

import io.grpc.netty.shaded.io.grpc.netty.NettyChannelBuilder;
import io.grpc.netty.shaded.io.grpc.netty.NettyServerBuilder;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * Detects dead connections that neither end closed, for example after a NAT or VPN timeout, or
 * after the machine slept. While a call is open and nothing arrives, the caller sends a ping every
 * 10 seconds. Without a reply it closes the connection. Open calls then fail, and the next call
 * reconnects.
 *
 * <p>Connections within this machine have no keepalive. No NAT can drop them, and a paused process
 * must keep them: it answers no ping, but continues its calls when it resumes.
 *
 * @param leavesMachine whether a connection to this address crosses a network
 * @param timeout how long to wait for the reply to a ping. On a slow line, a ping waits behind
 *     earlier data
 */
public record Keepalive(Predicate<InetAddress> leavesMachine, Duration timeout) {
  public static final Keepalive STANDARD =
      new Keepalive(Keepalive::isRemote, Duration.ofSeconds(20));

  /** The shortest interval that gRPC supports. */
  private static final long INTERVAL_SECONDS = 10;

  /** A server closes a connection with more frequent pings. The margin allows for jitter. */
  private static final long SHORTEST_SECONDS = INTERVAL_SECONDS / 2;

  /** False for loopback and for the addresses of this machine's own interfaces. */
  static boolean isRemote(InetAddress address) {
    if (address.isLoopbackAddress() || address.isAnyLocalAddress()) {
      return false;
    }
    try {
      return NetworkInterface.getByInetAddress(address) == null;
    } catch (SocketException unknown) {
      return true;
    }
  }

  public NettyChannelBuilder watch(NettyChannelBuilder channel, InetSocketAddress peer) {
    return peer.isUnresolved() || !leavesMachine.test(peer.getAddress())
        ? channel
        : channel
            .keepAliveTime(INTERVAL_SECONDS, TimeUnit.SECONDS)
            .keepAliveTimeout(timeout.toNanos(), TimeUnit.NANOSECONDS);
  }

  /** Allows these pings. By default a server accepts only one ping in five minutes. */
  public static NettyServerBuilder permit(NettyServerBuilder server) {
    return server.permitKeepAliveTime(SHORTEST_SECONDS, TimeUnit.SECONDS);
  }
}
