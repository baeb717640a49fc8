// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.List;
import java.util.Optional;
import sandstore.lab.card.Card;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.screen.CardControl;
import sandstore.shell.view.screen.CardScreen;

/** Gives keys and clicks their meaning on the screen of a card. */
record CardInput(ViewState state, CommandBar bar, CardScreen screen) {
  /**
   * The control that a key means now. On the command line, the editor reports Enter and the arrows,
   * because only it knows whether the line is empty.
   */
  Optional<CardControl> controlOf(KeyPress key) {
    ViewOptions options = state.options();
    if (!state.showsCard() || state.past().isGuiding()) {
      return Optional.empty();
    }
    if (state.isTyping() && bar.editor().begun().isEmpty() && (key.is('[') || key.is(']'))) {
      return Optional.of(key.is('[') ? CardControl.BACK : CardControl.ONWARD);
    }
    if (state.isTyping()) {
      return Optional.ofNullable(
          key.is(KeyPress.Key.PAGE_UP)
              ? CardControl.SCROLL_UP
              : key.is(KeyPress.Key.PAGE_DOWN) ? CardControl.SCROLL_DOWN : null);
    }
    // A view that the learner has chosen may need Enter for its details.
    boolean ownView =
        List.of(ViewCatalog.FIRST, options.card().picture().view()).contains(options.view());
    boolean goesOn =
        key.is(']')
            || (key.is(KeyPress.Key.ENTER) && ownView && !options.card().onward().isEmpty());
    return Optional.ofNullable(goesOn ? CardControl.ONWARD : key.is('[') ? CardControl.BACK : null)
        .filter(control -> options.mode() == Mode.LOOKING);
  }

  /** Whether a key in the picture can be the first one of an answer, and so begins a line. */
  boolean isAnswer(KeyPress key) {
    ViewOptions options = state.options();
    return options.mode() == Mode.LOOKING
        && options.selection() == null
        && options.card().asks()
        && beginsAnswer(options.card(), String.valueOf(key.character()));
  }

  private static boolean beginsAnswer(Card card, String typed) {
    return card.field()
        .map(field -> typed.matches(field.takesNumber() ? "[-0-9]" : "a"))
        .orElseGet(() -> card.choices().stream().anyMatch(choice -> choice.letter().equals(typed)));
  }

  /**
   * Whether a key on the empty line is meant for the picture, because the card or the picture
   * offers it.
   */
  boolean isForPicture(KeyPress key) {
    if (!state.showsCard() || !state.isTyping() || !bar.editor().begun().isEmpty()) {
      return false;
    }
    Card.Practice practice = state.options().card().practice();
    return (key.is('n') && practice == Card.Practice.SELECT)
        || (key.is('H') && practice != Card.Practice.NONE)
        || ((key.is('H') || key.is('N')) && !state.moment().view().clock().isNormal());
  }

  void apply(CardControl control) {
    switch (control) {
      case ONWARD -> bar.turn(true);
      case BACK -> bar.turn(false);
      case HINT -> {
        state.change(Mode.COMMANDING);
        bar.enter("hint");
      }
      case SUGGESTION -> {
        bar.editor().discard();
        bar.editor().type("\t");
      }
      case PICTURE -> {
        bar.editor().discard();
        bar.output().replies().dismiss();
        state.change(Mode.LOOKING);
      }
      case LINE -> state.change(Mode.COMMANDING);
      case SCROLL_UP -> screen.scroll(-1);
      case SCROLL_DOWN -> screen.scroll(1);
    }
  }
}
