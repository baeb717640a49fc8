package sandstore.shell.line;

import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jline.reader.Binding;
import org.jline.reader.EndOfFileException;
import org.jline.reader.Reference;
import org.jline.reader.Widget;
import org.jline.reader.impl.LineReaderImpl;
import org.jline.terminal.Terminal;
import org.jline.terminal.Terminal.Signal;
import org.jline.utils.AttributedString;
import org.jline.utils.AttributedStringBuilder;
import org.jline.utils.AttributedStyle;
import org.jline.utils.Display;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.shell.input.PastedLines;
import sandstore.shell.keyboard.InputToken;
import sandstore.shell.keyboard.Keyboard;
import sandstore.shell.keyboard.TerminalKey;

/**
 * JLine's line reader with a status line below the input. Other threads that write to the terminal
 * must hold its lock.
 *
 * <ul>
 *   <li>The status line is part of the text that the reader draws. It uses no scroll region,
 *       because terminals reset those when they are resized, and move the cursor.
 *   <li>After a resize it redraws the rows below the cursor, and the rows above that hold input in
 *       every kind of terminal. So it never overwrites output above the prompt.
 * </ul>
 */
final class LabReader extends LineReaderImpl {
  private static final Logger LOG = LoggerFactory.getLogger(LabReader.class);
  private static final String PASTE_END = "\033[201~";
  private static final String CLEAR_BELOW = "\r\033[J";

  /** The suggestion that only continues a lesson. */
  private static final String NEXT = "next";

  private final boolean rewraps;

  /** The accepted line was not typed, so it does not belong in the history. */
  private boolean untyped;

  private Supplier<String> suggestion = () -> "";

  /** The last answer of {@link #suggestion}. Drawing a key never asks the lesson. */
  private String suggested = "";

  /** The status line; empty for none. */
  private AttributedString status = AttributedString.EMPTY;

  /** The line is drawn for the last time, without status line and suggestion. */
  private boolean lastDraw;

  /**
   * @param rewraps the terminal wraps its lines again when it is resized
   */
  LabReader(Terminal terminal, boolean rewraps) {
    super(terminal, "lab", null);
    this.rewraps = rewraps;
  }

  /** Sets a callback that runs before each new line is first drawn, under the lock. */
  void onBegin(Runnable callback) {
    Widget widget =
        () -> {
          callback.run();
          return true;
        };
    getWidgets().put(CALLBACK_INIT, widget);
  }

  /**
   * Shows a suggested line in grey after the typed text. Tab accepts it.
   *
   * @param line called for each new line, at Tab and by {@link #refreshSuggestion}; empty for none
   */
  void suggests(Supplier<String> line) {
    suggestion = line;
    bind((Widget) this::takeOrComplete, "\t");
  }

  /** Asks for the suggestion that the next drawing shows. Any thread may call it. */
  void refreshSuggestion() {
    String line = suggestion.get();
    locked(() -> suggested = line);
  }

  @Override
  public String readLine(String prompt) {
    refreshSuggestion();
    return super.readLine(prompt);
  }

  /** A view sends Ctrl-L when the suggestion has changed. */
  @Override
  public boolean clearScreen() {
    refreshSuggestion();
    return super.clearScreen();
  }

  /** Whether the next key has arrived, and is text. */
  boolean hasTypedText() {
    return peekCharacter(1) >= ' ';
  }

  /** Binds the table of keys, whatever the terminal's type. Esc only ends a menu or a search. */
  void bindKeys() {
    bind((Widget) () -> true, InputToken.EDITOR_ESCAPE);
    for (TerminalKey key : TerminalKey.values()) {
      if (!key.widget.isEmpty()) {
        bind(new Reference(key.widget), key.codes.get(0));
      }
    }
    if (terminal.reader() instanceof Keyboard keyboard) {
      keyboard.setEditorKeys(this::editsWith);
    }
  }

  /** An empty line has no word to edit, so a letter with Alt may be the start of a command. */
  private boolean editsWith(String code) {
    return code.matches(getBuffer().length() == 0 ? "\\e[.<>]" : "\\e[\b!-\177]")
        && getKeys().getBound(code) != null;
  }

  private void bind(Binding action, String key) {
    Objects.requireNonNull(getKeyMaps().get(MAIN)).bind(action, key);
  }

  private boolean takeOrComplete() {
    refreshSuggestion();
    String rest = rest();
    if (rest.isEmpty()) {
      return expandOrComplete();
    }
    getBuffer().clear();
    getBuffer().write(suggested);
    return true;
  }

  /** Enter on an empty line also continues a lesson if nothing else is to do. */
  @Override
  protected boolean acceptLine() {
    if (getBuffer().length() == 0 && suggestion.get().equals(NEXT)) {
      getBuffer().write(NEXT);
      untyped = true;
    } else if (!suggested.isEmpty() && getBuffer().toString().equals(suggested + ".")) {
      getBuffer().cursor(getBuffer().length());
      getBuffer().backspace(); // the full stop was copied from the sentence of a task
    }
    return super.acceptLine();
  }

  @Override
  protected String finishBuffer() {
    boolean skips = untyped;
    untyped = false;
    return skips ? NEXT : super.finishBuffer();
  }

  /** The part of the suggestion after the typed text. */
  private String rest() {
    // In a view, users often type the colon again when its command line is already open.
    String typed = getBuffer().toString().replaceFirst("^:", "");
    boolean begun = suggested.startsWith(typed) && getBuffer().cursor() == getBuffer().length();
    return begun ? suggested.substring(typed.length()) : "";
  }

  /** Pasted lines stay in the input until the user presses Enter. */
  @Override
  public boolean beginPaste() {
    StringBuilder text = new StringBuilder();
    while (text.length() < PASTE_END.length()
        || text.indexOf(PASTE_END, text.length() - PASTE_END.length()) < 0) {
      int c = readCharacter();
      if (c < 0) {
        throw new EndOfFileException();
      }
      text.appendCodePoint(c);
    }
    text.setLength(text.length() - PASTE_END.length());
    getBuffer().write(PastedLines.clean(text.toString()));
    return true;
  }

  /** Several lines are saved one by one when they run, not as one history entry. */
  @Override
  protected String finish(String line) {
    return line.indexOf('\n') < 0 ? super.finish(line) : line;
  }

  @Override
  public AttributedString getDisplayedBufferWithPrompts(List<AttributedString> secondaryPrompts) {
    AttributedString shown = super.getDisplayedBufferWithPrompts(secondaryPrompts);
    if (lastDraw) {
      return shown;
    }
    AttributedStringBuilder all = new AttributedStringBuilder().append(shown);
    String rest = searchTerm != null ? "" : rest();
    if (!rest.isEmpty()) {
      all.styled(AttributedStyle.DEFAULT.faint(), rest);
    }
    // A menu of completions takes the rows below the input.
    if (status.length() > 0 && post == null && rows(all) < size.getRows()) {
      all.append("\n").append(status.columnSubSequence(0, Math.max(0, size.getColumns() - 1)));
    }
    return all.toAttributedString();
  }

  private int rows(AttributedStringBuilder text) {
    return text.columnSplitLength(Math.max(1, size.getColumns())).size();
  }

  @Override
  protected void doCleanup(boolean nl) {
    lastDraw = true;
    try {
      super.doCleanup(nl);
    } finally {
      lastDraw = false;
    }
    setBracketedPaste(true); // also for text that is pasted while a command runs
  }

  /**
   * Turns bracketed paste on or off, if the terminal supports it. JLine does that for each line
   * only.
   */
  void setBracketedPaste(boolean on) {
    if (isSet(Option.BRACKETED_PASTE) && !terminal.getType().startsWith(Terminal.TYPE_DUMB)) {
      terminal.writer().write(on ? "\033[?2004h" : "\033[?2004l");
      terminal.flush();
    }
  }

  @Override
  protected void handleSignal(Signal signal) {
    try {
      if (signal == Signal.WINCH) {
        locked(this::resized);
      } else {
        super.handleSignal(signal);
      }
    } catch (RuntimeException e) {
      LOG.error("drawing the input again after {}", signal, e); // the next key draws it
    }
  }

  /**
   * Draws the input again after a resize. Some terminals have wrapped its rows again and others
   * have not. So the beginning of the input is at least as many rows above the cursor as the
   * smaller count of both.
   */
  private void resized() {
    int before = cursorRow();
    super.handleSignal(Signal.WINCH);
    int up = rewraps ? cursorRow() : Math.min(before, cursorRow());
    terminal.writer().write((up > 0 ? "\033[" + up + "A" : "") + CLEAR_BELOW);
    display = new Rows(terminal);
    display.resize(size);
    redisplay();
  }

  private int cursorRow() {
    return display instanceof Rows rows ? rows.cursorRow() : 0;
  }

  @Override
  protected void redisplay(boolean flush) {
    locked(() -> {
      if (!(display instanceof Rows)) { // JLine makes one for each line
        display = new Rows(terminal);
        display.resize(size);
      }
      super.redisplay(flush);
    });
  }

  /** JLine's copy of the drawn text, which knows the cursor's row. */
  private static final class Rows extends Display {
    Rows(Terminal terminal) {
      super(terminal, false);
    }

    int cursorRow() {
      return cursorPos / Math.max(1, columns1);
    }
  }

  void locked(Runnable write) {
    lock.lock();
    try {
      write.run();
    } finally {
      lock.unlock();
    }
  }

  /** True while a line is being typed. Call it only under the lock. */
  boolean typing() {
    return reading;
  }

  /** Replaces the prompt and the status line. */
  void state(String ansi, AttributedString statusLine) {
    setPrompt(ansi);
    status = statusLine;
    if (reading) {
      redisplay();
    }
  }
}
