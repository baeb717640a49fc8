// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.error.ErrorText;

/** A verb for clusters on several machines. It locks no home, so it works beside a running lab. */
interface MachineMode {
  /** Returns the exit status. */
  int run(ProgramCall call) throws IOException, InterruptedException;

  /** The mode that the first word names. A script of that name wins if no other word follows. */
  static Optional<MachineMode> parse(String[] args) {
    if (args.length == 0) {
      return Optional.empty();
    }
    MachineMode mode =
        switch (args[0]) {
          case "node-task" -> new NodeTaskMode();
          case "deploy" -> new DeployMode();
          case "gateway" -> new GatewayMode();
          default -> null;
        };
    if (mode == null
        || (Files.isRegularFile(Path.of(args[0]))
            && (args.length == 1 || args[1].startsWith("-")))) {
      return Optional.empty();
    }
    CommandLine parser = new CommandLine(mode).setExpandAtFiles(false);
    var help = OptionSpec.builder("-h", "--help").usageHelp(true).description("Print this help.");
    parser.getCommandSpec().addOption(help.build());
    try {
      parser.parseArgs(Arrays.copyOfRange(args, 1, args.length));
    } catch (CommandLine.ParameterException e) {
      throw new UsageException(
          ErrorText.withoutClassNames(e.getMessage()),
          parser.getCommandName() + " --help lists the options");
    }
    if (!parser.isUsageHelpRequested()) {
      return Optional.of(mode);
    }
    return Optional.of(call -> {
      call.out().println(parser.getUsageMessage());
      return 0;
    });
  }
}
