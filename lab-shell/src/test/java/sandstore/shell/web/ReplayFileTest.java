// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.TextFormat;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.lab.event.EventLog;
import sandstore.lab.event.LabEvent;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.view.ClusterView;
import sandstore.proto.Event;
import sandstore.shell.view.command.ReplayCommand;

/** What a replay holds, and what it must not hold. */
final class ReplayFileTest {
  @TempDir Path folder;
  private final EventLog log = new EventLog(10_000, ClusterView.EMPTY);

  /** All data of a replay, unpacked. */
  static String data(Path file) throws IOException {
    String html = Files.readString(file);
    int begin = html.indexOf('>', html.indexOf("id=\"recording\"")) + 1;
    StringBuilder text = new StringBuilder();
    for (String part : html.substring(begin, html.indexOf('<', begin)).lines().toList()) {
      try (var in =
          new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(part)))) {
        text.append(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      }
    }
    return text.toString();
  }

  /** Adds events, one each second. */
  private void add(String... events) throws IOException {
    for (String text : events) {
      log.add(
          new LabEvent(
              log.last() + 1,
              log.last() * 1_000_000_000,
              TextFormat.parse("node: 'lab' " + text, Event.class)),
          ClusterView.EMPTY);
    }
  }

  private String export(long from, long to) throws IOException {
    Path file = folder.resolve("run.html");
    new ReplayFile(
            log,
            from,
            to,
            new EventRedactor(
                new PathRedactor(List.of(), List.of(Path.of("/srv/my lab"))),
                List.of("student7", "laptop-3"),
                true))
        .write(OutputFile.replacing(file));
    return data(file);
  }

  @Test
  void nothingOfTheMachineIsInIt() throws IOException {
    add(
        "node_exited { node: 'node1' cause: 'exit status 3: cannot open /mnt/tax return/x' }",
        "operation_failed { kind: 'get' path: '/a/b' failure { message: '/a is no folder; gateway.example/10.1.2.3:77 is silent' } }",
        "node_spawned { node: 'node2' incarnation: 1 }",
        "entries_truncated { first: 1 last: 2 terms { first: 1 term: 1 }"
            + " summaries { kind: 'Rename' paths: ['/a', '/laptop-3'] }"
            + " summaries { kind: 'OpenSession' subject: 'laptop-3' } }",
        "note_added { text: 'Student7 on laptop-3 keeps "
            + "ab".repeat(20)
            + " in /srv/my lab/keys' }");
    assertThat(export(0, 9000))
        .contains(
            "cannot open (removed)",
            "/a is no folder; (removed) is silent",
            "Rename /a /(removed 1)",
            "(removed 2) on (removed 1) keeps (removed 3) in (working folder)/keys\"")
        .doesNotContain("tax", "return", "10.1", "laptop");
  }

  @Test
  void aRecordingBecomesAReplayThatIsDescribed() throws IOException {
    var printed = new ByteArrayOutputStream();
    Path file = folder.resolve("old.html");
    new ReplayCommand(Path.of("src/test/resources/released/run.rec"), "", "")
        .export(
            new PrintStream(printed, true, StandardCharsets.UTF_8),
            new ReplayCommand.Target(file, false, new PathRedactor(List.of(), List.of()), folder),
            "",
            "");
    assertThat(printed.toString(StandardCharsets.UTF_8)).contains("wrote", "contents of files");
    assertThat(data(file)).contains("node1");
  }

  @Test
  void loadSharesFramesButAShortCutOfItHasEachEvent() throws IOException {
    for (int i = 0; i < 9_000; i++) {
      String text = "node: 'client' operation_ok { kind: 'put' path: '/f%s-' }".formatted(i);
      log.add(
          new LabEvent(i + 1, i * 500_000L, TextFormat.parse(text, Event.class)),
          ClusterView.EMPTY);
    }

    String whole = export(0, Long.MAX_VALUE);
    assertThat(whole.lines()).hasSizeBetween(200, 400);
    assertThat(whole).contains("/f0-", "/f150-", "\"e\":9000");
    assertThat(export(2_000, 2_500))
        .contains(IntStream.range(4_000, 5_000).mapToObj(i -> "/f" + i + "-").toList());
  }

  @Test
  void aCutHasOnlyItsOwnEventsAndNotes() throws IOException {
    add(
        "note_added { text: 'too early' }",
        "note_added { text: 'inside' nanos: 1000000000 }",
        "note_added { text: 'pinned before' nanos: 0 }",
        "note_added { text: 'too late' nanos: 3000000000 }",
        "note_added { text: 'pinned inside' nanos: 1500000000 }");
    assertThat(export(500, 2500))
        .contains("note: inside", "pinned inside", "\"t\":1500", "\"begin\":500")
        .doesNotContain("too ", "pinned before");
    assertThatThrownBy(() -> export(5000, 6000)).hasMessageContaining("nothing was written");
  }
}
