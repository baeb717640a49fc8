package sandstore.shell.reply;

import java.io.PrintStream;
import java.util.List;
import java.util.function.LongSupplier;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/**
 * Prints replies as sentences, each on its own line: for scripts, simple terminals and screen
 * readers.
 */
public final class PlainPrinter implements ReplyPrinter {
  private final PrintStream out;
  private final PrintStream err;
  private final boolean colours;
  private final boolean sentences;
  private final LongSupplier nanos;
  private final QuarterProgress quarters = new QuarterProgress();

  /**
   * @param out gets results
   * @param err gets notes, progress and errors
   * @param colours whether {@code out} shows {@link Style}s
   * @param sentences describe pictures in words, and leave out lines of boxes
   * @param nanos a monotonic clock
   */
  public PlainPrinter(
      PrintStream out, PrintStream err, boolean colours, boolean sentences, LongSupplier nanos) {
    this.sentences = sentences;
    this.out = out;
    this.err = err;
    this.colours = colours;
    this.nanos = nanos;
  }

  @Override
  public synchronized void accept(Reply reply) {
    if (reply instanceof Reply.Result result) {
      if (result.json()) {
        out.println(JsonLines.line(result));
      } else {
        List<String> text = sentences ? PlainSentences.of(result) : result.text();
        text.forEach(line -> out.println(colours ? line : Style.strip(line)));
      }
      out.flush();
    } else if (reply instanceof Reply.Note note) {
      printLine(sentences ? PlainSentences.withoutDrawings(note.text()) : note.text());
    } else if (reply instanceof Reply.Progress progress) {
      quarters.at(nanos.getAsLong(), progress).ifPresent(this::printLine);
    }
  }

  @Override
  public synchronized void ended(CommandResult outcome) {
    ReplyPrinter.failure(outcome).forEach(this::printLine);
  }

  @Override
  public synchronized void ended(CommandResult outcome, ScriptPosition position) {
    ended(outcome);
    if (outcome.status() != 0) {
      printLine("  " + position.words());
    }
  }

  private void printLine(String text) {
    err.println(Style.strip(text));
    err.flush();
  }
}
