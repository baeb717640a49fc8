package sandstore.shell.view.terminal;

import com.googlecode.lanterna.TerminalSize;
import com.googlecode.lanterna.screen.TerminalScreen;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jline.reader.LineReader;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.LabSession;
import sandstore.lab.SidePanel;
import sandstore.lab.reply.Style;
import sandstore.shell.view.KeyPress;
import sandstore.shell.view.KeyPress.Key;
import sandstore.shell.view.Moment;
import sandstore.shell.view.ViewOptions;
import sandstore.shell.view.ViewOptions.Mode;
import sandstore.shell.view.ViewSettings;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.draw.ScreenPainter;
import sandstore.shell.view.screen.Frame;
import sandstore.shell.view.screen.KeyActions;
import sandstore.shell.view.screen.SplitScreen;

/**
 * Shows a view on the whole terminal until the user leaves it. One thread runs one loop: keys and
 * replies change the options, and then the view is drawn again.
 */
public final class Watch {
  private static final Logger LOG = LoggerFactory.getLogger(Watch.class);
  private static final long FRAME_MILLIS = 33;

  /** Called after each frame was drawn. */
  public interface Drawn {
    /**
     * @param order of the newest event in it
     */
    void drawn(ViewOptions viewOptions, long order);
  }

  private final Terminal terminal;
  private final MomentSource momentSource;
  private final boolean ascii;
  private final KeyReader keyReader;
  private final Optional<CommandBar> commands;
  private final Drawn drawn;
  private ViewOptions viewOptions;
  private boolean whole;

  /** Views that failed. */
  private final Set<String> failed = new HashSet<>();

  /** The lesson's text in the last frame. */
  private SidePanel sidePanel = SidePanel.NONE;

  /** Only a view or a lesson fits on the screen. */
  private boolean either;

  private Watch(
      Terminal terminal,
      MomentSource momentSource,
      Optional<CommandBar> commands,
      ViewOptions viewOptions,
      boolean ascii,
      Drawn drawn) {
    this.drawn = drawn;
    this.terminal = terminal;
    this.momentSource = momentSource;
    this.commands = commands;
    this.viewOptions = viewOptions;
    this.ascii = ascii;
    this.keyReader = new KeyReader(terminal);
  }

  /**
   * Shows a running lab.
   *
   * @param view its name
   * @param theme its name; empty for the user's default
   * @param readers makes a line reader like the prompt's for another terminal
   */
  public static void lab(
      LabSession lab,
      Terminal terminal,
      Function<Terminal, LineReader> readers,
      String view,
      String theme,
      boolean ascii) {
    ViewOptions viewOptions = ViewOptions.of(view, ViewSettings.theme(theme));
    lab(
        lab,
        terminal,
        readers,
        viewOptions,
        ascii || !ViewSettings.unicode(terminal),
        (u, order) -> {});
  }

  public static void lab(
      LabSession lab,
      Terminal terminal,
      Function<Terminal, LineReader> readers,
      ViewOptions viewOptions,
      boolean ascii,
      Drawn drawn) {
    try (CommandBar bar = new CommandBar(lab, terminal.getType(), readers)) {
      ViewSettings.complaint(System.getenv()).ifPresent(bar::say);
      new Watch(terminal, MomentSource.of(lab), Optional.of(bar), viewOptions, ascii, drawn).run();
    }
  }

  /** Plays a recording. */
  public static void recording(
      Terminal terminal, MomentSource momentSource, ViewOptions viewOptions) {
    boolean ascii = !ViewSettings.unicode(terminal);
    new Watch(terminal, momentSource, Optional.empty(), viewOptions, ascii, (u, order) -> {}).run();
  }

  private void run() {
    Thread hook = new Thread(() -> JLineTerminal.restoreAtExit(terminal), "leave the view");
    Runtime.getRuntime().addShutdownHook(hook);
    try {
      JLineTerminal backed = new JLineTerminal(terminal);
      TerminalScreen screen = new TerminalScreen(backed);
      screen.startScreen();
      try {
        loop(backed, screen, new ScreenPainter(screen));
      } finally {
        screen.stopScreen(false); // the prompt reads the remaining keys
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      unhook(hook);
    }
  }

  private static void unhook(Thread hook) {
    try {
      Runtime.getRuntime().removeShutdownHook(hook);
    } catch (IllegalStateException ending) {
      hook.interrupt(); // the JVM is ending, and the hook already runs
    }
  }

  private void loop(JLineTerminal backed, TerminalScreen screen, ScreenPainter screenPainter)
      throws IOException {
    while (viewOptions.mode() != Mode.LEAVING && momentSource.ended().isEmpty()) {
      TerminalSize resized = screen.doResizeIfNecessary();
      draw(screen, screenPainter, resized != null || backed.resumed());
      long frame = System.nanoTime() + FRAME_MILLIS * 1_000_000;
      long left;
      boolean pressed = false;
      while (!pressed && (left = (frame - System.nanoTime()) / 1_000_000) > 0) {
        int key = keyReader.await(left);
        if (key < 0) {
          return; // the terminal is closed
        }
        pressed = key > 0 && handleKeys();
      }
      if (backed.interrupted()) {
        interrupt();
      }
      commands.ifPresent(this::handleReplies);
    }
  }

  private void draw(TerminalScreen screen, ScreenPainter screenPainter, boolean again)
      throws IOException {
    TerminalSize size = screen.getTerminalSize();
    either = SplitScreen.either(size.getColumns(), size.getRows());
    Canvas below = null;
    int @Nullable [] cursor = null;
    if (viewOptions.mode() == Mode.COMMANDING && commands.isPresent()) {
      CommandBar bar = commands.get();
      bar.resize(size.getColumns());
      below = bar.draw(size.getColumns(), size.getRows() / 2);
      int y = size.getRows() - below.height();
      cursor = new int[] {bar.cursorX(), y + bar.cursorY()};
    }
    Moment moment = moment();
    int rows = below == null ? 0 : below.height();
    follow(momentSource.sidePanel());
    Canvas frame = frame(size, moment, rows);
    if (below != null) {
      frame.part(0, size.getRows() - rows, size.getColumns(), rows).copy(below);
    }
    boolean all = again || whole;
    whole = false;
    screenPainter.paint(ascii ? frame.inAscii() : frame, viewOptions.theme(), cursor, all);
    drawn.drawn(viewOptions, moment.order());
  }

  /** If the view fails, shows an error in its place. The user can choose another view. */
  private Canvas frame(TerminalSize size, Moment moment, int below) {
    try {
      return Frame.draw(size.getColumns(), size.getRows(), moment, viewOptions, below, sidePanel);
    } catch (RuntimeException e) {
      failed(e);
      Canvas canvas = new Canvas(Math.max(1, size.getColumns()), Math.max(1, size.getRows()));
      canvas.text(
          1, 1, viewOptions.view() + " cannot be drawn (lab.log in the home says why).", Ink.BAD);
      canvas.text(1, 3, "1 to 6 show other views, q leaves.", Ink.PLAIN);
      return canvas;
    }
  }

  /** Logged once for each view, not for each frame. */
  private void failed(RuntimeException e) {
    if (failed.add(viewOptions.view())) {
      LOG.error("the view {}", viewOptions.view(), e);
    }
  }

  /** Follows a lesson: to the view that it names, and to the end of its text. */
  private void follow(SidePanel now) {
    if (!now.view().isEmpty() && !now.view().equals(sidePanel.view()) && !sidePanel.isEmpty()) {
      viewOptions = viewOptions.showing(now.view()).swapped(viewOptions.swapped());
    }
    if (!now.where().equals(sidePanel.where())
        || now.pieces().size() != sidePanel.pieces().size()) {
      viewOptions = viewOptions.paneUp(0);
    }
    sidePanel = now;
  }

  private Moment moment() {
    Moment newest = momentSource.newest();
    return viewOptions.frozen()
        ? Moment.at(newest.eventTimeline(), viewOptions.frozenAt())
        : newest;
  }

  /** Handles typed keys. Returns false while a key's code is incomplete. */
  private boolean handleKeys() {
    if (viewOptions.mode() == Mode.COMMANDING && commands.isPresent()) {
      type(commands.get());
      return true;
    }
    KeyPress keyPress = keyReader.next();
    if (keyPress != null && keyPress.is(Key.PASTE)) {
      paste(keyReader.pasted());
    } else if (keyPress != null) {
      press(keyPress);
    }
    return keyPress != null;
  }

  /** Types all waiting characters, so that a paste is drawn at once. */
  private void type(CommandBar bar) {
    do {
      int c = keyReader.character();
      if (keyReader.alone(c)) {
        bar.abandon();
        viewOptions = viewOptions.with(Mode.LOOKING);
        return;
      }
      bar.type(c);
    } while (keyReader.await(1) > 0);
  }

  /** Only a filter takes pasted text. */
  private void paste(String text) {
    if (viewOptions.mode() == Mode.FILTERING) {
      viewOptions = viewOptions.filtering(viewOptions.filter() + Style.harmless(text.strip()));
    }
  }

  private void press(KeyPress keyPress) {
    try {
      change(keyPress);
    } catch (RuntimeException e) {
      failed(e); // the key does nothing
    }
  }

  private void change(KeyPress keyPress) {
    if (keyPress.is(Key.REDRAW)) {
      whole = true;
      return;
    }
    ViewOptions before = viewOptions;
    viewOptions = KeyActions.press(viewOptions, keyPress, moment());
    if (viewOptions.mode() == Mode.COMMANDING && before.mode() != Mode.COMMANDING) {
      if (commands.isEmpty()) {
        viewOptions = viewOptions.with(Mode.LOOKING); // a recording runs no commands
      } else {
        commands.get().open();
      }
    }
    if (viewOptions.equals(before)) {
      momentSource.press(keyPress);
    }
    momentSource.frozenAt(viewOptions.frozenAt());
    commands.ifPresent(bar -> bar.frozenAt(viewOptions.frozenAt()));
  }

  /** JLine makes a signal of Ctrl-C even if the terminal does not. */
  private void interrupt() {
    if (viewOptions.mode() == Mode.COMMANDING && commands.isPresent()) {
      commands.get().interrupt();
    } else {
      press(KeyPress.of(Key.INTERRUPT));
    }
  }

  private void handleReplies(CommandBar bar) {
    bar.requestedView().ifPresent(view -> viewOptions = viewOptions.showing(view));
    bar.believer().ifPresent(node -> viewOptions = viewOptions.as(node));
    if (bar.shownInLesson() && either) {
      viewOptions = viewOptions.swapped(true);
    }
    if (bar.closed()) {
      viewOptions = viewOptions.with(Mode.LOOKING);
    }
  }
}
