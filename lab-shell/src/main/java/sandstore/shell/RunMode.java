// SPDX-License-Identifier: Apache-2.0
package sandstore.shell;

import com.google.common.io.MoreFiles;
import com.google.common.io.RecursiveDeleteOption;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import sandstore.lab.Lab;
import sandstore.lab.LocalLab;
import sandstore.lab.attach.AttachServer;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Style;
import sandstore.lab.serve.S3Endpoint;
import sandstore.lab.serve.edge.RuleCounters;
import sandstore.wire.error.ErrorText;

/**
 * {@code lab run}. It is no command of the prompt, so neither a lesson nor a network interface can
 * start a program.
 */
@Command(
    name = "lab run",
    customSynopsis = "lab run [--script FAULTS.lab] [--seed N] -- COMMAND [ARGUMENT..]",
    description = "Runs your program against the S3 server of a temporary cluster.",
    footer = {
      "",
      "The program gets the server's address and keys in environment variables, such as",
      "AWS_ENDPOINT_URL. The exit status is that of the program, 127 if the program",
      "cannot be started, or 2 if the options or the script are invalid."
    })
final class RunMode {
  private static final int CANNOT_START = 127;
  private static final int INTERRUPTED = 130;
  private static final Duration GRACE = Duration.ofSeconds(5);
  private static final Duration CLEAN_UP = Duration.ofSeconds(60);

  /** They would send the program to another store, or add other keys. */
  private static final Set<String> REMOVED =
      Set.of(
          "AWS_PROFILE",
          "AWS_DEFAULT_PROFILE",
          "AWS_SESSION_TOKEN",
          "AWS_SECURITY_TOKEN",
          "AWS_IGNORE_CONFIGURED_ENDPOINT_URLS",
          "RESTIC_REPOSITORY_FILE");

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
      description = "The seed with which inject --rate chooses requests (default: 1).")
  private long seed = 1;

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

  int run(ProgramCall call) throws StartException, IOException {
    if (help) {
      call.out().println(new CommandLine(this).getUsageMessage());
      return 0;
    }
    if (command.isEmpty()) {
      throw new StartException(
          "the command is missing: lab run --script faults.lab -- python3 upload.py");
    }
    Path home = Files.createTempDirectory("sandstore-run");
    CountDownLatch cleaned = new CountDownLatch(1);
    Thread main = Thread.currentThread();
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  main.interrupt();
                  if (!Uninterruptibles.awaitUninterruptibly(cleaned, CLEAN_UP)) {
                    call.err().println("lab: the clean-up timed out; " + home + " may remain");
                  }
                }));
    try (Lab lab = new LocalLab(call.settings(home))) {
      ProgramCall.log(home);
      return test(lab, line -> call.err().println("lab: " + Style.strip(line)));
    } finally {
      try {
        MoreFiles.deleteRecursively(home, RecursiveDeleteOption.ALLOW_INSECURE);
      } finally {
        cleaned.countDown();
      }
    }
  }

  private int test(Lab lab, Consumer<String> report) throws StartException, IOException {
    FaultScript faults = new FaultScript(lab, script, report);
    faults.startCluster();
    RuleCounters.of(lab.lifecycle().requireCluster()).setDefaultSeed(seed);
    S3Endpoint endpoint = S3Endpoint.start(lab);
    faults.prepare();
    new AttachServer(lab).open();
    Path logFile = lab.home().resolve("requests.log");
    int status;
    try (RequestLog log = new RequestLog(logFile)) {
      endpoint.listen(log);
      Process program;
      try {
        program = start(endpoint, lab.home());
      } catch (IOException e) {
        report.accept(
            "cannot start "
                + Style.sanitize(command.get(0))
                + ": it is missing, or not executable");
        return CANNOT_START;
      }
      faults.startRest();
      status = await(program);
      faults.stop();
      log.summary().forEach(report);
    }
    if (endpoint.unanswered() > 0) {
      report.accept("requests that still had no answer: " + endpoint.unanswered());
    }
    if (status != 0 && status != INTERRUPTED) {
      keepEvidence(lab, logFile, report);
    }
    return status;
  }

  private Process start(S3Endpoint endpoint, Path home) throws IOException {
    ProcessBuilder builder = new ProcessBuilder(command).inheritIO();
    builder.environment().keySet().removeAll(REMOVED);
    builder.environment().putAll(endpoint.environment());
    builder.environment().put("SANDSTORE_LAB_HOME", home.toString());
    return builder.start();
  }

  /** After a signal, the program and its children get SIGTERM, and later SIGKILL. */
  private static int await(Process program) {
    try {
      return program.waitFor();
    } catch (InterruptedException signal) {
      List<ProcessHandle> all =
          Stream.concat(Stream.of(program.toHandle()), program.descendants()).toList();
      all.forEach(ProcessHandle::destroy);
      program.onExit().completeOnTimeout(program, GRACE.toMillis(), TimeUnit.MILLISECONDS).join();
      all.forEach(ProcessHandle::destroyForcibly);
      return INTERRUPTED;
    }
  }

  /** A failure here must not replace the command's exit status. */
  private void keepEvidence(Lab lab, Path log, Consumer<String> report) {
    try {
      Path kept = Files.createTempDirectory(Path.of(""), "sandstore-run-");
      Files.copy(log, kept.resolve(log.getFileName()));
      CommandResult replay =
          lab.run("record " + kept + "/run.rec; export " + kept + "/replay.html", reply -> {});
      report.accept(
          "the command failed with seed "
              + seed
              + "; "
              + kept
              + " has requests.log"
              + (replay.status() == 0
                  ? ", replay.html and run.rec"
                  : ", but no replay: " + replay.message()));
    } catch (IOException e) {
      report.accept("the request log cannot be kept: " + ErrorText.of(e));
    }
  }
}
