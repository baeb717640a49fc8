// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.screen.KeyActions;

/**
 * The options of an open view, and what follows from a change of them: a command, or an open
 * command line.
 */
final class ViewState {
  private final MomentSource source;
  private final @Nullable CommandBar bar;
  private final PastPlayer past = new PastPlayer();

  /** Null without a command line, because no key can change a cluster then. */
  private final @Nullable PictureKeys keys;

  /** The number of commands that keys and clicks have asked for. */
  private int actionCount;

  private ViewOptions options;
  private boolean mouse = true;
  private boolean wantsPlainPrompt;
  private String forPrompt = "";

  ViewState(MomentSource source, @Nullable CommandBar bar, ViewOptions first) {
    this.source = source;
    this.bar = bar;
    options =
        first.with(Flag.REPLAY, bar == null).with(Flag.IN_MEMORY, source instanceof SteppedSource);
    keys =
        bar == null
            ? null
            : new PictureKeys(
                bar.actions(),
                new WordDetector(bar.commandNames()),
                this::tryKey,
                this::checkpoint);
  }

  ViewOptions options() {
    return options;
  }

  boolean usesMouse() {
    return mouse;
  }

  boolean wantsPlainPrompt() {
    return wantsPlainPrompt;
  }

  PastPlayer past() {
    return past;
  }

  @Nullable PictureKeys keys() {
    return keys;
  }

  /** The letters so far were keys, so their commands run now. */
  void flushKeys() {
    if (keys != null) {
      keys.flush();
    }
  }

  boolean isTyping() {
    return options.mode() == Mode.COMMANDING;
  }

  /** Whether the screen has the layout of a lesson. */
  boolean showsCard() {
    return !options.card().isEmpty() || (bar != null && bar.isPlaying());
  }

  /** The moment that the view shows. */
  Moment moment() {
    Moment newest = source.newest();
    return options.frozen() ? Moment.at(newest.timeline(), options.frozenAt()) : newest;
  }

  /** Closes the view, and types these keys at the prompt. */
  void leaveWith(String typed) {
    forPrompt = typed;
    change(Mode.LEAVING);
  }

  String forPrompt() {
    return forPrompt;
  }

  /** Returns whether the key has changed something. */
  private boolean tryKey(KeyPress key) {
    List<Object> before = List.of(options, actionCount, mouse, past.isGuiding());
    press(key);
    return !before.equals(List.of(options, actionCount, mouse, past.isGuiding()));
  }

  /** Returns what restores the present picture, and types a word on the command line. */
  private Consumer<String> checkpoint() {
    ViewOptions before = past.isGuiding() ? options.frozenAt(0) : options;
    boolean hadMouse = mouse;
    return word -> {
      past.stop();
      mouse = hadMouse;
      change(before.with(Mode.COMMANDING));
      Objects.requireNonNull(bar).editor().type(word);
    };
  }

  /** Presses a key of the picture. */
  void press(KeyPress key) {
    boolean looking = options.mode() == Mode.LOOKING;
    if (key.is(KeyPress.Key.PLAIN_PROMPT)) {
      wantsPlainPrompt = showsCard();
      options = wantsPlainPrompt ? options.with(Mode.LEAVING) : options;
    } else if (looking && key.is('M')) {
      mouse = !mouse;
    } else if (looking && source instanceof SteppedSource stepped) {
      change(
          stepped
              .handle(key, options)
              .orElseGet(() -> KeyActions.press(options, key, moment()))
              .frozenAt(0));
    } else {
      Optional<ViewOptions> played =
          looking ? past.press(options, key, source.newest(), System.nanoTime()) : Optional.empty();
      ViewOptions next = played.orElseGet(() -> KeyActions.press(options, key, moment()));
      if (next.equals(options)) {
        source.press(key);
      }
      // In a lesson, Esc switches between the picture and the command line.
      change(
          bar != null
                  && bar.isPlaying()
                  && key.is(KeyPress.Key.ESCAPE)
                  && next.mode() == Mode.LEAVING
              ? next.with(Mode.COMMANDING)
              : next);
    }
  }

  void change(Mode mode) {
    change(options.with(mode));
  }

  /** Takes the next options, and does what they ask for. */
  void change(ViewOptions next) {
    ViewOptions before = options;
    options = next;
    source.frozenAt(next.frozenAt());
    if (bar == null || keys == null) {
      options = isTyping() ? next.with(Mode.LOOKING) : next;
      return;
    }
    bar.frozenAt(next.frozenAt());
    if (!Objects.equals(before.selection(), next.selection())) {
      bar.actions().clearNotice();
    }
    if (next.mode() == Mode.ACTING) {
      actionCount++;
      keys.run(next.interaction().command());
      options = next.with(before.mode() == Mode.COMMANDING ? Mode.COMMANDING : Mode.LOOKING);
    } else if (isTyping() && before.mode() != Mode.COMMANDING) {
      bar.open();
    }
  }
}
