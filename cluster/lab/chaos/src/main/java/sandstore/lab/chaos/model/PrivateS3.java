// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.chaos.model;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.base.Strings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;
import sandstore.client.ObjectName;
import sandstore.client.StoreClient;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.SignedClient;
import sandstore.gateway.http.HttpListener;
import sandstore.gateway.protocol.S3Exception;
import sandstore.gateway.s3.S3Backend;
import sandstore.gateway.s3.S3Handler;
import sandstore.gateway.s3.VersionPage;
import sandstore.lab.chaos.model.ModelTarget.Listed;
import sandstore.lab.cluster.control.NodeEndpoints;
import sandstore.proto.Failure;
import sandstore.proto.RequestServed;
import sandstore.wire.DefiniteFailure;
import sandstore.wire.StoreException;
import sandstore.wire.UnknownOutcome;
import sandstore.wire.chunk.StoragePolicy;
import sandstore.wire.error.ErrorText;

/**
 * An S3 server on loopback for one client of the store, and requests to it. Only this object has
 * its key, so the lab's own server and its settings stay as they are. It accepts parts of one small
 * chunk, so that an upload of several parts is cheap.
 */
final class PrivateS3 implements AutoCloseable {
  private static final Duration SILENCE = Duration.ofSeconds(15);
  private static final String INVOCATION = "amz-sdk-invocation-id";

  /** Small, so that pages end between the versions of a key. */
  private static final int PAGE = 17;

  private final S3Handler handler;
  private final HttpListener listener;
  private final SignedClient http;

  /** The home has its format already, and the workload counts the requests. */
  private record Backend(StoreClient client) implements S3Backend {
    @Override
    public void beforeWrite(String bucket) {}

    @Override
    public void allowAll() {}

    @Override
    public void served(RequestServed request, long nanos) {}
  }

  PrivateS3(StoreClient client) throws IOException {
    AccessKey key = new AccessKey("model", UUID.randomUUID().toString(), false);
    handler = new S3Handler(new Backend(client), List.of(key), StoragePolicy.MIN_CHUNK_SIZE);
    String host = NodeEndpoints.LOOPBACK.host();
    listener =
        new HttpListener(
            new InetSocketAddress(host, 0),
            Optional.empty(),
            SILENCE,
            exchange -> handler.handle(exchange, ""));
    http = new SignedClient("http://" + host + ":" + listener.port(), key, Optional.empty());
  }

  /** The id is 0 if the answer has none, or {@code null}. */
  @SuppressWarnings("ArrayRecordComponent") // never compared
  record Answer(long versionId, String etag, byte[] body) {}

  /**
   * Sends a change.
   *
   * @param body null for DELETE
   * @param invocation the same for all attempts of one request
   */
  Answer send(
      String method,
      String target,
      Map<String, String> more,
      byte @Nullable [] body,
      long invocation) {
    Map<String, String> headers = new HashMap<>(more);
    headers.put(INVOCATION, Long.toString(invocation));
    try {
      HttpURLConnection request = http.open(method, target, headers);
      byte[] answer = new byte[0];
      if (body == null) {
        SignedClient.receive(request, OutputStream.nullOutputStream(), done -> {});
      } else {
        answer = SignedClient.exchange(request, body);
      }
      return answer(request, answer);
    } catch (IOException | S3Exception e) {
      throw failure(e);
    }
  }

  /** Like {@link #send}, for a file in a signed form. */
  Answer sendForm(ObjectName object, byte[] file, long invocation) {
    try {
      HttpURLConnection request =
          http.openForm(
              object.bucket().substring(1), Map.of(INVOCATION, Long.toString(invocation)));
      http.sendForm(request, object, new ByteArrayInputStream(file), file.length, done -> {});
      SignedClient.receive(request, OutputStream.nullOutputStream(), done -> {});
      return answer(request, new byte[0]);
    } catch (IOException | S3Exception e) {
      throw failure(e);
    }
  }

  private static Answer answer(HttpURLConnection request, byte[] body) {
    return new Answer(
        request.getHeaderFieldLong("x-amz-version-id", 0),
        Strings.nullToEmpty(request.getHeaderField("etag")),
        body);
  }

  /** Sends a browser's preflight. It needs a socket, because Java's client drops {@code Origin}. */
  boolean admits(String bucket, String origin) {
    String preflight =
        "OPTIONS "
            + bucket
            + " HTTP/1.0\r\nOrigin: "
            + origin
            + "\r\nAccess-Control-Request-Method: POST\r\n\r\n";
    try (Socket socket = new Socket(NodeEndpoints.LOOPBACK.host(), listener.port())) {
      socket.setSoTimeout((int) S3Handler.TIMEOUT.plus(SILENCE).toMillis());
      socket.getOutputStream().write(preflight.getBytes(US_ASCII));
      String answer = new String(socket.getInputStream().readAllBytes(), US_ASCII);
      if (!answer.matches("(?s)HTTP/1\\.. [24].*")) {
        throw new IOException("the preflight failed: " + answer.lines().findFirst().orElse(""));
      }
      return answer.toLowerCase(Locale.ROOT).contains("access-control-allow-origin: " + origin);
    } catch (IOException e) {
      throw failure(e);
    }
  }

  byte[] get(String target) {
    try {
      ByteArrayOutputStream body = new ByteArrayOutputStream();
      SignedClient.receive(http.open("GET", target, Map.of()), body, done -> {});
      return body.toByteArray();
    } catch (IOException | S3Exception e) {
      throw failure(e);
    }
  }

  private static StoreException failure(Exception e) {
    if (e instanceof S3Exception error && error.status() < 500) {
      return new DefiniteFailure(
          error.code().equals("QuotaExceeded")
              ? Failure.Code.QUOTA_EXCEEDED
              : Failure.Code.BAD_REQUEST,
          error.code() + ": " + error.sentence(),
          e);
    }
    return new UnknownOutcome(Failure.Code.UNREACHABLE, ErrorText.of(e), e);
  }

  List<Listed> versions(String bucket) {
    List<Listed> all = new ArrayList<>();
    for (String query = VersionPage.query("", PAGE); !query.isEmpty(); ) {
      VersionPage page = VersionPage.parse(get(bucket + query));
      for (VersionPage.Entry entry : page.entries()) {
        long id = entry.id().equals("null") ? 0 : Long.parseLong(entry.id());
        all.add(
            new Listed(
                bucket + "/" + entry.key(), id, entry.marker(), entry.latest(), entry.bytes()));
      }
      query = page.nextQuery();
    }
    return all;
  }

  @Override
  public void close() {
    listener.close();
    handler.close();
  }
}
