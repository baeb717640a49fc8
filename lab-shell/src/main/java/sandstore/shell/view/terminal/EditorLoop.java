// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import com.google.common.base.Suppliers;
import com.google.common.collect.Iterables;
import java.io.IOError;
import java.io.IOException;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.UserInterruptException;
import org.jline.reader.Widget;
import org.jline.terminal.Terminal;
import org.jline.utils.NonBlockingReader;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.reply.Reply;

/**
 * The thread that edits a view's command line. It sends each entered line to the view, and runs
 * none, so the user can type while a command runs.
 *
 * @param terminal in memory
 * @param pasted the thread-safe queue of pasted lines that have run, for the history
 */
record EditorLoop(
    Terminal terminal,
    Function<Terminal, LineReader> readers,
    ScreenInbox inbox,
    Queue<String> pasted) {
  /** Discards the line. Unlike a signal, a key cannot overtake the keys before it. */
  static final String DISCARD = "\036";

  private static final Logger LOG = LoggerFactory.getLogger(EditorLoop.class);
  private static final int MOST_FAILURES = 3;
  private static final long POLL_MILLIS = 15;

  /**
   * Reads lines until the view is closed.
   *
   * @param first is done when the line that the view began with has run
   */
  void run(Future<?> first, Future<?> closed) {
    Supplier<LineReader> lazyReader = Suppliers.memoize(this::newReader);
    Future<?> last = first;
    int failures = 0;
    while (!closed.isDone() && failures < MOST_FAILURES) {
      try {
        LineReader reader = lazyReader.get(); // it fails if the view has closed already
        MemoryTerminal.clear(terminal);
        reader.runMacro(awaitEndOrText(last));
        Iterables.consumingIterable(pasted).forEach(reader.getHistory()::add);
        var entered =
            new ScreenMessage.LineEntered(reader.readLine(": "), new CompletableFuture<>());
        last = entered.done();
        inbox.send(entered);
        failures = 0;
      } catch (UserInterruptException discarded) {
        var unused = Thread.interrupted();
      } catch (EndOfFileException left) {
        inbox.send(new ScreenMessage.EditorLeft());
      } catch (IOException
          | InterruptedException
          | ExecutionException
          | RuntimeException
          | IOError e) {
        failures++;
        if (!closed.isDone()) {
          LOG.error("the command line of a view", e);
          Reply note =
              new Reply.Note(
                  "the command line failed; the line was not run (details: lab.log in the home folder)");
          inbox.send(new ScreenMessage.CommandReplied(note, false, false));
        }
      }
    }
  }

  private LineReader newReader() {
    LineReader reader = readers.apply(terminal);
    Widget discard =
        () -> {
          throw new UserInterruptException("");
        };
    Objects.requireNonNull(reader.getKeyMaps().get(LineReader.MAIN)).bind(discard, DISCARD);
    reportOnEmptyLine(reader, LineReader.FORWARD_CHAR, new ScreenMessage.ArrowPressed(true));
    reportOnEmptyLine(reader, LineReader.BACKWARD_CHAR, new ScreenMessage.ArrowPressed(false));
    return reader;
  }

  private void reportOnEmptyLine(LineReader reader, String widget, ScreenMessage message) {
    Widget usual = Objects.requireNonNull(reader.getWidgets().get(widget));
    reader
        .getWidgets()
        .put(
            widget,
            () -> {
              if (reader.getBuffer().length() == 0) {
                inbox.send(message);
              }
              return usual.apply();
            });
  }

  /**
   * On an empty line, Tab and Enter take the lesson's suggestion, which the running command will
   * change. So Enter alone does nothing, and Tab is postponed. Text cancels that Tab, unless Enter
   * has confirmed it.
   *
   * @return the postponed keys
   */
  private String awaitEndOrText(Future<?> command)
      throws IOException, InterruptedException, ExecutionException {
    String postponed = "";
    while (!command.isDone()) {
      int key = terminal.reader().peek(POLL_MILLIS);
      if (key == NonBlockingReader.READ_EXPIRED || command.isDone()) {
        continue;
      }
      boolean enter = key == '\r' || key == '\n';
      if (enter && !postponed.isEmpty()) {
        command.get();
      } else if (enter || ("\t\f" + DISCARD).indexOf(key) >= 0) {
        var unused = terminal.reader().read();
        postponed = key == '\t' ? "\t" : key == '\f' ? postponed : "";
      } else {
        return "";
      }
    }
    return postponed;
  }
}
