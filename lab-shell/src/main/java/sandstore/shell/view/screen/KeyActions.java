package sandstore.shell.view.screen;

import java.util.Optional;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.KeyPress.Key;
import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Mode;

/** What each key does. A pure function from the old options to the new ones. */
public final class KeyActions {
  private static final int PANE_STEP = 5;

  private KeyActions() {}

  public static ViewOptions press(ViewOptions viewOptions, KeyPress keyPress, Moment moment) {
    if (viewOptions.mode() == Mode.FILTERING) {
      return filter(viewOptions, keyPress);
    }
    if (viewOptions.help()) {
      return viewOptions.helpPage(keyPress.is('?') && viewOptions.helpPage() == 1 ? 2 : 0);
    }
    ViewOptions after =
        shared(viewOptions, keyPress, moment)
            .orElseGet(
                () -> ViewCatalog.named(viewOptions.view()).press(viewOptions, keyPress, moment));
    // If the view does not use Enter, Enter opens the command line, like the colon.
    return keyPress.is(Key.ENTER) && after.equals(viewOptions)
        ? viewOptions.with(Mode.COMMANDING)
        : after;
  }

  private static Optional<ViewOptions> shared(
      ViewOptions viewOptions, KeyPress keyPress, Moment moment) {
    return switch (keyPress.key()) {
      case TAB -> Optional.of(viewOptions.showing(ViewCatalog.after(viewOptions.view(), 1).name()));
      case BACK_TAB ->
          Optional.of(viewOptions.showing(ViewCatalog.after(viewOptions.view(), -1).name()));
      case ESCAPE -> Optional.of(back(viewOptions));
      case INTERRUPT -> Optional.of(viewOptions.with(Mode.LEAVING));
      case END -> Optional.of(viewOptions.frozenAt(0).at(0, 0));
      case LEFT ->
          viewOptions.frozen() ? Optional.of(step(viewOptions, moment, -1)) : Optional.empty();
      case RIGHT ->
          viewOptions.frozen() ? Optional.of(step(viewOptions, moment, 1)) : Optional.empty();
      case CHARACTER -> character(viewOptions, keyPress.character(), moment);
      default -> Optional.empty();
    };
  }

  private static Optional<ViewOptions> character(ViewOptions viewOptions, char c, Moment moment) {
    if (c >= '1' && c < '1' + ViewCatalog.ALL.size()) {
      return Optional.of(viewOptions.showing(ViewCatalog.ALL.get(c - '1').name()));
    }
    return switch (c) {
      case 'q' -> Optional.of(viewOptions.with(Mode.LEAVING));
      case '?' -> Optional.of(viewOptions.helping(true));
      case '[' -> Optional.of(viewOptions.paneUp(viewOptions.paneUp() + PANE_STEP));
      case ']' -> Optional.of(viewOptions.paneUp(viewOptions.paneUp() - PANE_STEP));
      case 'z' -> Optional.of(viewOptions.swapped(!viewOptions.swapped()));
      case 'b' -> Optional.of(viewOptions.chattering(!viewOptions.chatter()));
      case 'T' -> Optional.of(viewOptions.looking(viewOptions.theme().next()));
      case ' ' ->
          Optional.of(viewOptions.frozen() ? viewOptions.frozenAt(0) : viewOptions.freeze(moment));
      case ',' -> Optional.of(step(viewOptions, moment, -1));
      case '.' -> Optional.of(step(viewOptions, moment, 1));
      case '<' -> Optional.of(step(viewOptions, moment, -50));
      case '>' -> Optional.of(step(viewOptions, moment, 50));
      case '/' -> Optional.of(viewOptions.showing("events").with(Mode.FILTERING));
      case ':' -> Optional.of(viewOptions.with(Mode.COMMANDING));
      default -> Optional.empty();
    };
  }

  /** Closes the detail, then the filter, then the view. */
  private static ViewOptions back(ViewOptions viewOptions) {
    if (viewOptions.detail()) {
      return viewOptions.detailed(false);
    }
    return viewOptions.filter().isEmpty()
        ? viewOptions.with(Mode.LEAVING)
        : viewOptions.filtering("");
  }

  private static ViewOptions step(ViewOptions viewOptions, Moment moment, int by) {
    long first = moment.eventTimeline().first();
    long last = moment.eventTimeline().last();
    return viewOptions.frozenAt(Math.max(1, Math.max(first, Math.min(last, moment.order() + by))));
  }

  private static ViewOptions filter(ViewOptions viewOptions, KeyPress keyPress) {
    String word = viewOptions.filter();
    return switch (keyPress.key()) {
      case CHARACTER -> viewOptions.filtering(word + keyPress.character());
      case BACKSPACE ->
          word.isEmpty()
              ? viewOptions.with(Mode.LOOKING)
              : viewOptions.filtering(word.substring(0, word.length() - 1));
      case ENTER -> viewOptions.with(Mode.LOOKING);
      case ESCAPE, INTERRUPT -> viewOptions.filtering("").with(Mode.LOOKING);
      default -> keyPress.is(Key.TAB) ? viewOptions.with(Mode.LOOKING) : viewOptions;
    };
  }
}
