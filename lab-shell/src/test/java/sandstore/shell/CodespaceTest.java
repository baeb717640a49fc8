// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The proxy of a codespace may keep or replace {@code Host} and {@code Origin}. */
@Tag("slow")
final class CodespaceTest {
  private static final Pattern LINK =
      Pattern.compile("https://(mine-([0-9]+)\\.forwarded\\.test)/web#key=(\\S+)");

  @TempDir Path folder;

  @Test
  void thePageActsUnderTheNameOfItsOwnPortAndNoOther() throws Exception {
    var codespace =
        Map.of(
            "CODESPACE_NAME", "mine", "GITHUB_CODESPACES_PORT_FORWARDING_DOMAIN", "forwarded.test");
    try (LabProcess.Running lab =
        new LabProcess(folder)
            .start(codespace, "--home", "home", "-c", "serve web --port 0 --wait")) {
      await().until(() -> lab.out().contains("Read-only"));
      MatchResult link = LINK.matcher(lab.out()).results().findFirst().orElseThrow();
      String local = "localhost:" + link.group(2);
      for (String host : List.of(link.group(1), local)) {
        for (String origin : List.of("https://" + link.group(1), "http://" + local)) {
          assertThat(post(link, host, origin)).as("%s from %s", host, origin).contains(" 200 ");
        }
      }
      for (String other :
          List.of("mine-1.forwarded.test", "yours-" + link.group(2) + ".forwarded.test")) {
        assertThat(post(link, other, "https://" + other)).contains(" 403 ");
        assertThat(post(link, local, "https://" + other)).contains(" 403 ");
      }
    }
  }

  private static String post(MatchResult link, String host, String origin) throws IOException {
    String request =
        """
        POST /web/run HTTP/1.1
        Host: %s
        Origin: %s
        Sec-Fetch-Site: same-origin
        Authorization: Bearer %s
        Content-Length: 4
        Connection: close

        jobs\
        """
            .formatted(host, origin, link.group(3));
    try (Socket socket =
        new Socket(InetAddress.getLoopbackAddress(), Integer.parseInt(link.group(2)))) {
      socket.getOutputStream().write(request.replace("\n", "\r\n").getBytes(UTF_8));
      return new String(socket.getInputStream().readAllBytes(), UTF_8)
          .lines()
          .findFirst()
          .orElse("");
    }
  }
}
