// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.screen;

import java.util.ArrayList;
import java.util.List;
import sandstore.lab.card.Card;
import sandstore.shell.view.KeyPress;

/**
 * Lists the keys of a card that work now, the most useful one first. Pure.
 *
 * @param typing whether the command line has the keys
 * @param pictured whether the picture shows a cluster to act on
 * @param cut whether the card is higher than the terminal
 * @param longReply whether a reply takes room from the picture
 */
record CardKeys(Card card, boolean typing, boolean pictured, boolean cut, boolean longReply) {
  List<KeyButton> buttons() {
    List<KeyButton> all = new ArrayList<>();
    if (cut) {
      all.add(new KeyButton("PgDn", "more text", CardControl.SCROLL_DOWN));
    }
    if (card.asks()) {
      all.add(
          card.field().isPresent()
              ? new KeyButton("type the answer", "and Enter", CardControl.LINE)
              : new KeyButton("type the letter", "and Enter, or click", CardControl.LINE));
    } else if (CardBox.isDone(card)) {
      all.add(new KeyButton("done: Enter", "or type next", CardControl.ONWARD));
    } else if (!card.onward().isEmpty()) {
      all.add(
          new KeyButton(
              "Enter", card.onward().equals("course") ? "course map" : "next", CardControl.ONWARD));
    } else if (longReply) {
      all.add(new KeyButton("Enter", "hide the reply", CardControl.ONWARD));
    }
    if (card.kind() == Card.Kind.TASK && card.onward().isEmpty()) {
      if (typing && !card.suggestion().isEmpty()) {
        all.add(new KeyButton("Tab", "take the grey line", CardControl.SUGGESTION));
      }
      all.add(new KeyButton("hint", "helps", CardControl.HINT));
    }
    if (!card.back().isEmpty()) {
      all.add(new KeyButton("[", "back", CardControl.BACK));
    }
    if (typing) {
      if (pictured) {
        all.add(new KeyButton("Esc", "picture", CardControl.PICTURE));
      }
      all.add(new KeyButton("F2", "plain prompt", KeyPress.of(KeyPress.Key.PLAIN_PROMPT)));
    } else {
      all.add(new KeyButton(":", "command", CardControl.LINE));
    }
    return all;
  }
}
