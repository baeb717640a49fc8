// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.googlecode.lanterna.TerminalSize;
import com.googlecode.lanterna.screen.TerminalScreen;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Optional;
import java.util.function.ObjLongConsumer;
import org.jline.terminal.Terminal;
import sandstore.lessons.course.CourseMap;
import sandstore.shell.keyboard.InputToken;
import sandstore.shell.keyboard.Keyboard;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.FrameSize;
import sandstore.shell.view.draw.ScreenPainter;
import sandstore.shell.view.draw.Theme;

/**
 * Shows a view on the whole terminal until the user leaves it. One thread runs one loop: it passes
 * the input to a {@link ViewSession}, and paints the next frame.
 */
public final class Watch {
  /** A message cannot end a wait for the keyboard, so the wait is cut into parts of this length. */
  private static final long BUSY_POLL_MILLIS = 15;

  private static final long IDLE_POLL_MILLIS = 150;

  private final Terminal terminal;
  private final MomentSource source;
  private final boolean ascii;
  private final Keyboard keys;
  private final MouseMode mouse;
  private final Optional<CommandBar> commands;
  private final ViewSession session;
  private boolean repaint;

  /**
   * Prepares a view.
   *
   * @param commands the command line, which is closed with the view; empty for a recording
   * @param ascii draw in ASCII even if the terminal has UTF-8
   */
  public Watch(
      Terminal terminal,
      MomentSource source,
      Optional<CommandBar> commands,
      ViewOptions options,
      boolean ascii) {
    this.terminal = terminal;
    this.source = source;
    this.commands = commands;
    this.session = new ViewSession(source, commands.orElse(null), options);
    this.ascii = ascii || (terminal.encoding() != null && !terminal.encoding().equals(UTF_8));
    this.keys = Keyboard.of(terminal);
    this.mouse = new MouseMode(terminal);
  }

  /**
   * Shows the course map in place of the view. The line that the user chooses is typed at the
   * prompt.
   */
  public void showOnly(CourseMap map) {
    session.showOnly(map);
  }

  /** Returns when the user leaves, or the lab ends. */
  public void run() {
    run((shown, order) -> {});
  }

  /** The same; {@code drawn} gets the options and the order of the newest event of each frame. */
  public void run(ObjLongConsumer<ViewOptions> drawn) {
    Thread hook = new Thread(() -> JLineTerminal.restoreAtExit(terminal), "leave the view");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      while (show(drawn)) {
        JLineTerminal.suspend(terminal);
        source.onContinue();
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      unhook(hook);
      keys.unread(session.leave());
      commands.ifPresent(CommandBar::close);
    }
  }

  /** Whether the user has left a lesson's picture for the plain prompt. */
  public boolean wantsPlainPrompt() {
    return session.wantsPlainPrompt();
  }

  private static void unhook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      hook.interrupt(); // the JVM is ending, and the hook already runs
    }
  }

  /** Returns true after Ctrl-Z. The terminal is restored in any case. */
  private boolean show(ObjLongConsumer<ViewOptions> drawn) throws IOException {
    JLineTerminal backed = new JLineTerminal(terminal);
    TerminalScreen screen = new TerminalScreen(backed);
    screen.startScreen();
    try {
      if (session.options().theme() == Theme.NEUTRAL && JLineTerminal.isReal(terminal)) {
        backed.askForBackground();
        keys.expectReply();
      }
      return loop(backed, screen, drawn);
    } finally {
      mouse.set(false);
      screen.stopScreen(false); // the prompt reads the remaining keys
    }
  }

  private boolean loop(
      JLineTerminal backed, TerminalScreen screen, ObjLongConsumer<ViewOptions> drawn)
      throws IOException {
    ScreenPainter painter = new ScreenPainter(screen);
    ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    FramePacer pacer = new FramePacer();
    long shown = 0;
    while (isOpen()) {
      long begun = threads.getCurrentThreadCpuTime();
      repaint |= screen.doResizeIfNecessary() != null || backed.resumed();
      Moment moment = session.advance();
      boolean changed = draw(screen.getTerminalSize(), moment, painter, drawn);
      long used = threads.getCurrentThreadCpuTime() - begun;
      // In slow motion, messages move without any event.
      if (!session.options().frozen()
          && (moment.view().clock().isSlow()
              || (moment.order() > shown && moment.timeline().hasActivityAfter(shown)))) {
        pacer.onActivity(moment.order() - shown);
      }
      shown = moment.order();
      long pause = pacer.pauseMillis(used, changed);
      for (var token = await(pause, pacer); token.isPresent(); token = await(1, pacer)) {
        TerminalInput next = KeyReader.read(token.get());
        if (is(next, KeyPress.Key.SUSPEND)) {
          return true;
        }
        repaint |= is(next, KeyPress.Key.REDRAW);
        pacer.onInput();
        session.accept(next);
      }
      if (backed.interrupted()) { // JLine makes a signal of Ctrl-C even if the terminal does not
        session.accept(new TerminalInput.Keystroke(KeyPress.of(KeyPress.Key.INTERRUPT), "\003"));
      }
    }
    return false;
  }

  /**
   * Waits for input. Empty after so many milliseconds, when a command has ended, or when the view
   * is left.
   */
  private Optional<InputToken> await(long millis, FramePacer pacer) throws IOException {
    for (long left = millis; left > 0 && isOpen(); ) {
      long part = Math.min(left, session.isBusy() ? BUSY_POLL_MILLIS : IDLE_POLL_MILLIS);
      Optional<InputToken> token = keys.next(part, session::editsWith);
      if (token.isPresent()) {
        return token;
      }
      if (session.idle()) {
        pacer.onInput();
        break;
      }
      left -= part;
    }
    return Optional.empty();
  }

  private boolean isOpen() {
    return !keys.hasEnded() && session.options().mode() != Mode.LEAVING && source.ended().isEmpty();
  }

  private static boolean is(TerminalInput input, KeyPress.Key key) {
    return input instanceof TerminalInput.Keystroke stroke && stroke.key().is(key);
  }

  /** Returns whether the picture has changed. */
  private boolean draw(
      TerminalSize size, Moment moment, ScreenPainter painter, ObjLongConsumer<ViewOptions> drawn)
      throws IOException {
    Canvas frame = session.draw(new FrameSize(size.getColumns(), size.getRows()), moment);
    boolean changed =
        painter.paint(
            ascii ? frame.inAscii() : frame, session.options().theme(), session.cursor(), repaint);
    repaint = false;
    mouse.set(session.usesMouse());
    drawn.accept(session.options(), moment.order());
    return changed;
  }
}
