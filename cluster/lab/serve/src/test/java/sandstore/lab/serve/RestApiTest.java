package sandstore.lab.serve;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class RestApiTest {
  @TempDir static Path folder;
  private static ServedLab lab;

  @BeforeAll
  static void up() {
    lab = new ServedLab(folder, "up basic; put --text hello /hello");
  }

  @AfterAll
  static void down() {
    lab.close();
  }

  private static ServedLab.Answer run(String token, String line) throws IOException {
    return lab.api(token, "POST", "/api/run", line);
  }

  @Test
  void aLineAnswersAsJsonDoes() throws IOException {
    assertThat(run("api", "{\"line\": \"sample 1KiB f; put f\"}").body().lines())
        .hasSize(2)
        .allMatch(line -> line.startsWith("{\"v\":1,\"kind\":"));
    assertThat(folder.resolve("home/remote/f")).exists();
    assertThat(run("api-reader", "\ufeffcat /hello\r\n").body()).contains("hello");
    assertThat(run("api", "put --text x /hello --if-etag none").status()).isEqualTo(409);
    assertThat(lab.api("api-reader", "GET", "/api/view", "").body())
        .contains("\"topology\":\"basic\"");
    assertThat(lab.api("api-reader", "GET", "/api/events?follow=false&all=true", "").body())
        .contains("id: 1\ndata: {", "FILE_COMMITTED");
    for (String query : List.of("node=node1", "all=maybe", "after=x", "node=&after=")) {
      assertThat(lab.api("api-reader", "GET", "/api/events?follow=false&" + query, "").status())
          .as(query)
          .isEqualTo(query.endsWith("=") ? 200 : 400);
    }
    assertThat(lab.api("api-reader", "GET", "/api/openapi.json", "").body())
        .contains("\"disk\"", "`--if-etag ETAG`")
        .doesNotContain("\"certs\"");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "put ../token /t",
        "get /hello ../x",
        "s3 put s3://b/k ../token",
        "record ../x",
        "serve",
        "repeat 1 serve",
        "certs keys",
        "soak",
        "up --bind=127.0.0.1",
        "repeat 1 soak"
      })
  void noKeyLeavesItsLimits(String line) throws IOException {
    assertThat(run("api", line).body())
        .containsPattern("refused over the network|outside of its own folder");
    assertThat(run("api-reader", line).status()).isEqualTo(400);
    assertThat(run("metrics", line).status()).isEqualTo(403);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kill node1",
        "get /hello x",
        "record x",
        "sample 1KiB",
        "status &",
        "status; rm /hello",
        "s3 mb s3://abc"
      })
  void aReadOnlyKeyWritesNothing(String line) throws IOException {
    assertThat(run("api-reader", line).body()).contains("this key is read-only");
  }

  @ParameterizedTest
  @ValueSource(strings = {"/api/view", "/api/events", "/files/hello", "/metrics"})
  void eachAddressNeedsAKeyAndAKnownHost(String target) throws IOException {
    assertThat(lab.send("GET", target, Map.of(), "").status()).isEqualTo(401);
    assertThat(
            lab.send(
                    "GET",
                    target,
                    Map.of("authorization", "Bearer " + lab.key("main").secret()),
                    "")
                .status())
        .isEqualTo(401);
    assertThat(lab.api("api", "GET", target, "", "host", "other.example").status()).isEqualTo(403);
    assertThat(lab.api("api", "GET", target, "", "origin", "http://localhost:1").status())
        .isEqualTo(403);
  }

  @Test
  void aScheduleCannotHideAnotherCommandBehindLineBreaks() throws IOException {
    String schedule =
"""
{"version": 1, "steps": [{"at": 0, "lasts": 1, "nemesis": "kills", "end": [],
  "begin": ["heal\\n\\nsample 1KiB ../escaped"]}]}\
""";
    lab.api("api", "PUT", "/files/s.json", schedule);

    assertThat(run("api", "get /s.json; nemesis replay s.json").body()).contains("is not allowed");
  }

  @Test
  void aRequestForAFileIsAnEvent() throws IOException {
    String stored = idOf(lab.api("api", "PUT", "/files/event?secret=1", "hello"));
    String missing = idOf(lab.api("api", "GET", "/files/missing", ""));
    Awaitility.await()
        .untilAsserted(() ->
            assertThat(lab.ok("why request " + stored + "; why request " + missing))
                .contains(
                    "PutFile /event, got 201", "1 chunk, using node1", "GetFile /missing, got 404")
                .doesNotContain("secret"));
  }

  private static String idOf(ServedLab.Answer answer) {
    return answer.head().replaceAll("(?s).*x-request-id: (\\S+).*", "$1");
  }

  @Test
  void filesHaveRangesAndConditions() throws IOException {
    String file = "/files/d/a%20b";
    assertThat(lab.api("api", "PUT", "/files/d/", "").status()).isEqualTo(201);
    var made = lab.api("api", "PUT", file, "hello", "if-none-match", "*");
    String etag = made.head().replaceAll("(?s).*etag: (\\S+).*", "$1");

    assertThat(made.status()).isEqualTo(201);
    assertThat(lab.api("api", "PUT", file, "x", "if-none-match", "*").status()).isEqualTo(412);
    assertThat(lab.api("api", "PUT", file, "x", "content-length", "2").status()).isEqualTo(400);
    assertThat(lab.api("api-reader", "DELETE", file, "").status()).isEqualTo(403);
    assertThat(lab.api("api-reader", "GET", file, "", "range", "bytes=1-2").body()).isEqualTo("el");
    assertThat(lab.api("api-reader", "GET", file, "", "if-none-match", etag).status())
        .isEqualTo(304);
    assertThat(lab.api("api-reader", "GET", "/files/d", "").body()).contains("/d/a b");
    assertThat(lab.api("api", "DELETE", file, "", "if-match", "\"1\"").status()).isEqualTo(412);
    assertThat(lab.api("api", "DELETE", file, "", "if-match", etag).status()).isEqualTo(204);
    assertThat(lab.api("api", "GET", file, "").status()).isEqualTo(404);
  }
}
