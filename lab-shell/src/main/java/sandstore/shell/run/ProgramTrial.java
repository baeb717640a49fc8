// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.run;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import sandstore.lab.attach.AttachServer;
import sandstore.lab.command.network.FaultSeed;
import sandstore.lab.reply.Style;
import sandstore.lab.serve.RunningServer;
import sandstore.lab.serve.S3Endpoint;
import sandstore.lab.serve.testing.TemporaryLab;
import sandstore.lab.syntax.Statement;
import sandstore.wire.error.ErrorText;

/** One run of the program, on a new cluster. */
final class ProgramTrial {
  static final int CANNOT_START = 127;

  private final RunSetup setup;
  private final CallerEnvironment environment;
  private final StopSignals signals;
  private final boolean quiet;
  private final Consumer<String> report;
  private Optional<Path> evidence = Optional.empty();

  /** A quiet trial prints nothing, gives the program no input, and saves no evidence. */
  ProgramTrial(RunSetup setup, CallerEnvironment environment, StopSignals signals, boolean quiet) {
    this.setup = setup;
    this.environment = environment;
    this.signals = signals;
    this.quiet = quiet;
    this.report = quiet ? line -> {} : setup.report();
  }

  TrialOutcome run(List<Statement> lines, long seed) throws IOException, InterruptedException {
    try (TemporaryLab lab =
        new TemporaryLab(setup.settings().apply(Files.createTempDirectory("sandstore-run")))) {
      FaultScript script = new FaultScript(lab, setup.scriptName(), lines, report, signals.first);
      if (script.startCluster()) {
        FaultSeed.of(lab.lab().lifecycle().requireCluster()).set(seed);
        // The script may use S3 to prepare the store, and the report must not count those requests.
        var unused = RunningServer.startS3(lab.lab());
        if (script.prepare()) {
          S3Endpoint endpoint = lab.serve();
          new AttachServer(lab.lab()).open();
          try {
            return test(lab, script, command(endpoint, lab.lab().home()), seed);
          } finally {
            removeProgramHome(endpoint);
          }
        }
      }
      return new TrialOutcome(OptionalInt.empty(), script.finish(), Optional.empty());
    }
  }

  private ProcessBuilder command(S3Endpoint endpoint, Path home) {
    ProcessBuilder builder = new ProcessBuilder(setup.command());
    environment.restore(builder.environment());
    endpoint.applyTo(builder.environment());
    builder.environment().put("SANDSTORE_LAB_HOME", home.toString());
    return quiet
        ? builder.redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD)
        : builder.inheritIO();
  }

  /** A failure here must not replace the exit status. */
  private void removeProgramHome(S3Endpoint endpoint) {
    try {
      endpoint.removeProgramHome();
    } catch (IOException e) {
      setup.report().accept(Style.sanitize(String.valueOf(e.getMessage())));
    }
  }

  private TrialOutcome test(TemporaryLab lab, FaultScript script, ProcessBuilder command, long seed)
      throws IOException, InterruptedException {
    TestedProgram program;
    try {
      program = new TestedProgram(command);
    } catch (IOException e) {
      report.accept(
          "cannot start "
              + Style.sanitize(setup.command().get(0))
              + ": it is missing, or not executable");
      return new TrialOutcome(OptionalInt.of(CANNOT_START), Optional.empty(), Optional.empty());
    }
    int status;
    try (program) {
      script.startRest();
      status = await(program, lab);
    }
    Optional<FaultScript.FailedLine> failedLine = script.finish();
    lab.endRequests();
    lab.report().forEach(report);
    if (status != 0 || failedLine.isPresent() || signals.first.isDone()) {
      String cause =
          signals.first.isDone()
              ? "a signal ended the run"
              : status != 0 ? "the command failed" : "the script failed";
      report.accept(cause + " with seed " + seed + "; " + keepEvidence(lab));
    }
    return new TrialOutcome(OptionalInt.of(status), failedLine, evidence);
  }

  private int await(TestedProgram program, TemporaryLab lab)
      throws IOException, InterruptedException {
    program.awaitEndOr(signals.first::isDone);
    if (signals.first.isDone()) {
      // A CI service may send SIGKILL before the program has cleaned up.
      CompletableFuture<String> early = CompletableFuture.supplyAsync(() -> keepEvidence(lab));
      program.stop(signals, report);
      early.join();
    }
    int leftovers = program.endLeftovers();
    if (leftovers > 0) {
      report.accept("processes that outlived the command, and were ended: " + leftovers);
    }
    return program.exitStatus();
  }

  /** A failure here must not replace the exit status. */
  private String keepEvidence(TemporaryLab lab) {
    try {
      if (evidence.isEmpty() && !quiet) {
        evidence = Optional.of(Files.createTempDirectory(Path.of(""), "sandstore-run-"));
      }
      return evidence.map(lab::keepEvidence).orElse("");
    } catch (IOException e) {
      return "the request log cannot be kept: " + ErrorText.of(e);
    }
  }
}
