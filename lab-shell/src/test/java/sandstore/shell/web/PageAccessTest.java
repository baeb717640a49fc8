// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;
import static sandstore.shell.web.WebLab.key;
import static sandstore.shell.web.WebLab.send;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may see the page, and who may act. */
@Tag("slow")
final class PageAccessTest {
  @TempDir Path folder;

  @Test
  void onlyThePageItselfNeedsNoKey() throws IOException {
    try (WebLab web = new WebLab(folder)) {
      String at = web.acting;
      assertThat(send(at, "GET /web", ""))
          .contains("200 OK", "frame-ancestors 'none'")
          .doesNotContain(key(at), key(web.looking))
          .hasSizeLessThan(150_000);
      for (String request :
          List.of(
              "GET /web/frames",
              "GET /web/past?t=0",
              "GET /web/access",
              "GET /web/complete",
              "GET /web/actions",
              "GET /web/jobs",
              "POST /web/run",
              "POST /web/answer")) {
        assertThat(send(at, request, "")).startsWith("HTTP/1.1 401");
        assertThat(send(at, request, key(at) + "0")).startsWith("HTTP/1.1 401");
        assertThat(send(at, request, key(at), "Host: other.example")).startsWith("HTTP/1.1 403");
        assertThat(send(at, request, key(at), "Origin: http://127.0.0.1:1"))
            .startsWith("HTTP/1.1 403");
      }
      assertThat(send(at, "POST /web/run", key(at))).contains("200 OK");
      for (String origin : List.of("http://localhost:8080", "https://localhost:8080")) {
        assertThat(send(at, "POST /web/run", key(at), "Host: localhost:8080", "Origin: " + origin))
            .contains("200 OK");
      }
      for (String origin : List.of("http://localhost:8081", "http://other.example:8080", "null")) {
        assertThat(send(at, "POST /web/run", key(at), "Host: localhost:8080", "Origin: " + origin))
            .startsWith("HTTP/1.1 403");
      }
      assertThat(
              send(
                  at,
                  "POST /web/run",
                  key(at),
                  "Origin: https://other.example",
                  "Sec-Fetch-Site: same-origin"))
          .startsWith("HTTP/1.1 403");
      assertThat(send(at, "POST /web/run", key(web.looking)))
          .contains("403", "read-only; nothing ran");
      for (String request : List.of("GET /web/actions", "GET /web/jobs?from=0&to=1")) {
        assertThat(send(at, request, key(at))).contains("200 OK");
        assertThat(send(at, request, key(web.looking))).startsWith("HTTP/1.1 403");
        assertThat(send(at, request.replaceFirst("\\?.*|$", "?entry=x"), key(at)))
            .startsWith("HTTP/1.1 400");
      }
      assertThat(send(at, "GET /web/past?t=0&run=earlier", key(at)))
          .contains("410", "that moment is gone");
      assertThat(send(at, "GET /web/past?t=x", key(at))).startsWith("HTTP/1.1 400");
      assertThat(send(at, "GET /web/complete?line=put%20/", key(at)))
          .as("local files")
          .endsWith("[]\n");
      web.ok("serve all; serve mcp");
      for (String request : List.of("POST /api/run", "GET /files/", "GET /metrics", "POST /mcp")) {
        assertThat(send(at, request, key(web.looking))).contains("403", "only for /web");
      }
    }
  }

  @Test
  void theRoomOnlyLooks() throws IOException {
    try (WebLab web = new WebLab(folder)) {
      web.ok("serve all");
      String line = "serve web --bind 127.0.0.1 --plain --port 0";
      assertThat(web.ok(line)).contains("█ ▄▄▄▄▄ █").doesNotContain(key(web.acting));
      String room = web.links(line).get(0);
      assertThat(send(room, "GET /web/access", key(room))).contains("{\"act\":false}");
      assertThat(send(room, "POST /web/run", key(room))).startsWith("HTTP/1.1 403");
      assertThat(send(room, "POST /web/run", key(web.acting))).startsWith("HTTP/1.1 401");
      assertThat(send(room, "POST /api/run", key(room))).startsWith("HTTP/1.1 404");
      assertThat(send(room, "GET /", "", "Host: other.example")).startsWith("HTTP/1.1 403");
      assertThat(web.lab.run("serve s3 --bind 127.0.0.1 --plain", reply -> {}).status())
          .isEqualTo(2);
    }
  }
}
