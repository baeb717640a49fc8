// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.attach;

import java.util.function.Consumer;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;

/**
 * A program's session with a lab. Its lines have the limits of {@link sandstore.lab.RemoteLimits}.
 */
public interface ConfinedSession extends AutoCloseable {
  /** Opens sessions. */
  interface Connector {
    /** Throws {@link sandstore.lab.syntax.UsageException} if no lab answers. */
    ConfinedSession connect() throws InterruptedException;
  }

  /** Runs a line on this thread. Errors are in the result. An interrupt means Ctrl-C. */
  CommandResult run(String line, boolean readOnly, Consumer<Reply> replies);

  /** The number of the newest event; 0 if there is none, or if the lab is gone. */
  long lastEvent();

  /** What the lesson shows to the learner. */
  Card card();

  /** Leaves the lab running. */
  @Override
  void close();
}
