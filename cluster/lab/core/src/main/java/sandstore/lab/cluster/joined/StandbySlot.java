// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.cluster.joined;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Keeps one {@link StandbyCommand} for a node. If one ends within a minute, the next starts only
 * for another process of the node: a host may block a user after some failed logins. Thread-safe.
 */
final class StandbySlot implements AutoCloseable {
  private static final long STEADY_NANOS = TimeUnit.MINUTES.toNanos(1);

  /** The command of a node, and the random id of its process. */
  private record Target(NodeCommand command, long process) {}

  private @Nullable StandbyCommand standby;
  private @Nullable Target target;
  private long startedAt;
  private boolean closed;

  /** Starts a standby if one is due. Call it when the node has answered. */
  synchronized void fill(NodeCommand command, long process) {
    Target now = new Target(command, process);
    if (closed || (now.equals(target) && (standby == null || standby.isAlive()))) {
      return;
    }
    boolean failed = now.equals(target) && System.nanoTime() - startedAt < STEADY_NANOS;
    take().ifPresent(StandbyCommand::close);
    target = now;
    startedAt = System.nanoTime();
    try {
      standby = failed || !command.exists() ? null : new StandbyCommand(command.start("next"));
    } catch (IOException e) {
      LoggerFactory.getLogger(StandbySlot.class).debug("the next verb reports this failure", e);
    }
  }

  /** Runs a verb that answers with the state of the process; by the standby, if there is one. */
  NodeCommand.ProcessState state(NodeCommand command, String... words) throws InterruptedException {
    Optional<StandbyCommand> ready = take();
    return ready.isPresent()
        ? command.state(ready.get(), words)
        : command.state(new byte[0], words);
  }

  private synchronized Optional<StandbyCommand> take() {
    Optional<StandbyCommand> taken = Optional.ofNullable(standby);
    if (taken.isPresent()) {
      standby = null;
      target = null;
    }
    return taken;
  }

  @Override
  public synchronized void close() {
    closed = true;
    take().ifPresent(StandbyCommand::close);
  }
}
