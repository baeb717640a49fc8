// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sandstore.lab.LabSession;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.shell.reply.ReplyPrinter;
import sandstore.wire.transport.DaemonThreads;

/**
 * Runs the commands of keys and clicks, in their order. They do not wait for a typed command, which
 * may itself wait for them.
 */
final class ActionRunner implements AutoCloseable {
  private static final int MAX_WAITING = 20;

  private final LabSession lab;
  private final Consumer<String> echo;
  private final Consumer<List<String>> output;
  private final ExecutorService thread =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new ArrayBlockingQueue<>(MAX_WAITING),
          new DaemonThreads("view-action"));
  private volatile String notice = "";

  /** A late reply of an earlier action must not replace the notice of this one. */
  private volatile String latest = "";

  /** The first consumer gets each command, and the second the lines of its replies. */
  ActionRunner(LabSession lab, Consumer<String> echo, Consumer<List<String>> output) {
    this.lab = lab;
    this.echo = echo;
    this.output = output;
  }

  void run(String line) {
    latest = line;
    notice = "› " + line + " …";
    try {
      thread.execute(
          () -> {
            echo.accept(line);
            show(line, ReplyPrinter.failure(lab.run(line, reply -> show(line, text(reply)))));
          });
    } catch (RejectedExecutionException full) {
      notice = "› " + line + " did not run: too many actions are waiting";
    }
  }

  /** The lines of a result or a note. */
  static List<String> text(Reply reply) {
    return reply instanceof Reply.Result result
        ? result.text()
        : reply instanceof Reply.Note note ? List.of(Style.DIM.of(note.text())) : List.of();
  }

  private void show(String line, List<String> reply) {
    output.accept(reply);
    if (!reply.isEmpty() && line.equals(latest)) {
      // The notice has little room, and the decision on a delivered message names that message.
      boolean reasonFollows =
          line.matches("(step|deliver)\\b.*") && reply.size() > 1 && reply.get(1).startsWith(" ");
      notice =
          "› "
              + line
              + " → "
              + Style.strip(
                  String.join(
                      "; ",
                      reply.stream()
                          .skip(reasonFollows ? 1 : 0)
                          .limit(2)
                          .map(String::strip)
                          .toList()));
    }
  }

  /** The last command with the beginning of its reply. */
  String notice() {
    return notice;
  }

  void clearNotice() {
    latest = "";
    notice = "";
  }

  /** Actions that have been accepted still run. */
  @Override
  public void close() {
    thread.shutdown();
  }
}
