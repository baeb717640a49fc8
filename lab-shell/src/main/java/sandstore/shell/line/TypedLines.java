package sandstore.shell.line;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Attributes;
import org.jline.terminal.Terminal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.reply.Style;

/**
 * Reads typed lines. If the line editor fails, only the present line is lost. If it fails several
 * times in a row, lines are read without it.
 */
final class TypedLines {
  private static final Logger LOG = LoggerFactory.getLogger(TypedLines.class);
  private static final int MOST_FAILURES = 3;

  /** After this time a failure counts as the first one again. */
  private static final long AT_ONCE_NANOS = TimeUnit.SECONDS.toNanos(1);

  private final LabReader reader;
  private final TerminalOutput output;
  private final Runnable restore;
  private int failures;

  /**
   * @param restore sets up the terminal and its signals as they are between two lines
   */
  TypedLines(LabReader reader, TerminalOutput output, Runnable restore) {
    this.reader = reader;
    this.output = output;
    this.restore = restore;
  }

  /**
   * The next line without blanks around it. It is an empty text after Ctrl-C or a failure, and
   * absent when the input has ended.
   */
  Optional<String> next(Supplier<String> prompt) {
    return next(prompt, "");
  }

  /** Like {@link #next(Supplier)}, but Enter alone gives {@code ifEmpty}. Ctrl-C does not. */
  Optional<String> nextOr(Supplier<String> prompt, String ifEmpty) {
    return next(prompt, " ").map(typed -> typed.isEmpty() ? ifEmpty : typed.strip());
  }

  private Optional<String> next(Supplier<String> prompt, String whenCleared) {
    if (failures >= MOST_FAILURES) {
      return unedited(prompt.get());
    }
    long began = System.nanoTime();
    try {
      return Optional.of(reader.readLine(prompt.get()).strip());
    } catch (UserInterruptException cleared) {
      var unused = Thread.interrupted(); // the lab may have ended
      return Optional.of(whenCleared);
    } catch (EndOfFileException left) {
      return Optional.empty();
    } catch (RuntimeException | Error e) {
      LOG.error("the line editor", e);
      failures = System.nanoTime() - began < AT_ONCE_NANOS ? failures + 1 : 1;
      return reported() ? Optional.of(whenCleared) : Optional.empty();
    }
  }

  /** Returns false if the terminal cannot be used any more. */
  private boolean reported() {
    try {
      restore.run();
      output.printAbove(
          Style.WARN.of(
              failures < MOST_FAILURES
                  ? "the line editor failed; the line was not run (details: lab.log in the home folder)"
                  : "the line editor failed again: line editing is now off"));
      return true;
    } catch (RuntimeException gone) {
      LOG.warn("the terminal", gone);
      return false;
    }
  }

  /**
   * Reads the answer to a question. It is not saved in the history.
   *
   * @param whenCleared the result after Ctrl-C
   */
  Optional<String> answer(String question, String whenCleared) {
    reader.setVariable(LineReader.DISABLE_HISTORY, true);
    try {
      return next(() -> question, whenCleared);
    } finally {
      reader.setVariable(LineReader.DISABLE_HISTORY, false);
    }
  }

  /** Reads a line without the editor. The terminal still supports Backspace. */
  private Optional<String> unedited(String prompt) {
    Terminal terminal = reader.getTerminal();
    Attributes before = terminal.getAttributes();
    Attributes echoing = new Attributes(before);
    echoing.setLocalFlag(Attributes.LocalFlag.ECHO, true);
    echoing.setLocalFlag(Attributes.LocalFlag.ICANON, true);
    terminal.setAttributes(echoing);
    try {
      output.setEcho(true);
      terminal.writer().print(prompt);
      terminal.flush();
      StringBuilder line = new StringBuilder();
      int c = terminal.reader().read();
      while (c >= 0 && c != '\n' && c != '\r') {
        line.append((char) c);
        c = terminal.reader().read();
      }
      return c < 0 ? Optional.empty() : Optional.of(line.toString().strip());
    } catch (IOException gone) {
      return Optional.empty();
    } finally {
      output.setEcho(false);
      terminal.setAttributes(before);
    }
  }
}
