// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.contract;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import sandstore.wire.part.LineProgram;
import sandstore.wire.program.ProgramLauncher;

/**
 * A learner's program as a child process, with limits on its time and output. One thread at a time
 * may call {@link #step}.
 */
public final class ProgramProcess implements RaftProgram, AutoCloseable {
  private static final Duration STEP_TIMEOUT = Duration.ofSeconds(5);

  /**
   * The first answer may take so many times as long, because the program may have to be compiled.
   */
  private static final int START_FACTOR = 5;

  /** The first {@code go run} on a machine also compiles the standard library. */
  private static final int GO_START_FACTOR = 36;

  private final LineProgram program;

  /** Starts a command line of {@code sh} in a folder. */
  public ProgramProcess(ProgramLauncher launcher, String command, Path folder) throws IOException {
    this(launcher, command, folder, command.contains("go run"));
  }

  /** The same, for a caller that knows whether the command compiles Go. */
  public ProgramProcess(ProgramLauncher launcher, String command, Path folder, boolean compilesGo)
      throws IOException {
    this(launcher, command, folder, STEP_TIMEOUT, compilesGo ? GO_START_FACTOR : START_FACTOR);
  }

  ProgramProcess(
      ProgramLauncher launcher, String command, Path folder, Duration timeout, int startFactor)
      throws IOException {
    Duration start = timeout.multipliedBy(startFactor);
    program = new LineProgram(launcher, List.of("sh", "-c", command), folder, timeout, start);
  }

  @Override
  public Answer step(Request request) throws InterruptedException {
    return program.exchange(
        ContractWriter.request(request), line -> ContractReader.answerTo(request, line));
  }

  @Override
  public List<String> standardError() {
    return program.standardError();
  }

  @Override
  public void close() {
    program.close();
  }
}
