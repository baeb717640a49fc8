// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.channels.Channels;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.lab.IdleShutdown;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;

/** {@code lab}: a prompt or a script with a lab of this process. */
record OwnLabMode(ProgramCall call, Path home) {
  private static final Duration USUAL_IDLE = Duration.ofMinutes(30);

  int run() throws IOException, InterruptedException {
    Arguments arguments = call.arguments();
    if (arguments.attachedFile != null) {
      throw new UsageException("one script at a time, not " + arguments.attachedFile + " as well");
    }
    Optional<Path> file = CommandInput.scriptFile(call, arguments.file);
    HomeFolder.open(home);
    ProgramCall.prepareLibraries(home);
    try (Lab lab = new LocalLab(call.settings(home))) {
      if (arguments.commands != null || file.isPresent()) {
        lab.setInput(Channels.newInputStream(new FileInputStream(FileDescriptor.in).getChannel()));
      }
      ProgramCall.log(home); // not earlier: another lab may use this home and its log
      AttachService attach = new AttachService(lab);
      IdleShutdown idle = new IdleShutdown(lab, idleLimit(System.getenv("SANDSTORE_LAB_IDLE")));
      try (ScriptShutdown shutdown = ScriptShutdown.of(lab::close)) {
        CommandInput input = new CommandInput(call, lab, shutdown);
        String join = arguments.join;
        int status =
            join == null
                ? 0
                : shutdown
                    .watch(
                        new Script(
                            (line, replies) -> lab.run(line, replies, ScriptDialog.of(call)),
                            call.printer(false),
                            false))
                    .run("join " + CommandLineParser.quoted(call.local(join).toString()))
                    .status();
        return status != 0 ? status : input.run(home, file, attach::prompt, attach::commandEnded);
      } finally {
        idle.close();
      }
    }
  }

  /**
   * @param minutes from the environment; null = default
   */
  private static Duration idleLimit(@Nullable String minutes) {
    if (minutes == null || minutes.isBlank()) {
      return USUAL_IDLE;
    }
    if (!minutes.strip().matches("[0-9]{1,5}")) {
      throw new UsageException(
          "SANDSTORE_LAB_IDLE is minutes without use after which the nodes end (30; 0:"
              + " never), not "
              + minutes.strip());
    }
    return Duration.ofMinutes(Long.parseLong(minutes.strip()));
  }
}
