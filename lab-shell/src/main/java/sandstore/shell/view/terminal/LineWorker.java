// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.LabSession;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.shell.input.EnteredText;
import sandstore.shell.reply.ReplyPrinter;
import sandstore.wire.transport.DaemonThreads;

/**
 * Runs what was entered on a view's command line, on a thread of its own, and sends the view what
 * happens.
 */
final class LineWorker implements ReplyPrinter {
  private static final Logger LOG = LoggerFactory.getLogger(LineWorker.class);

  private final LabSession lab;
  private final ScreenInbox inbox;
  private final long frozenAt;
  private final AtomicBoolean stopped = new AtomicBoolean();
  private final Thread thread;

  /**
   * Prepares the thread.
   *
   * @param frozenAt order of the event that the view shows; 0 = live
   * @param history gets the pasted lines
   */
  LineWorker(
      LabSession lab,
      ScreenInbox inbox,
      CardPoller cards,
      String text,
      long frozenAt,
      Consumer<String> history) {
    this.lab = lab;
    this.inbox = inbox;
    this.frozenAt = frozenAt;
    this.thread = new DaemonThreads("view-command").newThread(() -> runAll(text, history, cards));
  }

  Thread thread() {
    return thread;
  }

  /** Ctrl-C: stops the command, and skips the pasted lines after it. */
  void stop() {
    stopped.set(true);
    thread.interrupt();
  }

  private void runAll(String text, Consumer<String> history, CardPoller cards) {
    boolean leaves = false;
    try {
      leaves =
          !new EnteredText(
                  this::run,
                  stopped::get,
                  line -> CommandBar.leaves(line, inLesson()),
                  this,
                  history)
              .run(text);
      cards.poll();
    } catch (InterruptedException | RuntimeException e) {
      LOG.error("running {}", text, e);
      ended(
          new CommandResult(
              70,
              "internal error; the command may have run",
              "details: lab.log in the home folder"));
    } finally {
      inbox.send(new ScreenMessage.LineFinished(leaves));
    }
  }

  private CommandResult run(String line) {
    inbox.send(new ScreenMessage.CommandBegun(line));
    AtomicBoolean returned = new AtomicBoolean();
    try {
      return lab.run(CommandBar.asOf(line, frozenAt), reply -> send(reply, returned.get()));
    } finally {
      returned.set(true);
      var unused = Thread.interrupted(); // Ctrl-C was for the command
    }
  }

  private boolean inLesson() {
    return !lab.position().isEmpty();
  }

  private void send(Reply reply, boolean ofJob) {
    inbox.send(
        new ScreenMessage.CommandReplied(
            reply, ofJob, !(reply instanceof Reply.Progress) && inLesson()));
  }

  @Override
  public void accept(Reply reply) {
    send(reply, false);
  }

  @Override
  public void ended(CommandResult outcome) {
    inbox.send(new ScreenMessage.CommandEnded(outcome));
  }
}
