// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.shell.run.RunSetup;
import sandstore.shell.run.SeedSearch;

/**
 * {@code lab run}. It is no command of the prompt, so neither a lesson nor a network interface can
 * start a program.
 */
@Command(
    name = "lab run",
    customSynopsis = "lab run [--script FAULTS.lab] [--seed N] [--seeds N] -- COMMAND [ARGUMENT..]",
    description = "Runs your program against the S3 server of a temporary cluster.",
    footer = {
      "",
      "The program gets the server's address and keys in environment variables, such as",
      "AWS_ENDPOINT_URL, and none of your own AWS keys or profiles. The exit status is",
      "that of the program if it fails, and otherwise that of a failed line of the",
      "script. It is 127 if the program cannot be started, and 2 if the options or the",
      "script are invalid."
    })
final class RunMode {
  private static final int MAX_SCRIPT_BYTES = 1 << 20;

  @Option(
      names = "--script",
      paramLabel = "FAULTS.lab",
      description =
          "A script of lab commands. The program starts at the script's first wait, and the"
              + " rest of the script runs concurrently.")
  private @Nullable Path script;

  @Option(
      names = "--seed",
      paramLabel = "N",
      description = "The seed of random faults, such as inject --rate and lose (default: 1).")
  private long seed = 1;

  @Option(
      names = "--seeds",
      paramLabel = "N",
      description =
          "Try N seeds, each on a new cluster. At the first failure, find the smallest script that still fails.")
  private @Nullable Integer seeds;

  @Option(
      names = {"-h", "--help"},
      description = "Print this help.")
  private boolean help;

  @Parameters(hidden = true)
  private List<String> command = List.of();

  /** A script may have the name {@code run}; it takes no {@code --}. */
  static boolean isNamedBy(String[] args) {
    return args.length > 0
        && args[0].equals("run")
        && (List.of(args).contains("--") || !Files.isRegularFile(Path.of("run")));
  }

  static RunMode parse(String[] args) {
    RunMode mode = new RunMode();
    new CommandLine(mode)
        .setExpandAtFiles(false)
        .setStopAtPositional(true)
        .parseArgs(Arrays.copyOfRange(args, 1, args.length));
    return mode;
  }

  int run(ProgramCall call) throws IOException, InterruptedException {
    if (help) {
      call.out().println(new CommandLine(this).getUsageMessage());
      return 0;
    }
    if (command.isEmpty()) {
      throw new UsageException(
          "the command is missing: lab run --script faults.lab -- python3 upload.py");
    }
    if (seeds != null && seeds < 1) {
      throw new UsageException("--seeds must be at least 1");
    }
    List<Statement> lines =
        script == null
            ? List.of()
            : CommandLineParser.parse(TextFile.read(script, MAX_SCRIPT_BYTES).text());
    RunSetup setup =
        new RunSetup(
            command,
            script == null ? "" : String.valueOf(script.getFileName()),
            home -> {
              ProgramCall.log(home);
              return call.settings(home);
            },
            line -> call.err().println("lab: " + Style.strip(line)));
    SeedSearch search = new SeedSearch(setup, lines);
    return seeds == null ? search.once(seed) : search.search(seed, seeds);
  }
}
