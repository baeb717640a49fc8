// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import sandstore.lab.card.Card;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;

/** What another thread sends to the thread of a view. */
sealed interface ScreenMessage {
  /** A message that only adds text. */
  sealed interface Output extends ScreenMessage {}

  /**
   * The user has entered a line, or several pasted lines.
   *
   * @param done is completed when they have run, or will not run
   */
  record LineEntered(String text, CompletableFuture<Boolean> done) implements ScreenMessage {}

  /** Ctrl-D was pressed on the empty line. */
  record EditorLeft() implements ScreenMessage {}

  /** The right or the left arrow was pressed on the empty line. */
  record ArrowPressed(boolean right) implements ScreenMessage {}

  /** One typed command begins. */
  record CommandBegun(String line) implements ScreenMessage {}

  /**
   * A reply of a typed command.
   *
   * @param ofJob whether the command had returned already
   * @param inLesson whether a lesson was active at the reply
   */
  record CommandReplied(Reply reply, boolean ofJob, boolean inLesson) implements Output {}

  /** One typed command has ended. */
  record CommandEnded(CommandResult outcome) implements ScreenMessage {}

  /** All that was entered has run; {@code leaves} if it closes the command line. */
  record LineFinished(boolean leaves) implements ScreenMessage {}

  /** A reply that belongs to no command, such as a met check. */
  record Announced(Reply reply) implements Output {}

  /** The lesson has another card now. */
  record CardChanged(Card card) implements ScreenMessage {}

  /** The lines of a reply to the command of a key or a click. */
  record ActionReplied(String line, List<String> text) implements Output {}

  /** The command of a key or a click has returned. */
  record ActionEnded(String line) implements ScreenMessage {}
}
