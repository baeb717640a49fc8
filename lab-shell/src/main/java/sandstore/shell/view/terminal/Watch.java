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
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.KeyPress.Key;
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

  private final Terminal terminal;
  private final MomentSource source;
  private final boolean ascii;
  private final KeyReader keys;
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
    this.keys = new KeyReader(terminal.reader());
    this.mouse = new MouseMode(terminal);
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
      if (session.options().theme() == Theme.NEUTRAL) {
        backed.askForBackground();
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
    while (isOpen()) {
      long begun = threads.getCurrentThreadCpuTime();
      repaint |= screen.doResizeIfNecessary() != null || backed.resumed();
      boolean changed = draw(screen.getTerminalSize(), painter, drawn);
      int input = keys.await(pacer.pauseMillis(threads.getCurrentThreadCpuTime() - begun, changed));
      for (; input > 0 && isOpen(); input = keys.await(1)) {
        TerminalInput next = keys.next();
        if (is(next, Key.SUSPEND)) {
          return true;
        }
        repaint |= is(next, Key.REDRAW);
        pacer.onInput();
        session.accept(next);
      }
      if (input < 0) {
        break; // the terminal is closed
      }
      if (backed.interrupted()) { // JLine makes a signal of Ctrl-C even if the terminal does not
        session.accept(new TerminalInput.Keystroke(KeyPress.of(Key.INTERRUPT), "\003"));
      }
    }
    return false;
  }

  private boolean isOpen() {
    return session.options().mode() != Mode.LEAVING && source.ended().isEmpty();
  }

  private static boolean is(TerminalInput input, Key key) {
    return input instanceof TerminalInput.Keystroke stroke && stroke.key().is(key);
  }

  /** Returns whether the picture has changed. */
  private boolean draw(TerminalSize size, ScreenPainter painter, ObjLongConsumer<ViewOptions> drawn)
      throws IOException {
    Moment moment = session.advance();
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
