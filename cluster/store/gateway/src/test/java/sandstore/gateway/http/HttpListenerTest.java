package sandstore.gateway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
final class HttpListenerTest {
  @Test
  void aSilentSenderGetsAnAnswerAndLosesItsConnection() throws IOException {
    assertThat(answerTo("PUT / HTTP/1.1\r\nContent-Length: 9\r\n\r\nhalf"))
        .startsWith("HTTP/1.1 408")
        .endsWith("silent");
  }

  @Test
  void unfinishedHeadersLoseTheirConnection() throws IOException {
    assertThat(answerTo("PUT / HTTP/1.1\r\nConte")).isEmpty();
  }

  @Test
  void aValueCannotAddAHeader() throws IOException {
    assertThat(answerTo("GET / HTTP/1.1\r\nConnection: close\r\n\r\n"))
        .containsIgnoringCase("note: a  b: c d\r\n");
  }

  private static String answerTo(String request) throws IOException {
    HttpListener.Handler echo =
        exchange -> {
          exchange.onSilence(408, "text/plain", () -> "silent".getBytes(StandardCharsets.UTF_8));
          exchange
              .set("note", "a\r\nb: c\u010ad")
              .send(200, "text/plain", exchange.body().readAllBytes());
        };
    InetAddress loopback = InetAddress.getLoopbackAddress();
    try (var server =
            new HttpListener(
                new InetSocketAddress(loopback, 0), Optional.empty(), Duration.ofSeconds(2), echo);
        Socket socket = new Socket(loopback, server.port())) {
      socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }
}
