package sandstore.gateway.http;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsExchange;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLContext;

/**
 * The only class that uses the module {@code jdk.httpserver}. {@link HttpListener} loads it by
 * name.
 */
public final class JdkServer implements HttpListener.Server {
  private static final int BACKLOG = 256;
  private static final long SMALL_HEAP_BYTES = 768L << 20;

  private Runnable stop = () -> {};

  @Override
  public int start(
      InetSocketAddress address,
      Optional<SSLContext> tls,
      Executor threads,
      HttpListener.Receiver receiver)
      throws IOException {
    // Without this, each small answer waits 40 ms for an acknowledgement.
    System.setProperty("sun.net.httpserver.nodelay", "true");
    // Up to this size, a header that is too large gets an answer instead of a closed connection.
    // Each connection may buffer that much, so a small heap allows less.
    int headerBytes =
        Runtime.getRuntime().maxMemory() < SMALL_HEAP_BYTES
            ? 2 * Exchange.MAX_HEADER_BYTES
            : 2 << 20;
    System.setProperty("sun.net.httpserver.maxReqHeaderSize", Integer.toString(headerBytes));
    // The server closes the connection above this number. Its default is 200.
    System.setProperty("sun.net.httpserver.maxReqHeaders", "20000");
    // In seconds; longer than clients keep an idle connection.
    System.setProperty("sun.net.httpserver.idleInterval", "120");
    HttpServer server = tls.isPresent() ? HttpsServer.create() : HttpServer.create();
    if (server instanceof HttpsServer secure) {
      secure.setHttpsConfigurator(new HttpsConfigurator(tls.orElseThrow()));
    }
    stop = () -> server.stop(0);
    try {
      server.bind(address, BACKLOG);
    } catch (IOException e) {
      stop();
      throw e;
    }
    server.createContext("/", exchange -> receiver.receive(new JdkConnection(exchange)));
    server.setExecutor(threads);
    server.start();
    return server.getAddress().getPort();
  }

  @Override
  public void stop() {
    stop.run();
  }

  private record JdkConnection(HttpExchange exchange) implements Exchange.Connection {
    @Override
    public String method() {
      return exchange.getRequestMethod();
    }

    @Override
    public boolean isTls() {
      return exchange instanceof HttpsExchange;
    }

    @Override
    public InetAddress peer() {
      return exchange.getRemoteAddress().getAddress();
    }

    @Override
    public String target() {
      return exchange.getRequestURI().toString();
    }

    @Override
    public Map<String, List<String>> headers() {
      return exchange.getRequestHeaders();
    }

    @Override
    public InputStream body() {
      return exchange.getRequestBody();
    }

    @Override
    public OutputStream respond(int status, Map<String, String> headers, long length)
        throws IOException {
      headers.forEach(exchange.getResponseHeaders()::set);
      // For the JDK, 0 is an unknown length, and -1 is no body.
      exchange.sendResponseHeaders(status, length == 0 ? -1 : Math.max(0, length));
      return length == 0 ? OutputStream.nullOutputStream() : exchange.getResponseBody();
    }

    @Override
    public void close() {
      exchange.close();
    }
  }
}
