// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.TimeSteps;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.ClickTarget;
import sandstore.shell.view.screen.CardControl;
import sandstore.shell.view.screen.KeyActions;

/** Gives clicks, drags and the wheel their meaning. */
final class ViewMouse {
  private final ViewState state;

  /** Null for a recording. */
  private final @Nullable CardInput cards;

  private @Nullable MouseDrag drag;

  ViewMouse(ViewState state, @Nullable CardInput cards) {
    this.state = state;
    this.cards = cards;
  }

  /** Takes a report about the frame that the screen shows. */
  void point(TerminalInput.Mouse report, Canvas frame) {
    switch (report.gesture()) {
      case PRESS -> {
        state.flushKeys();
        drag = new MouseDrag(frame, report, report);
      }
      case WHEEL_UP, WHEEL_DOWN -> wheel(report, frame);
      case DRAG, RELEASE -> {
        MouseDrag moved = drag == null ? null : new MouseDrag(drag.frame(), drag.from(), report);
        drag = moved;
        if (moved != null && report.gesture() == TerminalInput.Gesture.RELEASE) {
          partition(state.moment())
              .ifPresentOrElse(
                  line -> state.change(state.options().run(line, false)),
                  () -> click(moved.clicked(), report.y()));
          drag = null;
        }
      }
    }
  }

  /** The command that runs if the button is released now. */
  Optional<String> partition(Moment moment) {
    ViewOptions options = state.options();
    boolean possible =
        options.showsPresent() && options.view().equals(ViewCatalog.FIRST) && !options.help();
    return drag != null && possible ? drag.partition(moment) : Optional.empty();
  }

  /** Draws the way of a drag that cuts a partition. */
  void drawDrag(Canvas frame, Moment moment) {
    if (drag != null && partition(moment).isPresent()) {
      drag.draw(frame);
    }
  }

  private boolean isBelowPicture(int row) {
    return cards != null && state.showsCard() && row >= cards.screen().top();
  }

  private void wheel(TerminalInput.Mouse report, Canvas frame) {
    boolean up = report.gesture() == TerminalInput.Gesture.WHEEL_UP;
    ViewOptions options = state.options();
    if (cards != null && isBelowPicture(report.y())) {
      cards.apply(up ? CardControl.SCROLL_UP : CardControl.SCROLL_DOWN);
    } else if (options.mode() == Mode.LOOKING) {
      if (options.selection() == null
          && frame.targetAt(report.x(), report.y()) instanceof Selection under) {
        state.change(options.select(under));
      }
      state.press(KeyPress.of(up ? KeyPress.Key.UP : KeyPress.Key.DOWN));
    }
  }

  private void click(@Nullable ClickTarget target, int row) {
    ViewOptions options = state.options();
    if (options.help()) {
      state.change(Mode.LOOKING);
    } else if (cards != null && target instanceof CardControl control) {
      cards.apply(control);
    } else if (cards != null && target instanceof CardControl.AnswerClick answer) {
      cards.bar().answer(answer.letter());
    } else if (target instanceof KeyPress key) {
      state.press(key);
      if (state.isTyping() && !Objects.equals(options.selection(), state.options().selection())) {
        state.change(Mode.LOOKING);
      }
    } else if (target instanceof Selection selection) {
      // Only the first view has actions on nodes.
      ViewOptions shown =
          selection instanceof Selection.OfNode ? options.withView(ViewCatalog.FIRST) : options;
      state.change(Mode.LOOKING);
      state.change(KeyActions.select(shown, selection, state.moment()));
    } else if (target instanceof TimeSteps.Point point) {
      state.change(
          options
              .frozenAt(TimeSteps.orderAt(state.moment().timeline(), point.nanos()))
              .with(Mode.LOOKING));
    } else if (!state.isTyping()) {
      state.change(options.select(null).with(isBelowPicture(row) ? Mode.COMMANDING : Mode.LOOKING));
    }
  }
}
