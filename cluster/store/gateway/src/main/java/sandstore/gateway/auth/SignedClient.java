package sandstore.gateway.auth;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.time.Instant;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.LongConsumer;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;
import sandstore.client.ObjectName;
import sandstore.gateway.http.UriText;
import sandstore.gateway.protocol.S3Exception;
import sandstore.wire.clock.RealTime;

/** Sends signed requests to an S3 server, as any client would. It does not retry an upload. */
@RealTime("a signature contains the time of day")
public record SignedClient(String address, AccessKey key, Optional<SSLContext> tls) {
  private static final int BUFFER_BYTES = 128 << 10;

  /**
   * Prepares a request.
   *
   * @param target the path and the query, percent-encoded
   */
  public HttpURLConnection open(String method, String target, Map<String, String> headers)
      throws IOException {
    URI uri = URI.create(address + target);
    return connect(
        method, uri, SignatureV4.signedHeaders(key, method, uri, headers, Instant.now()));
  }

  /**
   * Prepares the request for {@link #sendForm}. The signature is in the form, so its headers have
   * none.
   */
  public HttpURLConnection openForm(String bucket, Map<String, String> headers) throws IOException {
    return connect("POST", URI.create(address + "/" + UriText.encode(bucket)), headers);
  }

  private HttpURLConnection connect(String method, URI uri, Map<String, String> headers)
      throws IOException {
    var request = (HttpURLConnection) uri.toURL().openConnection(Proxy.NO_PROXY);
    if (request instanceof HttpsURLConnection secure) {
      secure.setSSLSocketFactory(tls.orElseThrow().getSocketFactory());
    }
    request.setRequestMethod(method);
    headers.forEach(request::setRequestProperty);
    return request;
  }

  /** Sends a file of this many bytes in a signed form, as a browser does. */
  public void sendForm(
      HttpURLConnection request,
      ObjectName object,
      InputStream file,
      long length,
      LongConsumer progress)
      throws IOException {
    var form = new SignedForm(key, object.bucket().substring(1), object.key(), Instant.now());
    sendAs(
        form.contentType(),
        request,
        form.body(file),
        length + form.overhead(),
        done -> progress.accept(Math.min(done, length)));
  }

  /** Sends a body of this many bytes. {@code progress} gets the bytes so far. */
  public static void send(
      HttpURLConnection request, InputStream body, long length, LongConsumer progress)
      throws IOException {
    sendAs("application/octet-stream", request, body, length, progress);
  }

  private static void sendAs(
      String type, HttpURLConnection request, InputStream body, long length, LongConsumer progress)
      throws IOException {
    request.setDoOutput(true);
    request.setRequestProperty("content-type", type);
    request.setFixedLengthStreamingMode(length);
    try (OutputStream out = request.getOutputStream()) {
      copy(body, out, length, progress);
    }
  }

  /**
   * Copies the body of the answer, and returns its length.
   *
   * @throws S3Exception if the answer is an error
   */
  public static long receive(HttpURLConnection request, OutputStream to, LongConsumer progress)
      throws IOException {
    if (request.getResponseCode() >= 400) {
      try (InputStream in =
          Objects.requireNonNullElse(request.getErrorStream(), InputStream.nullInputStream())) {
        throw S3Exception.parse(request.getResponseCode(), in.readAllBytes());
      }
    }
    try (InputStream in = request.getInputStream()) {
      return copy(in, to, request.getContentLengthLong(), progress);
    }
  }

  /**
   * Sends a body, and returns that of the answer.
   *
   * @throws S3Exception also for an error that follows an early status 200
   */
  public static byte[] exchange(HttpURLConnection request, byte[] body) throws IOException {
    send(request, new ByteArrayInputStream(body), body.length, done -> {});
    ByteArrayOutputStream answer = new ByteArrayOutputStream();
    receive(request, answer, done -> {});
    if (answer.toString(UTF_8).matches("(?s)<\\?xml[^>]*>\\s*<Error>.*")) {
      throw S3Exception.parse(500, answer.toByteArray());
    }
    return answer.toByteArray();
  }

  private static long copy(InputStream from, OutputStream to, long length, LongConsumer progress)
      throws IOException {
    byte[] buffer = new byte[length < 0 ? BUFFER_BYTES : (int) Math.min(BUFFER_BYTES, length + 1)];
    long done = 0;
    for (int n = from.read(buffer); n >= 0; n = from.read(buffer)) {
      if (Thread.currentThread().isInterrupted()) {
        throw new InterruptedIOException();
      }
      to.write(buffer, 0, n);
      done += n;
      progress.accept(done);
    }
    if (done < length) {
      throw new EOFException("only " + done + " of " + length + " bytes came");
    }
    return done;
  }
}
