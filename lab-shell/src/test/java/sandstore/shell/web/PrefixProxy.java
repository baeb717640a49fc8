// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A reverse proxy on loopback. It has another port, removes a path prefix, and replaces {@code
 * Host}.
 */
final class PrefixProxy implements AutoCloseable {
  private static final String PREFIX = "/class/lab";
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private final HttpServer server;
  private final URI page;

  PrefixProxy(String link) throws IOException {
    page = URI.create(link);
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setExecutor(threads);
    server.createContext(PREFIX + "/", this::forward);
    server.start();
  }

  String link() {
    return "http://127.0.0.1:"
        + server.getAddress().getPort()
        + PREFIX
        + "/web#"
        + page.getRawFragment();
  }

  private void forward(HttpExchange exchange) throws IOException {
    var request =
        HttpRequest.newBuilder(
                page.resolve(exchange.getRequestURI().toString().substring(PREFIX.length())))
            .method(
                exchange.getRequestMethod(),
                HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
    for (String name : List.of("Authorization", "Origin", "Sec-Fetch-Site")) {
      exchange
          .getRequestHeaders()
          .getOrDefault(name, List.of())
          .forEach(value -> request.header(name, value));
    }
    try (exchange) {
      var response = client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
      for (String name : List.of("Content-Type", "Content-Encoding", "Content-Security-Policy")) {
        response
            .headers()
            .firstValue(name)
            .ifPresent(value -> exchange.getResponseHeaders().set(name, value));
      }
      exchange.sendResponseHeaders(response.statusCode(), 0);
      try (InputStream body = response.body()) {
        byte[] buffer = new byte[8192];
        for (int count = body.read(buffer); count >= 0; count = body.read(buffer)) {
          exchange.getResponseBody().write(buffer, 0, count);
          exchange.getResponseBody().flush();
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void close() {
    server.stop(0);
    threads.shutdownNow();
  }
}
