package sandstore.shell.reply;

import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.Map;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;

/**
 * Prints replies as JSON Lines. Results and failures go to standard output, notes and progress to
 * standard error.
 */
public final class JsonPrinter implements ReplyPrinter {
  private final PrintStream out;
  private final PrintStream err;

  /** The failure that a command or a job with {@code --json} has just printed itself. */
  private volatile String printedFailure = "";

  public JsonPrinter(PrintStream out, PrintStream err) {
    this.out = out;
    this.err = err;
  }

  @Override
  public void accept(Reply reply) {
    if (reply instanceof Reply.Result result) {
      line(out, result.kind(), result.fields());
      printedFailure =
          result.kind().equals("failure") ? String.valueOf(result.fields().get("message")) : "";
    } else if (reply instanceof Reply.Note note) {
      line(err, "note", Map.of("text", Style.strip(note.text())));
    } else if (reply instanceof Reply.Progress progress) {
      Map<String, Object> fields = new LinkedHashMap<>();
      fields.put("task", progress.task());
      fields.put("done", progress.done());
      fields.put("total", progress.total());
      fields.put("unit", progress.unit());
      fields.put("detail", Style.strip(progress.detail()));
      line(err, "progress", fields);
    }
  }

  @Override
  public void ended(CommandResult outcome) {
    if (outcome.status() != 0 && !printedFailure.equals(Style.strip(outcome.message()))) {
      accept(outcome.result());
    }
    printedFailure = "";
  }

  @Override
  public void ended(CommandResult outcome, ScriptPosition position) {
    if (outcome.status() != 0 && !printedFailure.equals(Style.strip(outcome.message()))) {
      accept(position.in(outcome.result()));
    }
    printedFailure = "";
  }

  private void line(PrintStream stream, String kind, Map<String, ?> fields) {
    stream.println(JsonLines.line(kind, fields));
    stream.flush();
  }
}
