// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.Style;
import sandstore.shell.input.PastedLines;
import sandstore.shell.keyboard.InputToken;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.screen.CardControl;

/** Passes each key to its receiver: the filter, the card, the picture or the command line. */
record ViewKeyboard(ViewState state, @Nullable CardInput cards, LongSupplier millis) {
  /** The word continues on a command line. Its letters never act as keys of the picture. */
  void typeAfterEscape(String start) {
    type(KeyPress.of(KeyPress.Key.ESCAPE), "");
    if (state.options().mode() == Mode.LEAVING) {
      state.leaveWith(start);
    } else if (cards != null) {
      state.change(Mode.COMMANDING);
      cards.bar().editor().type(start);
    }
  }

  void type(KeyPress key, String text) {
    if (key.is(KeyPress.Key.NOTHING) && !state.isTyping()) {
      return; // it may be a reply of the terminal in the middle of a word
    }
    ViewOptions options = state.options();
    PictureKeys keys = state.keys();
    if (options.mode() == Mode.FILTERING
        && (key.is(KeyPress.Key.PASTE) || key.is(KeyPress.Key.CHARACTER))) {
      state.change(
          options.filtering(
              options.filter() + Style.sanitize(key.is(KeyPress.Key.PASTE) ? text.strip() : text)));
    } else if (cards == null || keys == null || key.is(KeyPress.Key.PLAIN_PROMPT)) {
      state.press(key);
    } else if (options.mode() == Mode.FILTERING || options.mode() == Mode.CONFIRMING) {
      keys.flush();
      state.press(key);
    } else {
      route(cards, keys, key, text);
    }
  }

  private void route(CardInput cards, PictureKeys keys, KeyPress key, String text) {
    if (cards.isForPicture(key)) {
      state.change(Mode.LOOKING);
    } else if (cards.isAnswer(key) && !keys.continuesLetters(key)) {
      keys.flush();
      state.change(Mode.COMMANDING);
    }
    Optional<CardControl> control = cards.controlOf(key);
    if (control.isPresent() && !keys.endsWord(key)) {
      keys.flush();
      cards.apply(control.get());
    } else if (state.isTyping() || !keys.accept(key, millis.getAsLong())) {
      keys.flush();
      edit(cards, key, text);
    }
  }

  private static void edit(CardInput cards, KeyPress key, String text) {
    if (key.is(KeyPress.Key.INTERRUPT) && text.equals("\003")) {
      cards.bar().interrupt();
    } else if (key.is(KeyPress.Key.ESCAPE)) {
      cards.apply(CardControl.PICTURE);
    } else {
      cards
          .bar()
          .editor()
          .type(
              key.is(KeyPress.Key.PASTE)
                  ? new InputToken(InputToken.Kind.PASTE, PastedLines.clean(text)).forEditor()
                  : text);
    }
  }
}
