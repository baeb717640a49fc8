// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.jline.terminal.Terminal;
import sandstore.lab.output.PathRedactor;
import sandstore.lab.syntax.UsageException;
import sandstore.shell.view.command.ReplayCommand;

/** {@code lab replay}: plays, prints or exports a recording. */
record ReplayMode(ProgramCall call, Path home) {
  int run() throws IOException {
    Arguments arguments = call.arguments();
    if (arguments.attachedFile == null) {
      throw new UsageException("name a recording: lab replay FILE [VIEW]");
    }
    String view = arguments.view == null ? "" : arguments.view;
    ReplayCommand replay =
        new ReplayCommand(call.local(arguments.attachedFile), view, arguments.at);
    if (arguments.export != null) {
      replay.export(
          call.out(),
          new ReplayCommand.Target(
              call.local(arguments.export),
              arguments.force,
              new PathRedactor(List.of(home), List.of(call.workingFolder())),
              home),
          arguments.size,
          arguments.theme);
    } else if (arguments.why != null) {
      replay.why(call.out(), arguments.why);
    } else if (arguments.plain) {
      replay.describe(call.out());
    } else if (arguments.once || !Streams.terminal()) {
      replay.once(call.out(), arguments.size, arguments.ascii);
    } else {
      ProgramCall.prepareLibraries(home);
      try (Terminal terminal = PromptLaunch.terminal()) {
        replay.play(terminal, arguments.theme);
      }
    }
    return 0;
  }
}
