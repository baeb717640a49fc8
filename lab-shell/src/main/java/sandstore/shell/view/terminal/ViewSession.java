// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import com.googlecode.lanterna.TerminalPosition;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.SidePanel;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.shell.input.PastedLines;
import sandstore.shell.keyboard.InputToken;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.Selection;
import sandstore.shell.view.TimeSteps;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Flag;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.ClickTarget;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.Theme;
import sandstore.shell.view.screen.Frame;
import sandstore.shell.view.screen.KeyActions;
import sandstore.shell.view.screen.LessonTranscript;
import sandstore.shell.view.screen.SplitScreen;

/**
 * The state of an open view: it turns input and replies into options, and options into a frame. It
 * needs no terminal, and only one thread uses it.
 */
final class ViewSession {
  private static final Logger LOG = LoggerFactory.getLogger(ViewSession.class);

  private final MomentSource source;
  private final @Nullable CommandBar bar;
  private final @Nullable LessonTranscript transcript;
  private final PastPlayer past = new PastPlayer();
  private final LessonFollower lesson = new LessonFollower();

  /** Views that failed. */
  private final Set<String> failed = new HashSet<>();

  /** Null without a command line, because no key can change a cluster then. */
  private final @Nullable PictureKeys keys;

  private final LongSupplier millis;

  /** Keys that came together with the Esc that left the view. */
  private String forPrompt = "";

  /** The number of commands that keys and clicks have asked for. */
  private int actionCount;

  private ViewOptions options;
  private Canvas frame = new Canvas(1, 1);

  /** The first row below the picture. */
  private int below;

  private @Nullable MouseDrag drag;
  private boolean mouse = true;
  private boolean wantsPlainPrompt;

  /** Without a command line, the source is a recording. */
  ViewSession(MomentSource source, @Nullable CommandBar bar, ViewOptions first) {
    this(source, bar, first, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  /** The same, with the clock that times the keys. */
  ViewSession(
      MomentSource source, @Nullable CommandBar bar, ViewOptions first, LongSupplier millis) {
    this.millis = millis;
    keys =
        bar == null
            ? null
            : new PictureKeys(
                bar.actions(),
                new WordDetector(bar.commandNames()),
                this::tryKey,
                this::checkpoint);
    this.source = source;
    this.bar = bar;
    transcript = bar == null ? null : bar.output().transcript();
    options =
        first.with(Flag.REPLAY, bar == null).with(Flag.IN_MEMORY, source instanceof SteppedSource);
    if (transcript != null) {
      change(options.with(Mode.COMMANDING));
    }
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

  /**
   * No input waits now. Handles the messages of other threads and the actions that are due. Returns
   * whether the user waits for a new frame.
   */
  boolean idle() {
    if (bar == null || keys == null) {
      return false;
    }
    boolean ended = bar.receive();
    keys.silentAt(millis.getAsLong());
    return ended;
  }

  /** Whether {@link #idle} will soon have work. */
  boolean isBusy() {
    return bar != null && keys != null && (bar.isBusy() || keys.isWaiting());
  }

  /** The view closes. Returns the keys of a begun line, which continues at the prompt. */
  String leave() {
    if (keys != null) {
      keys.flush();
    }
    return (bar == null ? "" : bar.editor().begun()) + forPrompt;
  }

  /** Follows the clock, the replies and the lesson. Returns the moment to draw. */
  Moment advance() {
    if (bar != null) {
      bar.receive();
      for (ScreenResult asked : bar.output().takeRequests()) {
        follow(asked, bar.panel());
      }
      if (bar.takeLeft() || bar.lessonEnded()) {
        options =
            options.with(
                transcript != null
                    ? Mode.LEAVING
                    : bar.editor().begun().isEmpty() ? Mode.LOOKING : options.mode());
      }
      bar.actions().followClock(source.newest().view().clock().sentence());
      options = lesson.follow(options, bar.panel(), showsOnePane());
    }
    change(past.advance(options, moment(), System.nanoTime()));
    return moment();
  }

  private void follow(ScreenResult asked, SidePanel panel) {
    if (asked instanceof ScreenResult.OpenView open) {
      options = options.withView(LessonFollower.viewFor(open, panel));
    } else if (asked instanceof ScreenResult.ShowBeliefs beliefs) {
      options = options.withView("overview").as(beliefs.node());
    } else if (asked instanceof ScreenResult.LessonProse && showsOnePane()) {
      options = options.with(Flag.SWAPPED, true);
    }
  }

  private boolean showsOnePane() {
    return transcript == null && SplitScreen.fitsOnePaneOnly(frame.width(), frame.height());
  }

  private Moment moment() {
    Moment newest = source.newest();
    return options.frozen() ? Moment.at(newest.timeline(), options.frozenAt()) : newest;
  }

  Canvas draw(FrameSize size, Moment moment) {
    Canvas bottom = bottom(size, moment);
    below = size.rows() - bottom.height();
    Optional<String> cut = partition(moment);
    String notice =
        cut.map(line -> "release the button to run: " + line)
            .orElse(
                !mouse
                    ? "The mouse selects text now. M gives it back to the picture."
                    : bar == null ? "" : bar.actions().notice());
    try {
      frame =
          Frame.draw(
              size,
              moment,
              options
                  .showing(notice, lesson.panel().focus())
                  .with(Flag.GUIDED, past.isGuiding() || options.has(Flag.IN_MEMORY)),
              bottom.height(),
              sidePanel());
    } catch (RuntimeException e) {
      failed(e);
      frame = new Canvas(size.columns(), size.rows());
      frame.text(
          1,
          1,
          options.view() + " cannot be drawn (details: lab.log in the home folder).",
          Ink.BAD);
      frame.text(1, 3, "0 to 6 show other views, q leaves.", Ink.PLAIN);
    }
    frame.rows(below, bottom.height()).copy(bottom);
    if (drag != null && cut.isPresent()) {
      drag.draw(frame);
    }
    return frame;
  }

  private SidePanel sidePanel() {
    return transcript == null ? lesson.panel() : SidePanel.NONE;
  }

  private Canvas bottom(FrameSize size, Moment moment) {
    Canvas none = new Canvas(size.columns(), 0);
    if (options.help() || options.mode() == Mode.FILTERING) {
      return none;
    }
    if (source instanceof SteppedSource stepped) {
      return stepped.pane(size.columns(), options);
    }
    Optional<Canvas> step = past.draw(size.columns(), moment);
    if (bar == null || step.isPresent()) {
      return step.orElse(none);
    }
    bar.editor().resize(size.columns());
    if (transcript != null) {
      return bar.drawLesson(
          size.columns(),
          SplitScreen.lessonRows(size.rows(), !moment.view().topology().isEmpty(), isTyping()),
          isTyping());
    }
    return isTyping() ? bar.draw(size.columns(), size.rows() / 2) : none;
  }

  /** The cursor in the last frame; null if it is hidden. */
  @Nullable TerminalPosition cursor() {
    return bar != null && isTyping() ? bar.editor().cursor().withRelativeRow(below) : null;
  }

  private boolean isTyping() {
    return options.mode() == Mode.COMMANDING;
  }

  /** Logged once for each view, not for each frame. */
  private void failed(RuntimeException e) {
    if (failed.add(options.view())) {
      LOG.error("the view {}", options.view(), e);
    }
  }

  void accept(TerminalInput input) {
    try {
      if (input instanceof TerminalInput.Keystroke stroke) {
        type(stroke.key(), stroke.text());
      } else if (input instanceof TerminalInput.Alt alt) {
        typeWithAlt(alt.stroke());
      } else if (input instanceof TerminalInput.Mouse report) {
        point(report);
      } else if (input instanceof TerminalInput.Background background
          && options.theme() == Theme.NEUTRAL) {
        options = options.with(background.light() ? Theme.LIGHT : Theme.DARK);
      }
    } catch (RuntimeException e) {
      failed(e); // the input does nothing
    }
  }

  /**
   * Alt edits the words of a begun line. Anywhere else, the user has pressed Esc and then the key.
   */
  private void typeWithAlt(TerminalInput.Keystroke stroke) {
    boolean editsWord = stroke.key().is(KeyPress.Key.BACKSPACE) || "bfd".contains(stroke.text());
    if (bar != null && isTyping() && editsWord && !bar.editor().begun().isEmpty()) {
      bar.editor().type("\033" + stroke.text());
      return;
    }
    type(KeyPress.of(KeyPress.Key.ESCAPE), "");
    if (options.mode() == Mode.LEAVING) {
      forPrompt = stroke.text();
    } else {
      type(stroke.key(), stroke.text());
    }
  }

  private void type(KeyPress key, String text) {
    if (key.is(KeyPress.Key.NOTHING) && !isTyping()) {
      return; // it may be a reply of the terminal in the middle of a word
    }
    if (options.mode() == Mode.FILTERING
        && (key.is(KeyPress.Key.PASTE) || key.is(KeyPress.Key.CHARACTER))) {
      options =
          options.filtering(
              options.filter() + Style.sanitize(key.is(KeyPress.Key.PASTE) ? text.strip() : text));
    } else if (bar == null || keys == null || key.is(KeyPress.Key.PLAIN_PROMPT)) {
      press(key);
    } else if (options.mode() == Mode.FILTERING || options.mode() == Mode.CONFIRMING) {
      keys.flush();
      press(key);
    } else if (options.mode() == Mode.LOOKING
        && transcript == null
        && lesson.isAnswer(key, options, showsOnePane())
        && !keys.continuesLetters(key)) {
      keys.flush();
      change(options.with(Mode.COMMANDING));
      edit(bar, key, text);
    } else if (isTyping() || !keys.accept(key, millis.getAsLong())) {
      keys.flush();
      edit(bar, key, text);
    }
  }

  /** Presses a key of the picture. Returns whether it has changed something. */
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

  private void edit(CommandBar bar, KeyPress key, String text) {
    if (key.is(KeyPress.Key.INTERRUPT) && text.equals("\003")) {
      bar.interrupt();
    } else if (key.is(KeyPress.Key.ESCAPE)) {
      bar.editor().discard();
      options = options.with(Mode.LOOKING);
    } else if (transcript != null
        && (key.is(KeyPress.Key.PAGE_UP) || key.is(KeyPress.Key.PAGE_DOWN))) {
      transcript.turnPage(key.is(KeyPress.Key.PAGE_UP) ? -1 : 1);
    } else if (key.is(KeyPress.Key.ENTER)
        && bar.editor().begun().isEmpty()
        && transcript != null
        && transcript.waitsForReader()) {
      transcript.turnPage(1); // the command line would run its suggestion, and skip the text
    } else {
      bar.editor()
          .type(
              key.is(KeyPress.Key.PASTE)
                  ? new InputToken(InputToken.Kind.PASTE, PastedLines.clean(text)).forEditor()
                  : text);
    }
  }

  private void press(KeyPress key) {
    boolean looking = options.mode() == Mode.LOOKING;
    if (key.is(KeyPress.Key.PLAIN_PROMPT)) {
      wantsPlainPrompt = transcript != null;
      options = wantsPlainPrompt ? options.with(Mode.LEAVING) : options;
    } else if (transcript != null && (key.is('[') || key.is(']'))) {
      transcript.turnPage(key.is('[') ? -1 : 1);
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
          transcript != null && key.is(KeyPress.Key.ESCAPE) && next.mode() == Mode.LEAVING
              ? next.with(Mode.COMMANDING)
              : next);
    }
  }

  private void point(TerminalInput.Mouse report) {
    switch (report.gesture()) {
      case PRESS -> {
        if (keys != null) {
          keys.flush();
        }
        drag = new MouseDrag(frame, report, report);
      }
      case WHEEL_UP, WHEEL_DOWN ->
          wheel(report, report.gesture() == TerminalInput.Gesture.WHEEL_UP);
      case DRAG, RELEASE -> {
        MouseDrag moved = drag == null ? null : new MouseDrag(drag.frame(), drag.from(), report);
        drag = moved;
        if (moved != null && report.gesture() == TerminalInput.Gesture.RELEASE) {
          partition(moment())
              .ifPresentOrElse(
                  line -> change(options.run(line, false)),
                  () -> click(moved.clicked(), report.y()));
          drag = null;
        }
      }
    }
  }

  private Optional<String> partition(Moment moment) {
    boolean possible =
        bar != null
            && options.view().equals(ViewCatalog.FIRST)
            && !options.frozen()
            && !options.help();
    return drag != null && possible
        ? drag.partition(moment.view(), SplitScreen.pictureWidth(frame.width(), sidePanel()))
        : Optional.empty();
  }

  private void wheel(TerminalInput.Mouse report, boolean up) {
    if (transcript != null && report.y() >= below) {
      transcript.scroll(up ? -2 : 2);
    } else if (options.mode() == Mode.LOOKING) {
      if (options.selection() == null
          && frame.targetAt(report.x(), report.y()) instanceof Selection under) {
        options = options.select(under);
      }
      press(KeyPress.of(up ? KeyPress.Key.UP : KeyPress.Key.DOWN));
    }
  }

  private void click(@Nullable ClickTarget target, int row) {
    if (options.help()) {
      change(options.with(Mode.LOOKING));
    } else if (target instanceof KeyPress key) {
      press(key);
    } else if (target instanceof Selection selection) {
      boolean closeUp =
          selection instanceof Selection.OfNode; // only the first view has actions on nodes
      change(
          KeyActions.select(
              closeUp ? options.withView(ViewCatalog.FIRST) : options, selection, moment()));
    } else if (target instanceof TimeSteps.Point point) {
      change(
          options
              .frozenAt(TimeSteps.orderAt(source.newest().timeline(), point.nanos()))
              .with(Mode.LOOKING));
    } else if (!isTyping()) {
      change(
          options
              .select(null)
              .with(transcript != null && row >= below ? Mode.COMMANDING : Mode.LOOKING));
    }
  }

  /** Takes the next options, and does what they ask for. */
  private void change(ViewOptions next) {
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
