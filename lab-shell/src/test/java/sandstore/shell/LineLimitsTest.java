// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.base.Strings;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import sandstore.TestNodes;
import sandstore.lab.CommandSource;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.attach.AttachServer;
import sandstore.lab.attach.AttachedConfinedSession;
import sandstore.lab.attach.AttachedLab;
import sandstore.lab.attach.ConfinedSession;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.syntax.LineLimits;
import sandstore.lab.text.TextFile;
import sandstore.lab.text.TextLines;
import sandstore.shell.input.EnteredText;
import sandstore.shell.reply.PlainPrinter;
import sandstore.shell.web.WebLab;

/** Each entrance accepts a line at the limits, and refuses one past them in the same words. */
@Tag("slow")
final class LineLimitsTest {
  @TempDir private Path folder;

  /** Enters a line, and returns what the user sees of a refusal. */
  private interface Entrance {
    String enter(String line) throws Exception;
  }

  private interface PrintingEntrance {
    void enter(String line, PlainPrinter printer) throws Exception;
  }

  /** Lines that exceed a limit by so much, and their refusals. */
  private static Map<String, String> lines(int excess) {
    int depth = LineLimits.MAX_NESTING + excess;
    return Map.of(
        Strings.padEnd("jobs #", LineLimits.MAX_LENGTH + excess, '語'),
        LineLimits.TOO_LONG,
        "repeat 1 ".repeat(depth) + "jobs",
        LineLimits.TOO_DEEP,
        "$ 'repeat' 1 ".repeat(depth) + "jobs",
        LineLimits.TOO_DEEP,
        "expect " + "(".repeat(depth) + "true" + ")".repeat(depth),
        LineLimits.TOO_DEEP,
        "expect " + "[".repeat(depth) + "1" + "]".repeat(depth) + " != []",
        LineLimits.TOO_DEEP);
  }

  @Test
  void theLimitsHoldAtEachEntrance() throws Exception {
    try (WebLab web = new WebLab(folder)) {
      Lab lab = web.lab;
      new AttachServer(lab).open();
      try (AttachedLab attached = AttachedLab.connect(lab.home(), folder);
          ConfinedSession mcp = AttachedConfinedSession.connect(lab.home())) {
        Map<String, Entrance> entrances =
            Map.of(
                "prompt",
                    printing((line, out) ->
                        new EnteredText(
                                text -> lab.run(text, out),
                                () -> false,
                                text -> false,
                                out,
                                text -> {})
                            .run(line)),
                "-c", printing((line, out) -> new Script(lab::run, out, false).run(line)),
                "file",
                    printing((line, out) ->
                        new Script(lab::run, out, false)
                            .run(TextFile.of("a.lab", ("jobs\n" + line).getBytes(UTF_8)))),
                "pipe",
                    printing((line, out) ->
                        new Script(lab::run, out, false)
                            .run(
                                new TextLines(
                                    "pipe", new ByteArrayInputStream(line.getBytes(UTF_8))))),
                "attach", printing((line, out) -> out.ended(attached.run(line, out))),
                "session of MCP", printing((line, out) -> out.ended(mcp.run(line, false, out))),
                "lesson",
                    printing((line, out) ->
                        out.ended(
                            lab.runFrom(
                                new CommandSource(folder, CommandSource.Access.CONFINED, out),
                                line))),
                "page", line -> post(web.acting, line));
        for (var entrance : entrances.entrySet()) {
          for (String line : lines(0).keySet()) {
            assertThat(entrance.getValue().enter(line))
                .as(entrance.getKey())
                .doesNotContain("refused", "failed", "unknown", "mistake");
          }
          for (var line : lines(1).entrySet()) {
            assertThat(entrance.getValue().enter(line.getKey()))
                .as(entrance.getKey())
                .contains("refused", line.getValue())
                .hasSizeLessThan(500);
          }
        }
      }
    }
  }

  @Test
  void aLongWrongLineGetsAShortRefusal() {
    try (Lab lab = new LocalLab(TestNodes.settings(folder))) {
      for (String part : List.of("-x ", "a ", "–x ", "‘a ", "“a”b ", "\u200b", "x")) {
        CommandResult result = lab.run("jobs a" + part.repeat(20_000) + "z", reply -> {});
        assertThat(result.status()).as(part).isEqualTo(2);
        assertThat(result.message()).as(part).hasSizeLessThan(500);
      }
      String deep = "(".repeat(400) + "true" + ")".repeat(400);
      assertThat(lab.run("expect seen('NodeLeft', " + deep + ")", reply -> {}).message())
          .startsWith(LineLimits.TOO_DEEP);
      assertThat(lab.findError("repeat 1 ".repeat(10_000) + "jobs").map(CommandResult::message))
          .contains(LineLimits.TOO_DEEP);
    }
  }

  private static Entrance printing(PrintingEntrance entrance) {
    return line -> {
      var seen = new ByteArrayOutputStream();
      var out = new PrintStream(seen, true, UTF_8);
      entrance.enter(line, new PlainPrinter(out, out, false, false, () -> 0));
      return seen.toString(UTF_8);
    };
  }

  private static String post(String link, String line) throws IOException, InterruptedException {
    HttpRequest request =
        HttpRequest.newBuilder(URI.create(link).resolve("/web/run"))
            .header("Authorization", "Bearer " + link.substring(link.indexOf('=') + 1))
            .POST(HttpRequest.BodyPublishers.ofString(line))
            .build();
    return HttpClient.newHttpClient().send(request, HttpResponse.BodyHandlers.ofString()).body();
  }
}
