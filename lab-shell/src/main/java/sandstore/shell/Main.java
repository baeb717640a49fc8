package sandstore.shell;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.LoggerFactory;
import picocli.CommandLine;
import sandstore.lab.command.cluster.Doctor;
import sandstore.lab.command.history.Check;
import sandstore.lab.process.HomeLinks;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.BadTextException;
import sandstore.lab.text.ResourceText;
import sandstore.log.LogConfigurator;
import sandstore.shell.reply.ReplyPrinter;
import sandstore.wire.error.ErrorText;

/**
 * The program {@code lab}. It reads the options, chooses a mode, and turns errors into a line and a
 * status. Its exit status is 0 for success, 1 for a failure or an unmet expectation, 2 for a
 * mistake of the user, 3 for an unknown outcome, 70 for a bug of the lab.
 */
public final class Main {
  static final int FAILURE = 1;
  private static final int MISTAKE = 2;

  /** EX_SOFTWARE of BSD's sysexits. */
  private static final int BUG = 70;

  private Main() {}

  public static void main(String[] args) {
    LogConfigurator.startSilent();
    StandardOutput out = StandardOutput.ofProcess();
    PrintStream err = Streams.err();
    int status = out.status(run(args, out, err, Path.of("").toAbsolutePath()), err);
    err.flush();
    // Threads of libraries may still run, so main must not just return.
    System.exit(status);
  }

  static int run(String[] args, StandardOutput out, PrintStream err, Path workingFolder) {
    Arguments arguments = new Arguments();
    ProgramCall call = new ProgramCall(arguments, out, err, workingFolder);
    try {
      DecodedText.require(args);
      Optional<MachineMode> machine = MachineMode.parse(args);
      if (machine.isPresent()) {
        return machine.get().run(call);
      }
      if (RunMode.isNamedBy(args)) {
        return RunMode.parse(args).run(call);
      }
      Optional<Check> check = LaunchVerbs.check(args, arguments);
      if (check.isPresent()) {
        return check
            .get()
            .examine(home(arguments), call::local, arguments.json, call.printer(false))
            .status();
      }
      if (args.length > 0) { // without arguments, the prompt starts faster without a parser
        new CommandLine(arguments).setExpandAtFiles(false).parseArgs(LaunchVerbs.forProgram(args));
      }
      return runMode(call);
    } catch (CommandLine.ParameterException e) {
      String message = ErrorText.withoutClassNames(e.getMessage());
      err.println("lab: " + message + " (lab --help lists the options)");
      return MISTAKE;
    } catch (UsageException e) {
      err.println("lab: " + e.getMessage() + (e.hint().isEmpty() ? "" : "; " + e.hint()));
      return MISTAKE;
    } catch (BadTextException e) {
      err.println("lab: " + e.getMessage() + "; " + e.hint());
      return MISTAKE;
    } catch (IOException | UncheckedIOException | InvalidPathException e) {
      err.println("lab: " + ErrorText.of(e));
      return MISTAKE;
    } catch (InterruptedException e) {
      return MISTAKE;
    } catch (StandardOutput.OutputLostException e) {
      return 0; // StandardOutput.status returns the exit status
    } catch (OutOfMemoryError | StackOverflowError e) {
      err.println("lab: not finished: " + ErrorText.of(e));
      return FAILURE;
    } catch (RuntimeException e) {
      LoggerFactory.getLogger(Main.class).error("internal error", e);
      err.println(
          "lab: internal error: " + ErrorText.of(e) + " (details: lab.log in the home folder)");
      return BUG;
    }
  }

  private static int runMode(ProgramCall call) throws IOException, InterruptedException {
    Arguments arguments = call.arguments();
    if (arguments.help) {
      call.out().println(new CommandLine(new Arguments()).getUsageMessage());
      return 0;
    }
    if (arguments.version) {
      String versions = "Sandstore Lab " + version() + ", Java " + Runtime.version();
      String commit = SourceCommit.ofThisLab();
      call.out().println(commit.isEmpty() ? versions : versions + ", commit " + commit);
      return 0;
    }
    if (arguments.train) {
      return new TrainingMode(call).run();
    }
    Path home = home(arguments);
    if ((arguments.act || arguments.config) && !"mcp".equals(arguments.file)) {
      throw new UsageException("--act and --config are options of lab mcp");
    }
    if (arguments.join != null
        && arguments.file != null
        && LaunchVerbs.MAIN_VERBS.contains(arguments.file)) {
      throw new UsageException("--join starts a lab; lab " + arguments.file + " does not");
    }
    return switch (arguments.file == null ? "" : arguments.file) {
      case "doctor" -> doctor(call, home);
      case "attach" -> new AttachMode(call, home).attach();
      case "watch" -> new AttachMode(call, home).watch();
      case "replay" -> new ReplayMode(call, home).run();
      case "mcp" -> new McpMode(call, home).run();
      default -> new OwnLabMode(call, home).run();
    };
  }

  /** Some modes write to the home without a lab, or before it starts. */
  static Path home(Arguments arguments) throws IOException {
    Path home = HomeFolder.choose(arguments.home, System.getenv(), System.getProperty("user.home"));
    if (arguments.followLinks) {
      HomeLinks.acceptAll(home);
    }
    HomeLinks.requireAccepted(home);
    return home;
  }

  /** Checks the machine without a lab, because a problem may prevent a lab from starting. */
  private static int doctor(ProgramCall call, Path home) throws InterruptedException {
    ReplyPrinter printer = call.printer(false);
    try {
      Doctor.examine(home, call.arguments().json, printer);
      return 0;
    } catch (UsageException problem) {
      printer.ended(
          new CommandResult(MISTAKE, String.valueOf(problem.getMessage()), problem.hint()));
      return MISTAKE;
    }
  }

  static String version() {
    return ResourceText.of(Main.class, "version").strip();
  }
}
