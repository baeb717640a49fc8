// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view;

import org.jspecify.annotations.Nullable;
import sandstore.lab.card.Card;

/**
 * What the user does in the picture.
 *
 * @param selection null if nothing is selected
 * @param command the line of the last action
 * @param notice one line about the last action, or about the drag in progress
 * @param card the card beside the picture; it is empty outside of lessons
 * @param cardSinceNanos what ended before this time belongs to an earlier card
 */
public record Interaction(
    @Nullable Selection selection, String command, String notice, Card card, long cardSinceNanos) {
  static final Interaction NONE = new Interaction(null, "", "", Card.NONE, Long.MIN_VALUE);

  Interaction with(@Nullable Selection selected, String line) {
    return new Interaction(selected, line, notice, card, cardSinceNanos);
  }
}
