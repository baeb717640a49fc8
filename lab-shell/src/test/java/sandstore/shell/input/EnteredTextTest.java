package sandstore.shell.input;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.shell.reply.ReplyPrinter;

/** What runs of a paste, what is said, and what is remembered. */
class EnteredTextTest {
  private final List<String> ran = new ArrayList<>();
  private final List<String> remembered = new ArrayList<>();
  private final List<String> said = new ArrayList<>();
  private boolean stopped;
  private EnteredText text;

  @BeforeEach
  void enter() {
    ReplyPrinter printer =
        new ReplyPrinter() {
          @Override
          public void accept(Reply reply) {
            said.add(((Reply.Note) reply).text());
          }

          @Override
          public void ended(CommandResult ending) {
            if (ending.status() != 0) {
              said.add(ending.message() + " | " + ending.hint());
            }
          }
        };
    text =
        new EnteredText(
            this::run, () -> stopped, line -> line.equals("exit"), printer, remembered::add);
  }

  private CommandResult run(String line) {
    ran.add(line);
    stopped = line.equals("long");
    return line.equals("bad") ? new CommandResult(2, "no such command", "help") : CommandResult.OK;
  }

  @Test
  void aLineRunsAsItIs() throws Exception {
    assertThat(text.run("bad")).isTrue();
    assertThat(said).containsExactly("no such command | help");
    assertThat(remembered).isEmpty(); // the line editor has done that
  }

  @Test
  void linesRunUpToTheFirstThatFails() throws Exception {
    assertThat(text.run("ls\n# one\nbad\nrm /x\nrm /y")).isTrue();
    assertThat(ran).containsExactly("ls", "bad");
    assertThat(said)
        .containsExactly(
            "> ls",
            "> bad",
            "line 3: no such command | help; 2 commands after it were not run;"
                + " the up arrow brings them back");
    assertThat(remembered).containsExactly("ls", "bad\nrm /x\nrm /y");
  }

  @Test
  void controlCStopsTheLinesThatFollow() throws Exception {
    assertThat(text.run("long\nrm /x")).isTrue();
    assertThat(ran).containsExactly("long");
    assertThat(said).containsExactly("> long", "line 2: not run: stopped by Ctrl-C | ");
    assertThat(remembered).containsExactly("long", "rm /x");
  }

  @Test
  void anOpenQuoteRunsNothing() throws Exception {
    assertThat(text.run("ls\nput 'x")).isTrue();
    assertThat(ran).isEmpty();
    assertThat(said.get(0)).startsWith("line 2: a quote (') is not closed; nothing was run");
    assertThat(remembered).containsExactly("ls\nput 'x");
  }

  @Test
  void aLineCanLeave() throws Exception {
    assertThat(text.run("ls\nexit\nls")).isFalse();
    assertThat(ran).containsExactly("ls");
  }
}
