package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Joiner;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import sandstore.TestNodes;
import sandstore.gateway.auth.AccessKey;
import sandstore.gateway.auth.SignatureV4;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/** A lab with real nodes that serves everything, and ways to call it. */
final class ServedLab implements AutoCloseable {
  final Lab lab;

  /** An answer of the server; the head is in lower case. */
  record Answer(int status, String head, String body) {
    String header(String name) {
      return head.replaceFirst("(?s).*\n" + name + ": (\\S+).*", "$1");
    }
  }

  /** Its leader never changes by itself. */
  ServedLab(Path folder, String up) {
    this(TestNodes.withoutElections(folder), up);
  }

  /** For a test that loses or restarts the leader. */
  static ServedLab withElections(Path folder, String up) {
    return new ServedLab(TestNodes.settings(folder), up);
  }

  private ServedLab(LabSettings settings, String up) {
    lab = new LocalLab(settings);
    ok(up + "; serve all");
  }

  /** Runs a line that must succeed, and returns its text. */
  String ok(String line) {
    StringBuffer text = new StringBuffer();
    CommandResult result =
        lab.run(
            line,
            reply -> {
              if (reply instanceof Reply.Result r) {
                r.text().forEach(l -> text.append(Style.strip(l)).append('\n'));
              }
            });
    assertThat(result.status()).as("%s: %s", line, result.message()).isZero();
    return text.toString();
  }

  RunningServer server() {
    return RunningServer.of(lab).orElseThrow();
  }

  AccessKey key(String name) {
    return server().settings.pair(name);
  }

  URI uri(String target) {
    return URI.create(server().names().address() + target);
  }

  Map<String, String> signed(String method, String target, String... headers) {
    return SignatureV4.signedHeaders(key("main"), method, uri(target), map(headers), Instant.now());
  }

  Answer s3(String method, String target, String body, String... headers) throws IOException {
    return send(method, target, signed(method, target, headers), body);
  }

  Answer api(String token, String method, String target, String body, String... headers)
      throws IOException {
    Map<String, String> all = map(headers);
    all.put("authorization", "Bearer " + server().settings.token(token));
    return send(method, target, all, body);
  }

  private static Map<String, String> map(String... pairs) {
    Map<String, String> map = new HashMap<>();
    for (int i = 0; i < pairs.length; i += 2) {
      map.put(pairs[i], pairs[i + 1]);
    }
    return map;
  }

  /**
   * Sends the whole request before it reads, as simple clients do. With HTTP/1.0, the answer has no
   * chunks.
   */
  Answer send(String method, String target, Map<String, String> given, String body)
      throws IOException {
    byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
    Map<String, String> headers =
        map("host", uri("").getAuthority(), "content-length", "" + bytes.length);
    headers.putAll(given);
    try (Socket socket = new Socket("127.0.0.1", server().names().port())) {
      String head =
          method
              + " "
              + target
              + " HTTP/1.0\r\n"
              + Joiner.on("\r\n").withKeyValueSeparator(": ").join(headers)
              + "\r\n\r\n";
      socket.getOutputStream().write(head.getBytes(StandardCharsets.ISO_8859_1));
      socket.getOutputStream().write(bytes);
      socket.shutdownOutput();
      String[] answer =
          new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
              .split("\r\n\r\n", 2);
      return new Answer(
          Integer.parseInt(answer[0].substring(9, 12)),
          answer[0].toLowerCase(Locale.ROOT),
          answer[1]);
    }
  }

  @Override
  public void close() {
    lab.close();
  }
}
