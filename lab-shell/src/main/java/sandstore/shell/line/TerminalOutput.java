package sandstore.shell.line;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Lists;
import com.google.common.collect.Queues;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jline.terminal.Size;
import org.jline.terminal.Terminal;
import org.jline.utils.AttributedString;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.Style;
import sandstore.shell.reply.WrappedLines;

/**
 * All output to the terminal goes through this class. Above are lines that stay. Below them are
 * rows that are redrawn: the bar and the status line while a command runs, or the input and the
 * status line while a line is typed. Thread-safe.
 *
 * <ul>
 *   <li>While a command runs, the cursor stays at the beginning of the first redrawn row. So these
 *       rows can be cleared after any resize.
 *   <li>No redrawn row is as wide as the terminal.
 * </ul>
 */
final class TerminalOutput {
  /** Lines that are printed while a view is open wait; only the newest are kept. */
  private static final int KEPT = 200;

  private static final String CLEAR_BELOW = "\r\033[J";
  private static final String UP = "\033[A";

  /** The prompt and the status line. */
  private static final int PROMPT_ROWS = 2;

  private static final int USUAL_COLUMNS = 80;

  /** A smaller terminal has no status line. */
  private static final int LEAST_COLUMNS = 40;

  private static final int LEAST_ROWS = 8;
  private static final String TOO_SMALL =
      "this terminal of %sx%s is too small for a status line, which takes %sx%s; the rest works";

  private final Terminal terminal;
  private final LabReader reader;
  private final Pager pager = new Pager();
  private final boolean redraws;
  private final boolean colours;
  private Size size;
  private boolean reportedTooSmall;

  /** The bar is the last of these rows. */
  private List<String> bar = List.of();

  private AttributedString status = AttributedString.EMPTY;

  /** The bar and the status line are drawn, and the cursor is at their beginning. */
  private boolean drawn;

  /** A view uses the whole terminal, so other lines wait. */
  private boolean viewOpen;

  /** The terminal shows typed keys itself, because the line editor has failed. */
  private boolean echoing;

  private final Queue<String> waitingLines = EvictingQueue.create(KEPT);

  /** Notes of jobs that the open view has not shown yet. */
  private final Queue<String> viewNotes = Queues.synchronizedQueue(EvictingQueue.create(KEPT));

  /**
   * @param redraws the terminal can move its cursor, and the user allows it
   */
  TerminalOutput(Terminal terminal, LabReader reader, boolean redraws, boolean colours) {
    this.terminal = terminal;
    this.reader = reader;
    this.redraws = redraws;
    this.size = terminal.getSize();
    this.colours = colours;
  }

  /** Width of the terminal; if that is not known, {@code $COLUMNS}, or 80. */
  int columns() {
    int columns = terminal.getSize().getColumns();
    return columns > 0 ? columns : columns(System.getenv("COLUMNS"));
  }

  static int columns(@Nullable String environment) {
    boolean set = environment != null && environment.matches("[1-9][0-9]{0,3}");
    return set ? Integer.parseInt(environment) : USUAL_COLUMNS;
  }

  /** Prints a line above the input or the bar. */
  void printAbove(String text) {
    printAbove(List.of(text));
  }

  void printAbove(List<String> texts) {
    reader.locked(() -> print(pager.admit(WrappedLines.lines(texts, columns()))));
  }

  /** The next command may page, if it prints a text to read. */
  void allowPaging() {
    reader.locked(() ->
        pager.begin(
            redraws && fits(terminal.getSize()) ? terminal.getSize().getRows() - PROMPT_ROWS : 0));
  }

  /** A text to read begins; see {@link Pager}. */
  void textBegins() {
    reader.locked(pager::textBegins);
  }

  /** Prints the next page, or all pages. */
  void turnPage(boolean all) {
    reader.locked(() -> print(pager.next(all)));
  }

  /** The number of lines that wait for their page. */
  int keptLines() {
    AtomicInteger count = new AtomicInteger();
    reader.locked(() -> count.set(pager.keptLines()));
    return count.get();
  }

  /** Prints a line for programs: it is never wrapped. */
  void printUnwrapped(String text) {
    reader.locked(() -> print(pager.admit(List.of(text))));
  }

  private void print(List<String> texts) {
    List<String> lines = colours ? texts : texts.stream().map(Style::strip).toList();
    if (lines.isEmpty()) {
      return;
    }

    if (viewOpen) {
      waitingLines.addAll(lines);
    } else if (reader.typing()) {
      reader.printAbove(AttributedString.fromAnsi(String.join("\n", lines)));
    } else {
      clear();
      lines.forEach(terminal.writer()::println);
      draw();
    }
  }

  /** Clears the screen, unless a view or a typed line is on it. */
  void clearScreen() {
    reader.locked(() -> {
      if (redraws && !viewOpen && !reader.typing()) {
        clear();
        terminal.writer().print("\033[H\033[2J");
        draw();
      }
    });
  }

  /** Removes the bar and the status line. */
  private void clear() {
    if (drawn) {
      terminal.writer().print(CLEAR_BELOW);
      drawn = false;
    }
  }

  private void draw() {
    AttributedString below = status();
    if (!viewOpen && !echoing && !reader.typing() && (!bar.isEmpty() || below.length() > 0)) {
      int room = Math.max(1, terminal.getSize().getRows() - PROMPT_ROWS);
      List<String> rows =
          new ArrayList<>(
              bar.isEmpty()
                  ? List.of("")
                  : bar.subList(Math.max(0, bar.size() - room), bar.size()));
      if (below.length() > 0) {
        rows.add(below.toAnsi());
      }
      terminal
          .writer()
          .print(
              String.join("\r\n", Lists.transform(rows, this::row))
                  + UP.repeat(rows.size() - 1)
                  + "\r");
      drawn = true;
    }
    terminal.flush();
  }

  /** JLine replaces some line characters, so text that fits is not changed. */
  private String row(String text) {
    AttributedString whole = AttributedString.fromAnsi(text);
    int room = Math.max(0, columns() - 1);
    return whole.columnLength() <= room ? text : whole.columnSubSequence(0, room).toAnsi();
  }

  private AttributedString status() {
    return redraws && fits(terminal.getSize()) ? status : AttributedString.EMPTY;
  }

  private static boolean fits(Size terminal) {
    return terminal.getColumns() >= LEAST_COLUMNS && terminal.getRows() >= LEAST_ROWS;
  }

  Queue<String> viewNotes() {
    return viewNotes;
  }

  boolean viewOpen() {
    return viewOpen;
  }

  /** Gives the whole terminal to a view while that runs. */
  void showView(Runnable view) {
    turnPage(true);
    reader.locked(() -> {
      noBar();
      clear();
      viewOpen = true;
      viewNotes.clear();
      terminal.flush();
    });
    try {
      view.run();
    } finally {
      reader.locked(() -> {
        viewOpen = false;
        print(List.copyOf(waitingLines));
        waitingLines.clear();
      });
    }
  }

  /** Draws the bar; not while a line is typed. */
  void bar(String text) {
    bar(List.of(), text);
  }

  /** The same below a chart. */
  void bar(List<String> chart, String text) {
    if (redraws) {
      reader.locked(() -> {
        bar =
            reader.typing() || viewOpen || text.isEmpty()
                ? List.of()
                : Stream.concat(chart.stream(), Stream.of(text))
                    .map(row -> colours ? row : Style.strip(row))
                    .toList();
        clear();
        draw();
      });
    }
  }

  void noBar() {
    if (!bar.isEmpty()) {
      bar("");
    }
  }

  /** A line is about to be typed at the cursor. */
  void begin() {
    bar = List.of();
    clear();
  }

  /** While the terminal shows typed keys itself, nothing is redrawn. */
  void setEcho(boolean now) {
    reader.locked(() -> {
      begin();
      echoing = now;
      terminal.flush();
    });
  }

  /** Updates the prompt and the status line. An empty status line is removed. */
  void state(String prompt, AttributedString line) {
    reader.refreshSuggestion();
    reader.locked(() -> {
      if (viewOpen) {
        return;
      }
      status = colours ? line : new AttributedString(line.toString());
      reader.state(colours ? prompt : Style.strip(prompt), status());
      if (redraws && !reader.typing()) {
        clear();
        draw();
      }
    });
  }

  /**
   * Returns true if the size has changed since the last call. Then the caller must call {@link
   * #state}.
   */
  boolean resized() {
    Size now = terminal.getSize();
    if (viewOpen || now.equals(size)) {
      return false;
    }
    reader.locked(() -> {
      size = now;
      if (redraws && !reportedTooSmall && !fits(now)) {
        reportedTooSmall = true;
        printAbove(TOO_SMALL.formatted(now.getColumns(), now.getRows(), LEAST_COLUMNS, LEAST_ROWS));
      }
    });
    return true;
  }

  /** Removes all redrawn rows. */
  void close() {
    reader.locked(() -> {
      status = AttributedString.EMPTY;
      begin();
      terminal.flush();
    });
  }
}
