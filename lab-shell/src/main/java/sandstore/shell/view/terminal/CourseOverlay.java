// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import org.jspecify.annotations.Nullable;
import sandstore.lessons.course.CourseMap;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.course.CourseScreen;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.ClickTarget;
import sandstore.shell.view.draw.FrameSize;

/**
 * The course map while it covers a view. It gets all input, and starts what the learner chooses.
 */
final class CourseOverlay {
  private final ViewState state;
  private final CommandBar bar;

  /** The view was opened only for the map, so it closes with the map. */
  private final boolean alone;

  private CourseScreen screen;

  CourseOverlay(CourseMap map, ViewState state, CommandBar bar, boolean alone) {
    this.screen = new CourseScreen(map);
    this.state = state;
    this.bar = bar;
    this.alone = alone;
  }

  Canvas draw(FrameSize size) {
    Canvas canvas = new Canvas(Math.max(1, size.columns()), Math.max(1, size.rows()));
    screen.draw(canvas);
    return canvas;
  }

  /** Takes input on this frame. Returns whether the map stays open. */
  boolean accept(TerminalInput input, Canvas frame) {
    ClickTarget target = targetOf(input, frame);
    if (target == null) {
      return true;
    }
    CourseScreen.Outcome outcome = screen.handle(target);
    if (outcome instanceof CourseScreen.Stay stay) {
      screen = stay.screen();
      return true;
    }
    if (outcome instanceof CourseScreen.Start start) {
      start(start.item());
    } else if (alone) {
      state.leaveWith(input instanceof TerminalInput.EscapedWord word ? word.start() : "");
    } else if (input instanceof TerminalInput.EscapedWord word) {
      state.change(Mode.COMMANDING);
      bar.editor().type(word.start());
    }
    return false;
  }

  private static @Nullable ClickTarget targetOf(TerminalInput input, Canvas frame) {
    if (input instanceof TerminalInput.Mouse mouse) {
      return switch (mouse.gesture()) {
        case RELEASE -> frame.targetAt(mouse.x(), mouse.y());
        case WHEEL_UP -> KeyPress.of(KeyPress.Key.UP);
        case WHEEL_DOWN -> KeyPress.of(KeyPress.Key.DOWN);
        case PRESS, DRAG -> null;
      };
    }
    return input instanceof TerminalInput.Keystroke stroke
        ? stroke.key()
        : KeyPress.of(KeyPress.Key.ESCAPE);
  }

  private void start(CourseMap.Item item) {
    // An exercise starts programs, which is refused in a lesson.
    String line = (item.local() && !bar.card().isEmpty() ? "quit; " : "") + item.line();
    bar.editor().discard();
    if (alone || (item.local() && bar.isPlaying())) {
      state.leaveWith(line + "\r");
    } else {
      bar.enter(line);
    }
  }
}
