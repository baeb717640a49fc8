package sandstore.gateway.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;
import sandstore.client.Caller;
import sandstore.wire.transport.DaemonThreads;

/** A listening HTTP server. */
public final class HttpListener implements AutoCloseable {
  private static final String ADAPTER = HttpListener.class.getPackageName() + ".JdkServer";

  /** The server closes the connections of further requests. */
  private static final int MAX_REQUESTS = 256;

  /** Answers a request. After an exception, the server closes the connection. */
  public interface Handler {
    void handle(Exchange exchange) throws IOException, InterruptedException;
  }

  /** The server of the JDK; public because another class loader implements it. */
  public interface Server {
    /** Returns the port. */
    int start(
        InetSocketAddress address, Optional<SSLContext> tls, Executor threads, Receiver receiver)
        throws IOException;

    void stop();
  }

  /** Gets each request from the {@link Server}. */
  public interface Receiver {
    void receive(Exchange.Connection connection) throws IOException;
  }

  private final ExecutorService threads =
      new ThreadPoolExecutor(
          0,
          MAX_REQUESTS,
          30,
          TimeUnit.SECONDS,
          new SynchronousQueue<>(),
          new DaemonThreads("http"));
  private static final ThreadLocal<SilenceGuard.Wait> HEADER_WAIT = new ThreadLocal<>();
  private final Server server = loadServer();
  private final SilenceGuard guard;
  private final int port;

  /**
   * Starts to listen.
   *
   * @param silence how long the headers, and each read of a body, may take
   */
  public HttpListener(
      InetSocketAddress address, Optional<SSLContext> tls, Duration silence, Handler handler)
      throws IOException {
    guard = new SilenceGuard(silence);
    try {
      port =
          server.start(
              address,
              tls,
              task -> threads.execute(() -> readRequest(task)),
              connection -> handle(connection, handler));
    } catch (IOException e) {
      guard.close();
      throw e;
    }
  }

  private void readRequest(Runnable task) {
    SilenceGuard.Wait wait = guard.forRead(() -> {});
    HEADER_WAIT.set(wait);
    try {
      task.run();
    } finally {
      wait.end();
    }
  }

  private void handle(Exchange.Connection connection, Handler handler) throws IOException {
    Objects.requireNonNull(HEADER_WAIT.get()).close();
    Exchange exchange = new Exchange(connection, guard);
    try {
      new Caller(exchange::isAbandoned)
          .serve(() -> {
            handler.handle(exchange);
            return exchange;
          })
          .finish();
    } catch (InterruptedException e) {
      throw new IOException("the server stops", e);
    }
  }

  public int port() {
    return port;
  }

  /** Closes all connections. A request that has no answer yet may have happened. */
  @Override
  public void close() {
    threads.shutdownNow();
    server.stop();
    guard.close();
  }

  private static Server loadServer() {
    try {
      return new AdapterLoader()
          .loadClass(ADAPTER)
          .asSubclass(Server.class)
          .getConstructor()
          .newInstance();
    } catch (ReflectiveOperationException e) {
      throw new LinkageError("the HTTP server of the JDK is missing", e);
    }
  }

  /**
   * The launcher puts the lab on the boot class path, to start faster. Classes there cannot see the
   * module {@code jdk.httpserver}; classes of this loader can.
   */
  private static final class AdapterLoader extends ClassLoader {
    AdapterLoader() {
      super(
          Objects.requireNonNullElse(
              HttpListener.class.getClassLoader(), getPlatformClassLoader()));
    }

    @Override
    protected synchronized Class<?> loadClass(String name, boolean resolve)
        throws ClassNotFoundException {
      if (!name.startsWith(ADAPTER) || findLoadedClass(name) != null) {
        return super.loadClass(name, resolve);
      }
      try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
        byte[] code = Objects.requireNonNull(in, name).readAllBytes();
        return defineClass(name, code, 0, code.length);
      } catch (IOException e) {
        throw new ClassNotFoundException(name, e);
      }
    }
  }
}
