// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.keyboard;

import com.google.common.reflect.AbstractInvocationHandler;
import com.google.common.reflect.Reflection;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.CharBuffer;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jline.terminal.Terminal;
import org.jline.terminal.spi.TerminalExt;
import org.jline.utils.NonBlockingReader;
import org.jspecify.annotations.Nullable;

/**
 * The decoded input of a terminal. A view takes its tokens. A line editor reads it as characters,
 * without the terminal's replies. Only one thread may use it.
 */
public final class Keyboard extends NonBlockingReader {
  /** A terminal that has not replied to a query in this time probably never does. */
  private static final long REPLY_MILLIS = 5_000;

  /** While a reply is expected, ESC is more likely its start than a key. */
  private static final long SPLIT_REPLY_MILLIS = 500;

  private final NonBlockingReader source;
  private final Queue<InputToken> tokens = new ArrayDeque<>();
  private final InputDecoder decoder = new InputDecoder(this::decoded);
  private CharBuffer forEditor = CharBuffer.wrap("");
  private Predicate<String> editorKeys = code -> false;
  private long lastInputMillis;
  private long replyUntilMillis = Long.MIN_VALUE;
  private boolean ended;

  /** Decodes the characters of this source, which it does not close. */
  public Keyboard(NonBlockingReader source) {
    this.source = source;
  }

  /** The keyboard of a terminal from {@link #attachTo}; for any other terminal, a new one. */
  public static Keyboard of(Terminal terminal) {
    return terminal.reader() instanceof Keyboard shared ? shared : new Keyboard(terminal.reader());
  }

  /**
   * Returns the same terminal with a keyboard as its reader. JLine's line editor accepts no other
   * source of keys than its terminal.
   */
  public static Terminal attachTo(Terminal terminal) {
    Keyboard keyboard = of(terminal);
    Class<? extends Terminal> type =
        terminal instanceof TerminalExt ? TerminalExt.class : Terminal.class;
    return Reflection.newProxy(
        type,
        new AbstractInvocationHandler() {
          @Override
          protected @Nullable Object handleInvocation(
              Object proxy, Method method, @Nullable Object[] arguments) throws Throwable {
            try {
              return method.getName().equals("reader")
                  ? keyboard
                  : method.invoke(terminal, arguments);
            } catch (InvocationTargetException e) {
              throw e.getTargetException();
            }
          }
        });
  }

  /** Call it after a query that the terminal answers with an operating system command (OSC). */
  public void expectReply() {
    replyUntilMillis = nowMillis() + REPLY_MILLIS;
  }

  private void decoded(InputToken token) {
    if (token.kind() == InputToken.Kind.SEQUENCE && token.text().startsWith("]")) {
      replyUntilMillis = Long.MIN_VALUE;
    }
    tokens.add(token);
  }

  /**
   * Waits at most so many milliseconds for a token. Empty if none is complete by then, or if the
   * input has ended.
   *
   * @param edits whether the code of a character with Alt edits a line now
   */
  public Optional<InputToken> next(long millis, Predicate<String> edits) throws IOException {
    long begun = nowMillis();
    while (tokens.isEmpty() && !ended) {
      int c = source.read(Math.max(1, Math.min(millis - (nowMillis() - begun), millisToExpiry())));
      if (c >= 0) {
        lastInputMillis = nowMillis();
        decoder.accept((char) c, edits);
      } else if (c == EOF) {
        ended = true;
      } else if (millisToExpiry() <= 0) {
        decoder.expire();
      } else if (nowMillis() - begun >= millis) {
        break;
      }
    }
    return Optional.ofNullable(tokens.poll());
  }

  private long millisToExpiry() {
    long timeout = decoder.timeoutMillis();
    if (timeout == 0) {
      return Long.MAX_VALUE;
    }
    long least = lastInputMillis < replyUntilMillis ? SPLIT_REPLY_MILLIS : 0;
    return lastInputMillis + Math.max(least, timeout) - nowMillis();
  }

  /** Whether the terminal is closed. */
  public boolean hasEnded() {
    return ended;
  }

  /** Sets the predicate of {@link #next} for the line editor that reads this keyboard. */
  public void setEditorKeys(Predicate<String> edits) {
    editorKeys = edits;
  }

  /** Gives keys that a view has not used to the line editor, before all later keys. */
  public void unread(String keys) {
    forEditor = CharBuffer.wrap(keys + forEditor);
  }

  /** As everywhere in JLine, a timeout of 0 means none. */
  @Override
  protected int read(long timeout, boolean isPeek) throws IOException {
    while (!forEditor.hasRemaining()) {
      Optional<InputToken> token = next(timeout > 0 ? timeout : Integer.MAX_VALUE, editorKeys);
      if (token.isPresent()) {
        forEditor = CharBuffer.wrap(token.get().forEditor());
      } else if (ended || timeout > 0) {
        return ended ? EOF : READ_EXPIRED;
      }
    }
    return isPeek ? forEditor.charAt(0) : forEditor.get();
  }

  @Override
  public int readBuffered(char[] buffer, int offset, int length, long timeout) throws IOException {
    int first = length == 0 ? 0 : read(timeout, true);
    if (first < 0) {
      return first;
    }
    int count = Math.min(length, forEditor.remaining());
    forEditor.get(buffer, offset, count);
    return count;
  }

  private static long nowMillis() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
