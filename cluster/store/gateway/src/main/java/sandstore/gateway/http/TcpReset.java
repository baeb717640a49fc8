// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.http;

import java.io.IOException;
import java.lang.reflect.Field;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.List;

/**
 * Ends a connection of the JDK's HTTP server with a TCP reset.
 *
 * <p>That needs the option SO_LINGER, and the server does not expose its sockets. {@code Unsafe}
 * reads the private fields without an option of the JVM. Only an injected fault uses this class.
 */
final class TcpReset {
  /** From the exchange to its socket. */
  private static final List<String> FIELDS = List.of("impl", "connection", "chan");

  private TcpReset() {}

  /**
   * Resets the connection of a {@code com.sun.net.httpserver.HttpExchange}.
   *
   * @throws UnsupportedOperationException if this JDK does not allow it
   */
  static void send(Object exchange) throws IOException {
    try (SocketChannel socket = socketOf(exchange)) {
      socket.setOption(StandardSocketOptions.SO_LINGER, 0);
    } catch (ReflectiveOperationException e) {
      throw new UnsupportedOperationException("this JDK does not allow a TCP reset", e);
    }
  }

  private static SocketChannel socketOf(Object exchange) throws ReflectiveOperationException {
    Class<?> type = Class.forName("sun.misc.Unsafe");
    Field instance = type.getDeclaredField("theUnsafe");
    instance.setAccessible(true);
    Object unsafe = instance.get(null);
    Object value = exchange;
    for (String name : FIELDS) {
      Object offset =
          type.getMethod("objectFieldOffset", Field.class)
              .invoke(unsafe, value.getClass().getDeclaredField(name));
      value = type.getMethod("getObject", Object.class, long.class).invoke(unsafe, value, offset);
    }
    return (SocketChannel) value;
  }
}
