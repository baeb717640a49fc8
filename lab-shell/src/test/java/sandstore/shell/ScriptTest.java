package sandstore.shell;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.SequenceInputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.JobStatus;
import sandstore.lab.reply.Reply;
import sandstore.lab.text.TextFile;
import sandstore.lab.text.TextLines;
import sandstore.shell.reply.PlainPrinter;
import sandstore.shell.reply.ReplyPrinter;

class ScriptTest {
  private static final Map<String, CommandResult> ENDINGS =
      Map.of(
          "fails", new CommandResult(1, "no", ""),
          "mistake", new CommandResult(2, "what?", ""),
          "unknown", new CommandResult(3, "perhaps", ""));

  private final List<String> ran = new ArrayList<>();
  private final ByteArrayOutputStream said = new ByteArrayOutputStream();

  private Script script(boolean keepGoing) {
    PrintStream err = new PrintStream(said, true, UTF_8);
    ReplyPrinter printer = new PlainPrinter(err, err, false, false, () -> 0);
    return new Script(
        (line, replies) -> {
          ran.add(line);
          if (line.endsWith("&")) {
            replies.accept(new Reply.Note("job 1: " + line));
            replies.accept(
                new Reply.Note(
                    "job 1 failed: b: no",
                    Optional.of(new JobStatus(1, Optional.of(new CommandResult(1, "no", ""))))));
          }
          return ENDINGS.getOrDefault(line, CommandResult.OK);
        },
        printer,
        keepGoing);
  }

  @Test
  void stopsAtTheFirstFailure() {
    Script script = script(false).run("a; unknown; b");
    assertThat(script.status()).isEqualTo(3);
    assertThat(ran).containsExactly("a", "unknown");
  }

  @Test
  void goesOnIfAskedAndTheFirstFailureDecides() {
    Script script = script(true).run("mistake; a\nunknown; fails");
    assertThat(script.status()).isEqualTo(2);
    assertThat(ran).containsExactly("mistake", "a", "unknown", "fails");
  }

  @Test
  void nothingIsRunOfWhatCannotBeUnderstood() {
    Script script = script(true).run("a; put 'b");
    assertThat(script.status()).isEqualTo(2);
    assertThat(ran).isEmpty();
  }

  @Test
  void commentsAndEmptyLinesAreNoCommands() throws IOException {
    Script script = script(false).run(typed("# a script\n\n  a  \nexit\nb\n"));
    assertThat(ran).containsExactly("a");
    assertThat(script.commands()).isEqualTo(1);
    assertThat(script.status()).isZero();
  }

  @Test
  void afterItsEndAScriptDoesNotWaitForAnOpenPipe() throws IOException {
    InputStream openPipe =
        new InputStream() {
          @Override
          public int read() {
            throw new AssertionError("this read would wait");
          }
        };
    for (String last : List.of("exit", "fails")) {
      var lines = new ByteArrayInputStream(("a\n" + last + "\n").getBytes(UTF_8));
      Script script =
          script(false)
              .run(new TextLines("standard input", new SequenceInputStream(lines, openPipe)));
      assertThat(script.status()).isEqualTo(last.equals("exit") ? 0 : 1);
    }
  }

  private static TextLines typed(String text) {
    return new TextLines("standard input", new ByteArrayInputStream(text.getBytes(UTF_8)));
  }

  @Test
  void eachFailureOfAFileNamesItsLine() {
    String text = "a\n\nfails; mistake\r\n  unknown # why?\n";
    script(true).run(TextFile.of("night.lab", text.getBytes(UTF_8)));
    assertThat(said.toString(UTF_8))
        .isEqualTo(
            """
            failed: no
              at night.lab:3: fails
            refused: what?
              at night.lab:3: mistake
            unknown: perhaps
              at night.lab:4: unknown
            """);
  }

  @Test
  void aJobThatFailsNamesTheLineThatBeganIt() {
    script(false).run(TextFile.of("night.lab", "a\nb &\n".getBytes(UTF_8)));
    assertThat(said.toString(UTF_8))
        .isEqualTo("job 1: b &\njob 1 failed: b: no (at night.lab:2: b &)\n");
  }

  @Test
  void anOpenQuoteOfAFileNamesTheLineWhereItOpens() {
    String text = "a\n".repeat(40) + "put --text \"b /x\n" + "put --text \"a\" /y\n".repeat(39);
    script(false).run(TextFile.of("night.lab", text.getBytes(UTF_8)));
    assertThat(ran).isEmpty();
    assertThat(said.toString(UTF_8)).endsWith("  at night.lab:41: put --text \"b /x\n");
  }

  @Test
  void ofSeveralGivenCommandsTheFailedOneIsNamed() {
    script(false).run("a; fails");
    script(false).run("fails");
    script(false).run("fails 'a");
    assertThat(said.toString(UTF_8))
        .isEqualTo(
            """
            failed: no
              in command 2: fails
            failed: no
            refused: a quote (') is not closed
              close it, or put \\ before it
            """);
  }

  @Test
  void typedLinesAreCounted() throws IOException {
    script(false).run(typed("\uFEFFa\r\n\r\nfails\r\n"));
    assertThat(ran).containsExactly("a", "fails");
    assertThat(said.toString(UTF_8)).endsWith("at standard input:3: fails\n");
  }
}
