// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.google.common.hash.HashCode;
import com.google.common.hash.Hashing;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.client.Sandstore;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.reply.Reply;
import sandstore.lab.serve.RunningServer;

/** Each file that is made to be handed on is searched for the bytes of a user's file. */
@Tag("slow")
final class HandedOnFilesTest {
  private static final String PIN = "pin-4711-xyz";
  private static final String PIPED = "pin-by-stdin";
  private static final String BY_REST = "pin-by-rest";
  private static final String BY_CLIENT = "pin-by-java";
  private static final List<String> PRIVATE = List.of(PIN, PIPED, BY_REST, BY_CLIENT);
  private static final Pattern GZIP = Pattern.compile("H4sI[A-Za-z0-9+/=]{20,}");

  @TempDir private Path folder;

  @BeforeEach
  void writeTheUsersFile() throws IOException {
    Files.writeString(folder.resolve("note.txt"), PIN);
  }

  private Lab open() {
    return new LocalLab(
        TestNodes.withoutElections(folder).withFolders(folder.resolve("h"), folder));
  }

  private static String printed(Lab lab, String line) {
    List<String> lines = new ArrayList<>();
    var _ =
        lab.run(
            line,
            reply -> {
              if (reply instanceof Reply.Result result) {
                lines.addAll(result.text());
              }
            });
    return String.join("\n", lines);
  }

  private String decoded(String name) throws IOException {
    String raw = Files.readString(folder.resolve(name), ISO_8859_1);
    StringBuilder all = new StringBuilder(raw);
    for (MatchResult packed : GZIP.matcher(raw).results().toList()) {
      byte[] bytes = Base64.getDecoder().decode(packed.group());
      try (var in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
        all.append(new String(in.readAllBytes(), ISO_8859_1));
      }
    }
    return all.toString();
  }

  /** The forms in which a file could give a content away. */
  private static Stream<String> traces(String content) {
    HashCode hash = Hashing.sha256().hashString(content, UTF_8);
    return Stream.of(
        content,
        HexFormat.of().formatHex(content.getBytes(UTF_8)),
        Base64.getEncoder().encodeToString(content.getBytes(UTF_8)),
        hash.toString().substring(0, 8),
        "#" + hash.toString().substring(0, 6),
        new String(hash.asBytes(), ISO_8859_1));
  }

  /** Stores a file from standard input, one by REST and one by the Java client, and reads them. */
  private void storeFromPrograms(Lab lab) throws Exception {
    lab.setInput(new ByteArrayInputStream(PIPED.getBytes(UTF_8)));
    lab.runOrThrow("put - /piped; serve api");
    RunningServer server = RunningServer.of(lab).orElseThrow();
    HttpRequest put =
        HttpRequest.newBuilder(URI.create(server.names().address() + "/files/rest"))
            .header("Authorization", "Bearer " + server.settings.token("api"))
            .PUT(HttpRequest.BodyPublishers.ofString(BY_REST))
            .build();
    try (HttpClient http = HttpClient.newHttpClient();
        Sandstore store = Sandstore.connect(lab.home())) {
      assertThat(http.send(put, HttpResponse.BodyHandlers.discarding()).statusCode())
          .isBetween(200, 201);
      store.put(Files.writeString(folder.resolve("java.txt"), BY_CLIENT), "/java");
    }
    lab.runOrThrow("cat /piped; cat /rest; cat /java");
  }

  /** Writes each kind of file. The recording and the replay must have the typed texts. */
  private void assertOnlyTypedTextsLeave(Lab lab, String... typed) throws IOException {
    lab.runOrThrow("record run.rec --force; export run.html; export bare.html --no-contents");
    lab.runOrThrow("export events.txt events --size 200x200; export run.cast events");
    assertThat(printed(lab, "check --save run.jsonl --html check.html")).contains("linearizable");
    List<String> traces = PRIVATE.stream().flatMap(HandedOnFilesTest::traces).toList();
    for (String name :
        List.of(
            "run.rec",
            "run.html",
            "bare.html",
            "events.txt",
            "run.cast",
            "run.jsonl",
            "check.html")) {
      assertThat(traces).as(name).noneMatch(decoded(name)::contains);
    }
    assertThat(List.of(typed))
        .allMatch(decoded("run.rec")::contains)
        .allMatch(decoded("run.html")::contains)
        .noneMatch(decoded("bare.html")::contains);
  }

  @Test
  void filesFromEachSourceStayPrivateInThisRunAndTheNext() throws Exception {
    try (Lab lab = open()) {
      lab.runOrThrow("up basic; put note.txt; get /note.txt copy.txt; cp /note.txt /copy");
      lab.runOrThrow(
          "serve s3 --port 0; s3 mb s3://demo; s3 put s3://demo/k note.txt; cat /demo/k");
      lab.runOrThrow("s3 put s3://demo/t --text by-s3; cat /demo/t; cat /copy; stat /copy");
      storeFromPrograms(lab);
      lab.runOrThrow("put --text tea-2 /mixed; append note.txt /mixed; cat /mixed");
      lab.runOrThrow("append --text +x /copy; cat /copy");
      lab.runOrThrow("put --text tea-2 /bill; append --text +pie /bill; cat /bill");
      assertOnlyTypedTextsLeave(lab, "tea-2+pie", "by-s3");
      assertThat(lab.cluster().orElseThrow().events().after(0, 10_000))
          .as("the live views")
          .extracting(at -> at.event().getOperationOk().getShown())
          .containsAll(PRIVATE);
    }
    try (Lab lab = open()) {
      lab.runOrThrow("up basic; cat /note.txt; cat /piped; cat /rest; cat /java; cat /bill");
      assertOnlyTypedTextsLeave(lab, "tea-2+pie");
    }
  }

  @Test
  void valuesAndSiblingsStayPrivateInThisRunAndTheNext() throws IOException {
    try (Lab lab = open()) {
      lab.runOrThrow("up leaderless; put note.txt /k --client a; put --text tea-2 /k --client b");
      lab.runOrThrow("put --text cake /j --client a; put --text milk /j --client b; cat /j");
      assertThat(printed(lab, "cat /k")).contains(PIN, "tea-2");
      lab.runOrThrow("clock stop; put note.txt /stepped --client a &");
      await().until(() -> printed(lab, "clock next").contains(PIN));
      lab.runOrThrow("clock run; cat /k");
      assertOnlyTypedTextsLeave(lab, "tea-2");
      assertThat(decoded("run.rec")).containsAnyOf("cake|milk", "milk|cake");
    }
    try (Lab lab = open()) {
      lab.runOrThrow("up leaderless; cat /k");
      assertOnlyTypedTextsLeave(lab, "tea-2");
    }
  }
}
