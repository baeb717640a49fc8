package sandstore.shell.view.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.googlecode.lanterna.TerminalSize;
import com.googlecode.lanterna.input.KeyStroke;
import com.googlecode.lanterna.terminal.ansi.ANSITerminal;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.terminal.Terminal.SignalHandler;
import org.jline.terminal.spi.TerminalExt;
import org.jspecify.annotations.Nullable;

/**
 * Connects Lanterna to JLine's terminal. Lanterna writes its escape sequences here. Modes, size,
 * signals and keys are JLine's. Each frame is written as one synchronised update, so that the user
 * never sees half of one.
 */
final class JLineTerminal extends ANSITerminal {
  private static final String BEGIN_UPDATE = "\033[?2026h";
  private static final String END_UPDATE = "\033[?2026l";

  /** Bracketed paste: the terminal marks pasted text, so that it is not read as keys. */
  private static final String MARK_PASTES = "\033[?2004h";

  private static final String MARK_NO_PASTES = "\033[?2004l";

  /** Ends all modes of a view. */
  static final String RESTORE =
      END_UPDATE + MouseMode.OFF + MARK_NO_PASTES + "\033[0m\033[?1049l\033[?25h";

  private final Terminal terminal;
  private final Charset charset;
  private @Nullable Attributes before;
  private final Map<Signal, SignalHandler> handlersBefore = new EnumMap<>(Signal.class);
  private final AtomicBoolean resumed = new AtomicBoolean();
  private final AtomicBoolean interrupted = new AtomicBoolean();

  JLineTerminal(Terminal terminal) {
    super(InputStream.nullInputStream(), new Frames(terminal.output()), UTF_8);
    this.terminal = terminal;
    this.charset = terminal.encoding() == null ? UTF_8 : terminal.encoding();
  }

  /** Collects output until it is flushed. */
  private static final class Frames extends ByteArrayOutputStream {
    private final OutputStream sink;

    Frames(OutputStream sink) {
      this.sink = sink;
    }

    @Override
    public synchronized void flush() throws IOException {
      if (count > 0) {
        sink.write(BEGIN_UPDATE.getBytes(UTF_8));
        sink.write(buf, 0, count);
        sink.write(END_UPDATE.getBytes(UTF_8));
        sink.flush();
        count = 0;
      }
    }
  }

  /** Returns true once after the process was stopped and has resumed. */
  boolean resumed() {
    return resumed.getAndSet(false);
  }

  /** Returns true once after Ctrl-C came as a signal. */
  boolean interrupted() {
    return interrupted.getAndSet(false);
  }

  @Override
  public void enterPrivateMode() throws IOException {
    terminal.flush();
    before = terminal.getAttributes();
    raw();
    handle(Signal.WINCH, signal -> onResized(findTerminalSize()));
    handle(Signal.INT, signal -> interrupted.set(true));
    handle(
        Signal.CONT,
        signal -> {
          raw();
          resumed.set(true);
        });
    super.enterPrivateMode();
    writeToTerminal(MARK_PASTES.getBytes(UTF_8));
    flush();
  }

  /** The terminal passes on each key without showing it, also Ctrl-C. */
  private void raw() {
    terminal.enterRawMode();
    Attributes raw = terminal.getAttributes();
    raw.setLocalFlag(Attributes.LocalFlag.ISIG, false);
    terminal.setAttributes(raw);
  }

  @Override
  public void exitPrivateMode() throws IOException {
    try {
      resetColorAndSGR();
      clearScreen(); // some terminals copy these rows to the main screen when they are resized
      setCursorPosition(0, 0);
      writeToTerminal(MARK_NO_PASTES.getBytes(UTF_8));
      super.exitPrivateMode();
      flush();
    } finally {
      handlersBefore.forEach(terminal::handle);
      if (before != null) {
        terminal.setAttributes(before);
      }
    }
  }

  private void handle(Signal signal, SignalHandler handler) {
    handlersBefore.put(signal, terminal.handle(signal, handler));
  }

  /** Restores the terminal if the process ends while a view is open. */
  static void restoreAtExit(Terminal terminal) {
    terminal.writer().write(RESTORE);
    terminal.flush();
  }

  @Override
  protected TerminalSize findTerminalSize() {
    Size size = terminal.getSize();
    return new TerminalSize(Math.max(1, size.getColumns()), Math.max(1, size.getRows()));
  }

  @Override
  public void putString(String string) throws IOException {
    writeToTerminal(string.getBytes(charset));
  }

  @Override
  public void putCharacter(char c) throws IOException {
    putString(String.valueOf(c));
  }

  /** {@link KeyReader} reads the keys. */
  @Override
  public @Nullable KeyStroke pollInput() {
    return null;
  }

  @Override
  public @Nullable KeyStroke readInput() {
    return null;
  }

  /** Whether it is the terminal of this process, and not one in memory. */
  static boolean isReal(Terminal terminal) {
    return terminal instanceof TerminalExt known && known.getSystemStream() != null;
  }

  /**
   * Asks for the background colour. The answer arrives among the keys; some terminals send none.
   */
  void askForBackground() {
    terminal.writer().write("\033]11;?\033\\");
    terminal.flush();
  }

  /**
   * Stops the process group, as the terminal does for Ctrl-Z. Returns when the user continues it.
   */
  static void suspend(Terminal terminal) throws IOException {
    if (isReal(terminal)) {
      new ProcessBuilder("sh", "-c", "kill -s TSTP 0").start().onExit().join();
    }
  }
}
