// SPDX-License-Identifier: Apache-2.0
package sandstore.benchmarks.serve;

import java.io.IOException;
import java.io.OutputStream;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import sandstore.client.ObjectClient;
import sandstore.client.ObjectName;
import sandstore.client.Range;
import sandstore.client.StoreClient;
import sandstore.gateway.auth.SignedClient;
import sandstore.gateway.http.Exchange;
import sandstore.gateway.http.HttpListener;
import sandstore.lab.serve.RunningServer;
import sandstore.proto.Manifest;

/**
 * Serves the objects of {@link S3Suite} over HTTP, without signatures, S3's headers, events or
 * metrics. No S3 server on the JDK's HTTP server can be faster.
 */
final class BareServer implements MeasuredStore, AutoCloseable {
  private static final int SMALL_BYTES = 64 << 10;
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  private final StoreClient client;
  private final HttpListener listener;

  /** Keeps other users of the machine out. */
  private final String secretPath = "/" + UUID.randomUUID() + "/";

  BareServer(StoreClient client) throws IOException {
    this.client = client;
    var loopback = new InetSocketAddress("127.0.0.1", 0);
    listener = new HttpListener(loopback, Optional.empty(), RunningServer.SILENCE, this::answer);
  }

  @Override
  public String name() {
    return "bare HTTP";
  }

  private void answer(Exchange exchange) throws IOException, InterruptedException {
    if (!exchange.rawPath().startsWith(secretPath)) {
      exchange.send(404, "", new byte[0]);
      return;
    }
    ObjectClient objects = client.objects(TIMEOUT);
    String key = exchange.rawPath().substring(secretPath.length());
    Manifest version = objects.open(new ObjectName("/bench", key));
    long length = version.getInfo().getLength();
    if (length > SMALL_BYTES) {
      objects.read(version, Range.WHOLE, exchange.begin(200, length));
    } else {
      byte[] bytes = objects.stream(version, Range.WHOLE).readNBytes((int) length);
      exchange.begin(200, length).write(bytes);
    }
  }

  /** This server only reads, so the put goes directly to the store. */
  @Override
  public void put(String key, long bytes) throws InterruptedException {
    new Direct(client).put(key, bytes);
  }

  @Override
  public void get(String key, OutputStream to) throws IOException {
    URI address = URI.create("http://127.0.0.1:" + listener.port() + secretPath + key);
    var request = (HttpURLConnection) address.toURL().openConnection(Proxy.NO_PROXY);
    SignedClient.receive(request, to, done -> {});
  }

  @Override
  public void close() {
    listener.close();
  }
}
