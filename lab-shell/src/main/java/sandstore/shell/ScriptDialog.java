// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.io.IOException;
import java.io.PrintStream;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import sandstore.lab.consent.ConsentDialog;
import sandstore.wire.transport.DaemonThreads;

/** Asks for consent without a prompt: for {@code --join}, {@code -c} and a script file. */
record ScriptDialog(PrintStream err) implements ConsentDialog {
  /** It asks only if a person is at the terminal, and has not given {@code --run-programs}. */
  static ConsentDialog of(ProgramCall call) {
    if (call.arguments().runPrograms) {
      return Fixed.AGREED;
    }
    return Streams.terminal() ? new ScriptDialog(call.err()) : Fixed.UNAVAILABLE;
  }

  @Override
  public boolean ask(String question) throws InterruptedException {
    err.print(question + " ");
    err.flush();
    // Ctrl-C interrupts the command, but cannot interrupt a read.
    FutureTask<String> answer = new FutureTask<>(ScriptDialog::readLine);
    new DaemonThreads("consent").newThread(answer).start();
    try {
      return ConsentDialog.isYes(answer.get());
    } catch (ExecutionException closed) {
      return false;
    }
  }

  /** Empty if the input ends before Enter. */
  private static String readLine() throws IOException {
    StringBuilder line = new StringBuilder();
    for (int key = System.in.read(); key >= 0; key = System.in.read()) {
      if (key == '\n') {
        return line.toString();
      }
      line.append((char) key);
    }
    return "";
  }
}
