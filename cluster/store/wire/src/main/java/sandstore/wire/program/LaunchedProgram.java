// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.program;

import java.util.List;
import java.util.function.IntConsumer;
import sandstore.wire.ProcessTree;

/** A learner's program, with all processes that it has started. Thread-safe. */
public final class LaunchedProgram implements AutoCloseable {
  private final Process process;
  private final Watchdog watchdog;
  private final IntConsumer onOwnExit;
  private boolean closed;

  /**
   * @param onOwnExit gets the exit status, if the program has ended before it is closed
   */
  LaunchedProgram(Process process, Watchdog watchdog, IntConsumer onOwnExit) {
    this.process = process;
    this.watchdog = watchdog;
    this.onOwnExit = onOwnExit;
  }

  public Process process() {
    return process;
  }

  /** Kills the program's descendants, its process group, and each process with its mark. */
  @Override
  public synchronized void close() {
    if (closed) {
      return;
    }
    closed = true;
    if (!process.isAlive()) {
      onOwnExit.accept(process.exitValue());
    }
    List<ProcessHandle> children = ProcessTree.descendants(process);
    process.toHandle().destroyForcibly();
    children.forEach(ProcessHandle::destroyForcibly);
    watchdog.close();
  }
}
