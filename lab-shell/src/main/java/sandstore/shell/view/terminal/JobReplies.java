// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import sandstore.lab.reply.Reply;

/** Holds the replies of jobs while a command runs, because that command may be their cause. */
final class JobReplies implements Consumer<Reply> {
  private final Consumer<Reply> to;
  private final List<Reply> waiting = new ArrayList<>();
  private boolean holding;

  JobReplies(Consumer<Reply> to) {
    this.to = to;
  }

  void hold() {
    holding = true;
  }

  void release() {
    holding = false;
    waiting.forEach(to);
    waiting.clear();
  }

  @Override
  public void accept(Reply reply) {
    if (!holding) {
      to.accept(reply);
    } else if (!(reply instanceof Reply.Progress)) {
      waiting.add(reply);
    }
  }
}
