// SPDX-License-Identifier: Apache-2.0
package sandstore.gateway.http;

import java.io.IOException;
import java.lang.reflect.Field;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;

/**
 * The socket of a {@code com.sun.net.httpserver.HttpExchange}.
 *
 * <p>The server of the JDK does not expose its sockets. {@code Unsafe} reads the private fields
 * without an option of the JVM. Only an injected fault, and two running writes to the same path,
 * use this class.
 */
final class ExchangeSocket {
  /** From the exchange to its socket. */
  private static final List<String> FIELDS = List.of("impl", "connection", "chan");

  private ExchangeSocket() {}

  /**
   * Ends the connection with a TCP reset.
   *
   * @throws UnsupportedOperationException if this JDK does not allow it
   */
  static void reset(Object exchange) throws IOException {
    try (SocketChannel socket = socketOf(exchange)) {
      socket.setOption(StandardSocketOptions.SO_LINGER, 0);
    } catch (ReflectiveOperationException e) {
      throw new UnsupportedOperationException("this JDK does not allow a TCP reset", e);
    }
  }

  /**
   * Whether the client has closed its side of the connection. It consumes no byte. Call it only
   * between the end of the request and the end of the exchange. False if this JDK hides the socket.
   */
  static boolean isClosedByClient(Object exchange, boolean tls) {
    try {
      SocketChannel socket = socketOf(exchange);
      // With TLS, an alert comes before the end. Otherwise, bytes belong to the next request.
      return isReadable(socket) && (tls || socket.socket().getInputStream().available() == 0);
    } catch (IOException broken) {
      return true;
    } catch (ReflectiveOperationException hidden) {
      return false;
    }
  }

  private static boolean isReadable(SocketChannel socket) throws IOException {
    socket.configureBlocking(false);
    try (Selector selector = Selector.open()) {
      socket.register(selector, SelectionKey.OP_READ);
      return selector.selectNow() > 0;
    } finally {
      socket.configureBlocking(true);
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
