// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import com.googlecode.lanterna.TerminalPosition;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.card.Card;
import sandstore.lab.reply.ScreenResult;
import sandstore.lessons.course.CourseMap;
import sandstore.shell.keyboard.TerminalKey;
import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.CardScreen;
import sandstore.shell.view.screen.Frame;
import sandstore.shell.view.screen.ReplyArea;

/**
 * The state of an open view: it turns input and replies into options, and options into a frame. It
 * needs no terminal, and only one thread uses it.
 */
final class ViewSession {
  private static final Logger LOG = LoggerFactory.getLogger(ViewSession.class);

  private final MomentSource source;
  private final @Nullable CommandBar bar;
  private final ViewState state;
  private final ViewKeyboard keyboard;
  private final ViewMouse mouse;
  private final CardScreen cardScreen;
  private final LessonFollower lesson = new LessonFollower();

  /** Views that failed. */
  private final Set<String> failed = new HashSet<>();

  private @Nullable CourseOverlay course;
  private Canvas frame = new Canvas(1, 1);

  /** The first row of the canvas on which the editor has drawn. */
  private int editorTop;

  /** Without a command line, the source is a recording. */
  ViewSession(MomentSource source, @Nullable CommandBar bar, ViewOptions first) {
    this(source, bar, first, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  /** The same, with the clock that times the keys. */
  ViewSession(
      MomentSource source, @Nullable CommandBar bar, ViewOptions first, LongSupplier millis) {

    this.source = source;
    this.bar = bar;
    state = new ViewState(source, bar, first);
    cardScreen = new CardScreen(bar == null ? new ReplyArea() : bar.output().replies());
    CardInput cards = bar == null ? null : new CardInput(state, bar, cardScreen);
    keyboard = new ViewKeyboard(state, cards, millis);
    mouse = new ViewMouse(state, cards);
    if (state.showsCard()) {
      state.change(Mode.COMMANDING);
    }
  }

  /** Shows only the course map. The chosen line runs at the prompt. */
  void showOnly(CourseMap map) {
    course = new CourseOverlay(map, state, Objects.requireNonNull(bar), true);
  }

  ViewOptions options() {
    return state.options();
  }

  boolean usesMouse() {
    return state.usesMouse();
  }

  boolean wantsPlainPrompt() {
    return state.wantsPlainPrompt();
  }

  /**
   * No input waits now. Handles the messages of other threads and the actions that are due. Returns
   * whether the user waits for a new frame.
   */
  boolean idle() {
    PictureKeys keys = state.keys();
    if (bar == null || keys == null) {
      return false;
    }
    boolean ended = bar.receive();
    keys.silentAt(keyboard.millis().getAsLong());
    return ended;
  }

  /** Whether {@link #idle} will soon have work. */
  boolean isBusy() {
    PictureKeys keys = state.keys();
    return bar != null && keys != null && (bar.isBusy() || keys.isWaiting());
  }

  /** The view closes. Returns the keys of a begun line, which continues at the prompt. */
  String leave() {
    state.flushKeys();
    return (bar == null ? "" : bar.editor().begun()) + state.forPrompt();
  }

  /** Follows the clock, the replies and the lesson. Returns the moment to draw. */
  Moment advance() {
    if (bar != null) {
      bar.receive();
      bar.actions().followClock(source.newest().view().clock().sentence());
      state.change(lesson.follow(options(), bar.card(), bar.isPlaying()));
      if (!bar.isBusy()) {
        lesson.restsAt(System.nanoTime());
      }
      for (ScreenResult asked : bar.output().takeRequests()) {
        follow(asked, bar);
      }
      if (bar.takeActed() && options().frozenAt() == bar.card().picture().moment()) {
        state.change(options().frozenAt(0)); // a recorded moment would hide the effect
      }
      if (bar.takeLeft() || (bar.lessonEnded() && course == null)) {
        state.change(
            bar.isPlaying()
                ? Mode.LEAVING
                : bar.editor().begun().isEmpty() ? Mode.LOOKING : options().mode());
      }
    }
    state.change(state.past().advance(options(), state.moment(), System.nanoTime()));
    return state.moment();
  }

  private void follow(ScreenResult asked, CommandBar bar) {
    if (asked instanceof ScreenResult.OpenView open) {
      state.change(options().withView(LessonFollower.viewFor(open, bar.card())));
    } else if (asked instanceof ScreenResult.ShowBeliefs beliefs) {
      state.change(options().withView("overview").as(beliefs.node()));
    } else if (asked instanceof CourseMap map) {
      course = new CourseOverlay(map, state, bar, false);
    }
  }

  Canvas draw(FrameSize size, Moment moment) {
    try {
      frame = course == null ? drawView(size, moment) : course.draw(size);
    } catch (RuntimeException e) {
      failed(e);
      frame = new Canvas(size.columns(), size.rows());
      frame.text(
          1,
          1,
          options().view() + " cannot be drawn (details: lab.log in the home folder).",
          Ink.BAD);
      frame.text(1, 3, "0 to 6 show other views, q leaves.", Ink.PLAIN);
      addBottom(frame, bottom(size, moment));
    }
    mouse.drawDrag(frame, moment);
    return frame;
  }

  private Canvas drawView(FrameSize size, Moment moment) {
    boolean guided = state.past().isGuiding() || options().has(Flag.IN_MEMORY);
    ViewOptions shown =
        options()
            .showing(notice(moment), guided ? Card.NONE : options().card())
            .with(Flag.GUIDED, guided);
    if (bar != null && state.showsCard() && !guided && !coversBottom()) {
      Canvas line = bar.drawLine(size.columns(), state.isTyping());
      editorTop = size.rows() - 1 - line.height();
      return cardScreen.draw(lesson.layout(size, moment, bar.isBusy()), moment, shown, line);
    }
    Canvas bottom = bottom(size, moment);
    Canvas screen = Frame.draw(size, moment, shown, bottom.height());
    addBottom(screen, bottom);
    return screen;
  }

  private void addBottom(Canvas screen, Canvas bottom) {
    editorTop = screen.height() - bottom.height();
    screen.rows(editorTop, bottom.height()).copy(bottom);
  }

  private String notice(Moment moment) {
    String usual =
        !usesMouse()
            ? "The mouse selects text now. M gives it back to the picture."
            : bar == null ? "" : bar.actions().notice();
    return mouse.partition(moment).map(line -> "release the button to run: " + line).orElse(usual);
  }

  private boolean coversBottom() {
    return options().help() || options().mode() == Mode.FILTERING;
  }

  private Canvas bottom(FrameSize size, Moment moment) {
    Canvas none = new Canvas(size.columns(), 0);
    if (coversBottom()) {
      return none;
    }
    if (source instanceof SteppedSource stepped) {
      return stepped.pane(size.columns(), options());
    }
    return state
        .past()
        .draw(size.columns(), moment)
        .orElseGet(() ->
            bar != null && state.isTyping() ? bar.draw(size.columns(), size.rows() / 2) : none);
  }

  /** The cursor in the last frame; null if it is hidden. */
  @Nullable TerminalPosition cursor() {
    return bar != null && state.isTyping() && course == null
        ? bar.editor().cursor().withRelativeRow(editorTop)
        : null;
  }

  /** Logged once for each view, not for each frame. */
  private void failed(RuntimeException e) {
    if (failed.add(options().view())) {
      LOG.error("the view {}", options().view(), e);
    }
  }

  /** Whether the code of a character with Alt edits a begun line. */
  boolean editsWith(String code) {
    return bar != null
        && state.isTyping()
        && !bar.editor().begun().isEmpty()
        && TerminalKey.of(code).isPresent();
  }

  void accept(TerminalInput input) {
    try {
      if (input instanceof TerminalInput.Background background) {
        if (options().theme() == Theme.NEUTRAL) {
          state.change(options().with(background.light() ? Theme.LIGHT : Theme.DARK));
        }
      } else if (course != null) {
        course = course.accept(input, frame) ? course : null;
      } else if (input instanceof TerminalInput.Keystroke stroke) {
        keyboard.type(stroke.key(), stroke.text());
      } else if (input instanceof TerminalInput.EscapedWord word) {
        keyboard.typeAfterEscape(word.start());
      } else if (input instanceof TerminalInput.Mouse report) {
        mouse.point(report, frame);
      }
    } catch (RuntimeException e) {
      failed(e); // the input does nothing
    }
  }
}
