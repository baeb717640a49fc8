// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import sandstore.TestNodes;
import sandstore.lab.Lab;
import sandstore.lab.LabSettings;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/** A lab that serves the page. */
public final class WebLab implements AutoCloseable {
  public final Lab lab;
  public final String acting;
  final String looking;

  public WebLab(Path folder) {
    this(TestNodes.settings(folder));
  }

  WebLab(LabSettings settings) {
    lab = new LocalLab(settings);
    List<String> links = links("serve web");
    acting = links.get(0);
    looking = links.get(1);
  }

  /** The addresses that a line prints. */
  List<String> links(String line) {
    return ok(line).lines().filter(text -> text.startsWith("http")).toList();
  }

  /** Runs a line that must succeed, and returns its text. */
  public String ok(String line) {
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

  static String key(String link) {
    return link.substring(link.indexOf('=') + 1);
  }

  /** Sends a request to the server of a link, and returns the whole answer. */
  static String send(String link, String request, String key, String... headers)
      throws IOException {
    URI server = URI.create(link);
    List<String> lines =
        new ArrayList<>(
            List.of(request + " HTTP/1.0", "Authorization: Bearer " + key, "Content-Length: 4"));
    lines.addAll(List.of(headers));
    if (lines.stream().noneMatch(line -> line.startsWith("Host"))) {
      lines.add("Host: " + server.getAuthority());
    }
    try (Socket socket = new Socket(server.getHost(), server.getPort())) {
      socket
          .getOutputStream()
          .write((String.join("\r\n", lines) + "\r\n\r\njobs").getBytes(StandardCharsets.UTF_8));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  @Override
  public void close() {
    lab.close();
  }
}
