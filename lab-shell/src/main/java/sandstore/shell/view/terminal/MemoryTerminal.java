// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.util.concurrent.ThreadFactoryBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.jline.terminal.Attributes;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.terminal.impl.LineDisciplineTerminal;
import org.jline.utils.ScreenTerminal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The terminal in memory on which a view's command line is edited. Only the view's thread uses an
 * instance.
 */
final class MemoryTerminal implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(MemoryTerminal.class);
  private static final int ROWS = 6;
  private static final int MIN_COLUMNS = 2;
  private static final int MAX_TYPED_AHEAD = 1 << 20;

  /** Ctrl-L: the reader clears its screen and draws the line again. */
  private static final int REDRAW = 'L' - '@';

  private static final String CLEAR = "\033[H\033[2J";

  private final String type;
  private final ExecutorService keys =
      new ThreadPoolExecutor(
          1,
          1,
          0,
          TimeUnit.SECONDS,
          new LinkedBlockingQueue<>(MAX_TYPED_AHEAD),
          new ThreadFactoryBuilder().setNameFormat("keys of a view").setDaemon(true).build(),
          new ThreadPoolExecutor.DiscardPolicy());

  private ScreenTerminal.@Nullable VirtualTerminal virtual;
  private int columns = 80;

  /**
   * @param type of the real terminal
   */
  MemoryTerminal(String type) {
    this.type = type;
  }

  /** Creates the terminal for a line reader. Keys that come before this call are dropped. */
  Terminal open() {
    try {
      virtual = ScreenTerminal.withTerminal("command line", type, columns, ROWS);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    Terminal inner = virtual.terminal();
    inner.setSize(Size.of(columns, ROWS));
    turnOffEcho(inner);
    return inner;
  }

  /** Keys that come between two lines stay for the next one, and only the editor shows them. */
  private static void turnOffEcho(Terminal inner) {
    Attributes attributes = inner.getAttributes();
    attributes.setLocalFlag(Attributes.LocalFlag.ECHO, false);
    attributes.setLocalFlag(Attributes.LocalFlag.ICANON, false);
    inner.setAttributes(attributes);
  }

  void resize(int terminalWidth) {
    int width = Math.max(MIN_COLUMNS, terminalWidth);
    if (width == columns) {
      return;
    }
    columns = width;
    if (virtual != null) {
      virtual.screen().setSize(Size.of(width, ROWS));
      virtual.terminal().setSize(Size.of(width, ROWS));
      virtual.terminal().raise(Terminal.Signal.WINCH);
      redraw(); // the old lines were wrapped for another width
    }
  }

  void redraw() {
    type(REDRAW);
  }

  /**
   * Types a character. Another thread passes it on, because the terminal has a small buffer that
   * fills while the editor is busy.
   */
  void type(int c) {
    if (virtual != null) {
      LineDisciplineTerminal inner = virtual.terminal();
      keys.execute(() -> type(inner, c));
    }
  }

  private static void type(LineDisciplineTerminal inner, int c) {
    try {
      inner.processInputBytes(Character.toString(c).getBytes(UTF_8));
    } catch (IOException e) {
      LOG.debug("the command line is closed", e);
    }
  }

  static void clear(Terminal inner) {
    inner.writer().print(CLEAR);
    inner.flush();
  }

  TerminalCells cells() {
    return new TerminalCells(virtual == null ? null : virtual.screen(), columns, ROWS);
  }

  @Override
  public void close() {
    try {
      if (virtual != null) {
        virtual.terminal().close();
      }
    } catch (IOException e) {
      LOG.warn("failed to close the terminal in memory", e);
    }
    keys.shutdownNow();
  }
}
