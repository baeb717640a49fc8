// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.attach;

import java.util.function.Consumer;
import sandstore.lab.CommandSource;
import sandstore.lab.CommandSource.Access;
import sandstore.lab.Lab;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;

/** A confined session with the lab of this process. */
public record LocalConfinedSession(Lab lab) implements ConfinedSession {
  @Override
  public CommandResult run(String line, boolean readOnly, Consumer<Reply> replies) {
    Access access = readOnly ? Access.REMOTE_READ_ONLY : Access.REMOTE;
    return lab.runFrom(new CommandSource(lab.home().resolve("remote"), access, replies), line);
  }

  @Override
  public long lastEvent() {
    return lab.view().order();
  }

  @Override
  public Card card() {
    return lab.card();
  }

  @Override
  public void close() {}
}
