// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static sandstore.shell.web.WebLab.key;
import static sandstore.shell.web.WebLab.send;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.net.URI;
import java.net.URLConnection;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.TestNodes;
import sandstore.lab.card.Card;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.reply.JsonLines;
import sandstore.proto.Event;
import sandstore.proto.OperationOk;
import tools.jackson.databind.JsonNode;

/** Who may see the page, and who may act. */
@Tag("slow")
final class PageAccessTest {
  private static final String PIN = "pin-4711-xyz";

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

  private static InputStream get(String link, String target) throws IOException {
    URLConnection connection = URI.create(link).resolve(target).toURL().openConnection();
    connection.setRequestProperty("Authorization", "Bearer " + key(link));
    return connection.getInputStream();
  }

  /** The live frames up to the one that has a text, and the past frames. */
  private static String framesUpTo(String link, String text) throws IOException {
    StringBuilder seen = new StringBuilder();
    String run = "";
    List<Long> numbers = new ArrayList<>();
    try (var frames = new BufferedReader(new InputStreamReader(get(link, "/web/frames"), UTF_8))) {
      while (seen.indexOf(text) < 0) {
        String line = Objects.requireNonNull(frames.readLine());
        seen.append(line);
        JsonNode frame = JsonLines.MAPPER.readTree(line);
        if (frame.has("run")) {
          run = frame.get("run").asString();
          numbers.clear();
        }
        if (frame.path("n").asLong(0) > 0) {
          numbers.add(frame.get("n").asLong());
        }
      }
    }
    assertThat(numbers).isNotEmpty();
    for (long number : numbers) {
      try (var past = new GZIPInputStream(get(link, "/web/past?n=" + number + "&run=" + run))) {
        seen.append(new String(past.readAllBytes(), UTF_8));
      }
    }
    return seen.toString();
  }

  @ParameterizedTest
  @ValueSource(strings = {"basic", "leaderless"})
  void theReadOnlyKeySeesOnlyTypedContents(String topology) throws IOException {
    Files.writeString(folder.resolve("note.txt"), PIN);
    try (WebLab web =
        new WebLab(TestNodes.withoutElections(folder).withFolders(folder.resolve("h"), folder))) {
      web.ok("up " + topology + "; put note.txt /k; cat /k; put --text tea-1 /j; cat /j");
      assertThat(framesUpTo(web.looking, "tea-1")).doesNotContain(PIN);

      String room = web.links("serve web --bind 127.0.0.1 --plain --port 0").getFirst();
      web.ok("put note.txt /later; cat /later; put --text tea-2 /i; cat /i");
      assertThat(framesUpTo(room, "tea-2")).contains("/later").doesNotContain(PIN);
      assertThat(framesUpTo(web.acting, "tea-2")).contains(PIN);
    }
  }

  @Test
  void theEvidenceOfAVerdictLosesOnlyPrivateContents() {
    PathRedactor redactor = new PathRedactor(List.of(), List.of());
    Event.Builder typed =
        Event.newBuilder().setOperationOk(OperationOk.newBuilder().setShown("a*b").setTyped(true));
    var _ = redactor.removeFrom(new LabEvent(1, 0, typed.build()));
    String kept = "a read of /j returned \"a\\*b\"\n";
    Card card =
        Card.builder(Card.Kind.VERDICT)
            .verdict(
                new Card.Judgement(Card.Ruling.RIGHT, "Right.", kept + "/k has \"" + PIN + '"'))
            .build();

    assertThat(LessonSection.redact(card, redactor).verdict().orElseThrow().evidence())
        .startsWith(kept)
        .contains("removed")
        .doesNotContain("4711");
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
