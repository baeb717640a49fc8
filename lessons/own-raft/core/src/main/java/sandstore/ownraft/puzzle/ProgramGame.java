// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.puzzle;

import static sandstore.wire.program.ProgramLauncher.UNCONFINED;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.ownraft.contract.ProgramProcess;
import sandstore.ownraft.search.RaftMove;
import sandstore.ownraft.search.RaftProperty;
import sandstore.ownraft.search.RunScript;
import sandstore.ownraft.search.Simulation;

/**
 * Plays a learner's moves with the learner's program. One thread at a time may play; any thread may
 * close it.
 */
public final class ProgramGame implements AutoCloseable {
  /**
   * A run after some moves.
   *
   * @param violation the property that the last step broke; empty if all hold
   */
  public record Result(
      GamePosition position,
      List<Simulation.Played> steps,
      Optional<RaftProperty.Violation> violation) {}

  private final String command;
  private final Path folder;
  private @Nullable ProgramProcess process;
  private boolean closed;

  /**
   * The command is a line of {@code sh}. It starts in the folder when the first moves are played.
   */
  public ProgramGame(String command, Path folder) {
    this.command = command;
    this.folder = folder;
  }

  public String command() {
    return command;
  }

  /**
   * Plays the possible moves of a script from the start. A crash ends the run like any other
   * violation.
   *
   * @throws IOException if the program cannot be started
   */
  public Result play(RunScript script) throws IOException, InterruptedException {
    Simulation run = new Simulation(started(), script.start(), RaftProperty.of(script.stage()));
    for (RaftMove move : script.moves()) {
      run.play(move);
    }
    if (run.steps().stream().anyMatch(Simulation.Played::crashed)) {
      stop();
    }
    return new Result(GamePosition.of(run), run.steps(), run.violation());
  }

  private synchronized ProgramProcess started() throws IOException {
    if (closed) {
      throw new IOException("the game has ended");
    }
    if (process == null) {
      process = new ProgramProcess(UNCONFINED, command, folder);
    }
    return process;
  }

  private synchronized void stop() {
    if (process != null) {
      process.close();
      process = null;
    }
  }

  /** Ends the program. */
  @Override
  public synchronized void close() {
    closed = true;
    stop();
  }
}
