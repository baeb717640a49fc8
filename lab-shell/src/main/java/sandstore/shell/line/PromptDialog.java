// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.line;

import java.io.IOException;
import java.io.InterruptedIOException;
import org.jline.terminal.Terminal;
import org.jline.utils.NonBlockingReader;
import sandstore.lab.consent.ConsentDialog;

/**
 * Asks for consent while a command of the prompt runs. It reads the keys itself, because the line
 * editor would draw the lab's prompt over the question.
 */
record PromptDialog(Terminal terminal, TerminalOutput output) implements ConsentDialog {
  private static final long KEY_POLL_MILLIS = 100;
  private static final int CTRL_D = 4;
  private static final int DELETE = 127;

  @Override
  public boolean ask(String question) throws InterruptedException {
    output.turnPage(true); // the user must have seen all programs
    output.setEcho(true);
    try {
      write(question + " ");
      return ConsentDialog.isYes(readLine());
    } catch (InterruptedIOException e) {
      throw new InterruptedException();
    } catch (IOException closed) {
      return false;
    } finally {
      write("\r\n");
      output.setEcho(false);
    }
  }

  /** Empty if the input ends before Enter. */
  private String readLine() throws IOException, InterruptedException {
    StringBuilder line = new StringBuilder();
    while (!Thread.interrupted()) {
      int key = terminal.reader().read(KEY_POLL_MILLIS);
      if (key == '\r' || key == '\n') {
        return line.toString();
      } else if (key == NonBlockingReader.EOF || key == CTRL_D) {
        return "";
      } else if ((key == DELETE || key == '\b') && !line.isEmpty()) {
        line.setLength(line.length() - 1);
        write("\b \b");
      } else if (key >= ' ' && key < DELETE) {
        line.append((char) key);
        write(Character.toString(key));
      }
    }
    throw new InterruptedException();
  }

  private void write(String text) {
    terminal.writer().print(text);
    terminal.flush();
  }
}
