// SPDX-License-Identifier: Apache-2.0
package sandstore.node.chunk;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import sandstore.node.disk.IoAction;

/**
 * Lets concurrent writers share the force of one folder (group commit). Thread-safe.
 *
 * <ul>
 *   <li>A caller returns only after a force that began after its call.
 *   <li>One force runs at a time. The callers that arrive meanwhile share the next one.
 *   <li>After a failed force, each call fails. A later force could succeed although the system has
 *       dropped the earlier changes.
 * </ul>
 */
final class SharedForce {
  private final IoAction force;

  // Guarded by this.
  private CompletableFuture<Boolean> newest = CompletableFuture.completedFuture(true);
  private boolean acceptsCallers; // the newest force has not begun

  SharedForce(IoAction force) {
    this.force = force;
  }

  /** Makes the earlier changes of this thread durable. An interrupt does not end the wait. */
  void run() throws IOException {
    CompletableFuture<Boolean> before;
    CompletableFuture<Boolean> round;
    boolean performs;
    synchronized (this) {
      before = newest;
      performs = !acceptsCallers;
      round = performs ? new CompletableFuture<>() : before;
      acceptsCallers = true;
      newest = round;
    }
    if (performs) {
      perform(before, round);
    }
    await(round);
  }

  private void perform(CompletableFuture<Boolean> before, CompletableFuture<Boolean> round) {
    try {
      await(before);
      synchronized (this) {
        acceptsCallers = false;
      }
      force.run();
      round.complete(true);
    } catch (IOException | RuntimeException | Error e) {
      round.completeExceptionally(e);
    }
  }

  private static void await(CompletableFuture<Boolean> round) throws IOException {
    try {
      round.join();
    } catch (CompletionException e) {
      Throwable cause = Objects.requireNonNull(e.getCause());
      Throwables.throwIfInstanceOf(cause, IOException.class);
      Throwables.throwIfUnchecked(cause);
      throw e;
    }
  }
}
