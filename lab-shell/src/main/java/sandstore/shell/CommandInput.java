// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.lab.LabSession;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.lab.text.TextLines;
import sandstore.shell.reply.ReplyPrinter;

/** Runs the commands of {@code -c}, a script, a prompt or standard input. */
record CommandInput(ProgramCall call, LabSession lab, ScriptShutdown shutdown) {
  private static final int LARGEST_SCRIPT = 16 << 20; // bytes

  /**
   * @param beforePrompt runs right before the first prompt
   * @param afterCommand runs after each command of a script
   */
  int run(Path home, Optional<Path> file, Runnable beforePrompt, Runnable afterCommand)
      throws IOException, InterruptedException {
    if (arguments().commands != null) {
      return finish(script(afterCommand).run(arguments().commands));
    }
    if (file.isPresent()) {
      Script script = script(afterCommand).run(TextFile.read(file.get(), LARGEST_SCRIPT));
      if (script.commands() == 0 && script.status() == 0) {
        call.err().println("lab: there is no command in " + file.get().getFileName());
      }
      return finish(script);
    }
    if (Streams.terminal()) {
      beforePrompt.run();
      new PromptLaunch(lab, home, call.workingFolder(), arguments()).run(call::printer);
      return 0;
    }
    Script script = script(afterCommand).run(new TextLines("standard input", System.in));
    if (script.commands() == 0 && script.status() == 0) {
      throw new UsageException(
          "there is no terminal, and no command on standard input; try: lab -c 'help'");
    }
    return finish(script);
  }

  private int finish(Script script) {
    return script
        .awaitJobs(() -> lab.view().clock().isStopped() || lab.endReason().isPresent())
        .status();
  }

  Script script(Runnable afterCommand) {
    ReplyPrinter printer = call.printer(false);
    var unused = lab.addReplyListener(printer); // until the lab ends
    Script script =
        new Script(
            (line, replies) -> {
              call.output().beginCommand(arguments().keepGoing);
              // A command such as serve --wait replies and does not end.
              CommandResult outcome =
                  lab.run(
                      line,
                      replies.andThen(reply -> {
                        if (reply instanceof Reply.Result result && result.kind().equals("serve")) {
                          afterCommand.run();
                        }
                      }),
                      ScriptDialog.of(call));
              call.output().endCommand();
              afterCommand.run();
              return outcome;
            },
            printer,
            arguments().keepGoing);
    return shutdown.watch(script);
  }

  /**
   * The script with this name; empty if none was named.
   *
   * @throws UsageException if it cannot be read
   */
  static Optional<Path> scriptFile(ProgramCall call, @Nullable String named) {
    if (named == null) {
      return Optional.empty();
    }
    if (call.arguments().commands != null) {
      throw new UsageException("give either -c or a script file, not both");
    }
    Path file = call.local(named);
    if (!Files.isReadable(file) || Files.isDirectory(file)) {
      throw new UsageException(
          "there is no script " + named + "; for a command: lab -c '" + named + "'");
    }
    return Optional.of(file);
  }

  private Arguments arguments() {
    return call.arguments();
  }
}
