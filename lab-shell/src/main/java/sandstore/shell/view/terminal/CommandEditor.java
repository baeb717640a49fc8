// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Queues;
import com.googlecode.lanterna.TerminalPosition;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jline.reader.LineReader;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import sandstore.shell.keyboard.TerminalKey;
import sandstore.shell.view.draw.Canvas;
import sandstore.wire.transport.DaemonThreads;

/**
 * The view's side of the line editor: it passes keys to an {@link EditorLoop}, and copies the cells
 * that the editor has drawn.
 */
final class CommandEditor implements AutoCloseable {
  private static final int MAX_PASTED = 500;
  private static final String ERASE_LINE = "\025";
  private static final String BACKSPACE = "\177";
  private static final Pattern PLAIN_TEXT = Pattern.compile("\\p{Print}+");

  private final MemoryTerminal terminal;
  private final Function<Terminal, LineReader> readers;
  private final ScreenInbox inbox;
  private final Queue<String> pasted = Queues.synchronizedQueue(EvictingQueue.create(MAX_PASTED));
  private final CompletableFuture<Boolean> closed = new CompletableFuture<>();

  /** The keys since the last Enter. */
  private final StringBuilder begun = new StringBuilder();

  private @Nullable Thread thread;
  private TerminalPosition cursor = TerminalPosition.TOP_LEFT_CORNER;

  CommandEditor(String type, Function<Terminal, LineReader> readers, ScreenInbox inbox) {
    this.terminal = new MemoryTerminal(type);
    this.readers = readers;
    this.inbox = inbox;
  }

  /** Starts the editor unless it runs. It suggests no line before {@code first} is done. */
  void start(Future<?> first) {
    if (thread == null) {
      EditorLoop loop = new EditorLoop(terminal.open(), readers, inbox, pasted);
      thread = new DaemonThreads("view-editor").newThread(() -> loop.run(first, closed));
      thread.start();
    }
  }

  /** Adds pasted lines to the history. Any thread may use the result. */
  Consumer<String> history() {
    return pasted::add;
  }

  void type(String keys) {
    if (keys.equals(BACKSPACE) && PLAIN_TEXT.matcher(begun).matches()) {
      begun.setLength(begun.length() - 1);
    } else {
      begun.append(keys);
    }
    if (keys.endsWith("\r")
        || keys.endsWith("\n")
        || keys.equals(ERASE_LINE)
        || TerminalKey.of(begun()).filter(TerminalKey::addsNoText).isPresent()) {
      begun.setLength(0);
    }
    keys.codePoints().forEach(terminal::type);
  }

  /** The keys of the line that has not been entered yet. */
  String begun() {
    return begun.toString();
  }

  void discard() {
    type(EditorLoop.DISCARD.repeat(2)); // a question of the completion takes the first one
    begun.setLength(0);
  }

  void resize(int columns) {
    terminal.resize(columns);
  }

  void showNewSuggestion() {
    terminal.redraw();
  }

  TerminalCells cells() {
    return terminal.cells();
  }

  /** Draws the cells into the last rows of the canvas. */
  void draw(Canvas canvas, TerminalCells typed) {
    int top = canvas.height() - typed.rowsUsed();
    typed.draw(canvas, top);
    cursor =
        new TerminalPosition(
            Math.min(typed.cursor().getColumn(), canvas.width() - 1),
            top + typed.cursor().getRow());
  }

  /** The cursor on the canvas of the last {@link #draw}. */
  TerminalPosition cursor() {
    return cursor;
  }

  @Override
  public void close() {
    closed.complete(true);
    terminal.close();
    if (thread != null) {
      thread.interrupt();
    }
  }
}
