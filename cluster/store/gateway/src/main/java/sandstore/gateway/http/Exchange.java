package sandstore.gateway.http;

import com.google.common.base.CharMatcher;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import sandstore.wire.clock.RealTime;

/**
 * One request and its response. Names of request headers are in lower case; each character of a
 * value is one byte.
 */
@SuppressWarnings("try") // a wait is only opened and closed
@RealTime("the HTTP client is outside the cluster")
public final class Exchange {
  /** The limit for the request line and all headers. */
  public static final int MAX_HEADER_BYTES = 32 << 10;

  /** The JDK's server copies each write into a buffer that grows with it. */
  private static final int SLICE_BYTES = 128 << 10;

  /** Many clients read an answer only after they have sent their whole body. */
  private static final Duration DRAIN = Duration.ofSeconds(10);

  private static final CharMatcher NOT_IN_HEADER =
      CharMatcher.forPredicate(c -> c < ' ' || c == 0x7f || c > 0xff).precomputed();

  /** A request as the server has read it. */
  public interface Connection {
    String method();

    boolean isTls();

    InetAddress peer();

    /** The path and the query, as they were sent. */
    String target();

    Map<String, List<String>> headers();

    InputStream body();

    /** Sends the headers. The length of the body is -1 if it is unknown. */
    OutputStream respond(int status, Map<String, String> headers, long length) throws IOException;

    /** The exchange of the JDK's server. */
    Object exchange();

    void close();
  }

  private final Connection connection;
  private final SilenceGuard guard;
  private final String[] target;
  private final SortedMap<String, String> headers = new TreeMap<>();
  private final Map<String, String> responseHeaders = new ConcurrentHashMap<>();
  private final InputStream body = new GuardedInput();
  private volatile @Nullable OutputStream response;
  private volatile int status;
  private Runnable onSilence = () -> {};
  private boolean bodyEnded;
  private boolean broken;
  private boolean trusted;

  /** Whether the socket may serve another request by now. */
  private boolean released;

  private volatile TransferFaults faults = TransferFaults.NONE;

  Exchange(Connection connection, SilenceGuard guard) {
    this.connection = connection;
    this.guard = guard;
    target = connection.target().split("\\?", 2);
    connection
        .headers()
        .forEach(
            (name, values) -> headers.put(name.toLowerCase(Locale.ROOT), String.join(",", values)));
  }

  public String method() {
    return connection.method();
  }

  /** Whether the request came over loopback. */
  public boolean isLocal() {
    return connection.peer().isLoopbackAddress();
  }

  /** Whether the method is GET or HEAD. */
  public boolean onlyReads() {
    return method().equals("GET") || method().equals("HEAD");
  }

  public String rawPath() {
    return target[0];
  }

  /** The address without its query. */
  public String url() {
    return (connection.isTls() ? "https://" : "http://") + header("host") + rawPath();
  }

  public String rawQuery() {
    return target.length > 1 ? target[1] : "";
  }

  public SortedMap<String, String> headers() {
    return headers;
  }

  /** Empty if the request has no such header. */
  public String header(String name) {
    return headers.getOrDefault(name, "");
  }

  public boolean hasOversizedHeaders() {
    int bytes = rawPath().length() + rawQuery().length();
    for (var header : headers.entrySet()) {
      bytes += header.getKey().length() + header.getValue().length();
    }
    return bytes > MAX_HEADER_BYTES;
  }

  /** The announced bytes of the body; -1 if it comes in chunks. */
  public long length() {
    return headers.containsKey("transfer-encoding")
        ? -1
        : Long.parseLong(headers.getOrDefault("content-length", "0"));
  }

  /** A read throws {@link SocketTimeoutException} if the sender is silent. */
  public InputStream body() {
    return body;
  }

  /** Sets what a silent sender gets before its connection closes. */
  public void onSilence(int status, String type, Supplier<byte[]> answer) {
    onSilence =
        () -> {
          try {
            if (!hasBegun()) {
              set("connection", "close").send(status, type, answer.get());
            }
          } catch (IOException gone) {
            // The reading thread reports the timeout.
          }
        };
  }

  /** Sets a header of the response. Characters that could end the header become spaces. */
  public Exchange set(String name, String value) {
    responseHeaders.put(name, NOT_IN_HEADER.replaceFrom(value, ' '));
    return this;
  }

  /**
   * Lets the sender finish an unread body, however long that takes. Call it after checking its key.
   */
  public void trustSender() {
    trusted = true;
  }

  /** The status of the response; 0 before it has begun. */
  public int status() {
    return status;
  }

  public void setFaults(TransferFaults injected) {
    faults = injected;
  }

  public TransferFaults faults() {
    return faults;
  }

  /** Ends the connection with a TCP reset. Nothing can be read or sent afterwards. */
  public void reset() throws IOException {
    ExchangeSocket.reset(connection.exchange());
  }

  /** Whether the client has closed the connection before it had its answer. Any thread can ask. */
  synchronized boolean isAbandoned() {
    return !released && ExchangeSocket.isClosedByClient(connection.exchange(), connection.isTls());
  }

  public boolean hasBegun() {
    return response != null;
  }

  /**
   * Sends the status and the headers. The stream discards the body of an answer to HEAD.
   *
   * @param length the bytes of the body; -1 if unknown
   */
  public synchronized OutputStream begin(int status, long length) throws IOException {
    this.status = status;
    released = length >= 0; // an answer of unknown length can begin before the write
    faults.beforeAnswer(length);
    boolean head = method().equals("HEAD");
    if (head && length >= 0 && status != 304) {
      set("content-length", Long.toString(length));
    }
    if (head || length == 0) {
      drain(); // the JDK ends such an exchange at once
    }
    // A stored page must not run scripts under the origin of the API.
    responseHeaders.putIfAbsent("content-security-policy", "sandbox");
    set("x-content-type-options", "nosniff");
    if (header("connection").equalsIgnoreCase("close")) {
      set("connection", "close"); // or Java's client would use the connection again
    }
    try (var wait = guard.forWrite()) {
      OutputStream out =
          new GuardedOutput(connection.respond(status, responseHeaders, head ? 0 : length));
      response = out;
      return out;
    }
  }

  /** Sends a whole response. */
  public void send(int status, String type, byte[] bytes) throws IOException {
    if (bytes.length > 0) {
      set("content-type", type);
    }
    OutputStream out = begin(status, bytes.length);
    out.write(bytes);
    out.flush();
  }

  /**
   * A stream that begins the response at its first write or flush. Until then, an error can still
   * have its own status.
   */
  public OutputStream beginLater(int status, Map<String, String> more, long length) {
    return new OutputStream() {
      private OutputStream begun() throws IOException {
        OutputStream out = response;
        if (out != null) {
          return out;
        }
        more.forEach(Exchange.this::set);
        return begin(status, length);
      }

      @Override
      public void write(int b) throws IOException {
        begun().write(b);
      }

      @Override
      public void write(byte[] bytes, int offset, int count) throws IOException {
        begun().write(bytes, offset, count);
      }

      @Override
      public void flush() throws IOException {
        begun().flush();
      }
    };
  }

  void finish() throws IOException {
    synchronized (this) {
      released = true;
    }
    drain();
    try (var wait = guard.forWrite()) {
      connection.close();
    }
  }

  private void drain() throws IOException {
    long deadline = System.nanoTime() + DRAIN.toNanos();
    while (length() != 0 && !bodyEnded) {
      if (broken || (!trusted && System.nanoTime() - deadline > 0)) {
        throw new IOException("the body of the request has not ended");
      }
      var unused = body.skip(SLICE_BYTES);
    }
  }

  private final class GuardedInput extends BulkInput {
    @Override
    public int read(byte[] to, int offset, int length) throws IOException {
      int n = readGuarded(to, offset, faults.beforeBytes(length));
      faults.moved(Math.max(0, n));
      return n;
    }

    private int readGuarded(byte[] to, int offset, int length) throws IOException {
      SilenceGuard.Wait wait = guard.forRead(onSilence);
      try {
        int n = bodyEnded ? -1 : connection.body().read(to, offset, length);
        wait.close();
        bodyEnded = n < 0;
        return n;
      } catch (IOException | RuntimeException e) {
        broken = true;
        wait.close();
        throw e;
      }
    }
  }

  private final class GuardedOutput extends FilterOutputStream {
    GuardedOutput(OutputStream out) {
      super(out);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
      for (int done = 0; done < length; ) {
        int wanted = Math.min(SLICE_BYTES, length - done);
        int allowed = faults.beforeBytes(wanted);
        try (var wait = guard.forWrite()) {
          out.write(bytes, offset + done, allowed);
          if (allowed < wanted) {
            out.flush();
          }
        }
        faults.moved(allowed);
        done += allowed;
      }
    }

    @Override
    public void flush() throws IOException {
      try (var wait = guard.forWrite()) {
        out.flush();
      }
    }
  }
}
