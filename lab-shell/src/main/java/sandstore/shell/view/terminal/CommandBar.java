package sandstore.shell.view.terminal;

import com.google.common.collect.EvictingQueue;
import com.google.common.collect.Iterables;
import com.google.common.collect.Queues;
import com.googlecode.lanterna.TerminalPosition;
import java.io.IOError;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jline.reader.EndOfFileException;
import org.jline.reader.LineReader;
import org.jline.reader.UserInterruptException;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import sandstore.lab.LabSession;
import sandstore.lab.SidePanel;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.shell.input.EnteredText;
import sandstore.shell.reply.ReplyPrinter;
import sandstore.shell.reply.WrappedLines;
import sandstore.shell.view.ViewCatalog;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;
import sandstore.shell.view.screen.LessonTranscript;

/**
 * The command line inside a view. It is a JLine reader, with completion and history, on a terminal
 * in memory; its cells are copied into the view. Its own thread reads and runs the lines. Replies
 * are collected until they are drawn.
 */
public final class CommandBar implements AutoCloseable, ReplyPrinter {
  private static final Logger LOG = LoggerFactory.getLogger(CommandBar.class);
  private static final int KEPT = 400;
  private static final int MOST_FAILURES = 3;
  private static final int CONTROL_C = 3;

  private final LabSession lab;
  private final MemoryTerminal terminal;
  private final Function<Terminal, LineReader> readers;
  private final Consumer<String> scrollback;
  private final Queue<String> answer = Queues.synchronizedQueue(EvictingQueue.create(KEPT));
  private final AtomicReference<@Nullable String> requestedView = new AtomicReference<>();
  private final AtomicReference<@Nullable String> requestedNode = new AtomicReference<>();
  private @Nullable Thread thread;
  private Queue<String> notes = new ArrayDeque<>();
  private final JobReplies jobReplies = new JobReplies(this);
  private final JobReplies announcements =
      new JobReplies(reply -> transcribe(ActionRunner.text(reply)));
  private Runnable beforeLessonText = () -> {};
  private String suggested = "";
  private TerminalPosition cursor = TerminalPosition.TOP_LEFT_CORNER;
  private volatile String running = "";
  private volatile String ran = "";
  private volatile List<String> failure = List.of();

  /** The reply is shown in the lesson's panel. */
  private volatile boolean shownInLesson;

  private final AtomicBoolean lessonChanged = new AtomicBoolean();

  /** Ctrl-C was pressed since a line was entered. */
  private volatile boolean stopped;

  private volatile String progress = "";
  private volatile long frozenAt;
  private final AtomicBoolean closed = new AtomicBoolean();
  private volatile boolean closing;
  private final ActionRunner actions;

  /** Present while a lesson is played below the picture. */
  private @Nullable LessonTranscript transcript;

  private String firstLine = "";
  private boolean lessonSeen;
  private volatile boolean startFailed;

  /**
   * Makes a closed command line.
   *
   * @param type of the real terminal
   * @param readers makes a line reader like the prompt's
   * @param scrollback gets what the prompt must show, too: all of a lesson, and the replies of jobs
   *     that end after the view
   */
  public CommandBar(
      LabSession lab,
      String type,
      Function<Terminal, LineReader> readers,
      Consumer<String> scrollback) {
    this.lab = lab;
    this.terminal = new MemoryTerminal(type);
    this.readers = readers;
    this.scrollback = scrollback;
    this.actions =
        new ActionRunner(
            lab,
            line -> echo(line, scrollback),
            lines -> {
              lines.forEach(scrollback);
              transcribe(lines);
            });
  }

  /**
   * Shows all replies as a lesson below the picture, and runs a first line. Call it before the view
   * opens.
   */
  public void playLesson(String line, int columns) {
    transcript = new LessonTranscript(columns);
    firstLine = line;
    terminal.resize(columns);
  }

  /** Adds a reply that belongs to no command, such as a met check, to the lesson's text. */
  public void announce(Reply reply) {
    announcements.accept(reply);
  }

  private void transcribe(List<String> lines) {
    if (transcript != null) {
      transcript.add(lines);
    }
  }

  private void echo(String line, Consumer<String> prompt) {
    prompt.accept(": " + Style.sanitize(line));
    if (transcript != null) {
      transcript.begin(line);
    }
  }

  @Nullable LessonTranscript transcript() {
    return transcript;
  }

  ActionRunner actions() {
    return actions;
  }

  /** Whether the lesson below the picture did not start, or the learner has quit it. */
  boolean lessonEnded() {
    if (transcript == null || !running.isEmpty()) {
      return false;
    }
    boolean active = !lab.position().isEmpty();
    lessonSeen |= active;
    return !active && (lessonSeen || startFailed);
  }

  /**
   * After {@link #close}: the thread of a typed command that still runs. An interrupt stops the
   * command.
   */
  public Optional<Thread> unfinished() {
    return Optional.ofNullable(thread).filter(unused -> !running.isEmpty());
  }

  /** Also shows the lines that arrive in this thread-safe queue. */
  public void showNotes(Queue<String> queue) {
    notes = queue;
  }

  /** Sets what runs before a lesson's text goes to the scrollback. */
  public void beforeLessonText(Runnable action) {
    beforeLessonText = action;
  }

  /** Opens the line and forgets the last reply. */
  void open() {
    closed.set(false);
    answer.clear();
    if (thread == null) {
      Terminal inner = terminal.open();
      Thread reading = new Thread(() -> readAndRun(inner), "command line");
      reading.setDaemon(true);
      thread = reading;
      reading.start();
    }
  }

  void resize(int terminalWidth) {
    terminal.resize(terminalWidth);
  }

  /** Ctrl-C: stops the running command, or clears the line. */
  void interrupt() {
    Thread reading = thread;
    stopped = true;
    if (!running.isEmpty() && reading != null) {
      reading.interrupt();
    } else {
      terminal.interrupt();
    }
  }

  /** Esc: clears the line. A running command goes on. */
  void abandon() {
    if (running.isEmpty()) {
      interrupt();
    }
  }

  void type(int c) {
    if (c == CONTROL_C) {
      interrupt();
    } else {
      terminal.type(c);
    }
  }

  private void readAndRun(Terminal inner) {
    LineReader reader = readers.apply(inner);
    Predicate<String> leaves = line -> leaves(line, !lab.position().isEmpty());
    EnteredText entered =
        new EnteredText(this::run, () -> stopped, leaves, this, reader.getHistory()::add);
    if (!firstLine.isEmpty()) {
      CommandResult outcome = execute(firstLine);
      ended(outcome);
      startFailed = outcome.status() != 0;
    }
    int failures = 0;
    while (!closing && failures < MOST_FAILURES) {
      try {
        MemoryTerminal.clear(inner);
        String line = withoutColon(reader.readLine(": "));
        MemoryTerminal.clear(inner);
        answer.clear();
        if (line.isEmpty() && transcript != null) {
          transcript.turnPage(1);
        }
        stopped = false;
        shownInLesson = false;
        closed.set(!entered.run(line));
        failures = 0;
      } catch (UserInterruptException cleared) {
        var unused = Thread.interrupted();
      } catch (EndOfFileException left) {
        closed.set(true);
      } catch (InterruptedException | RuntimeException | IOError e) {
        failures++;
        if (!closing) {
          LOG.error("the command line of a view", e);
          addReplyLine(
              "the command line failed; the line was not run (details: lab.log in the home folder)");
        }
      }
    }
  }

  /** In a lesson, {@code quit} ends the lesson. */
  static boolean leaves(String line, boolean inLesson) {
    return line.equals("q") || line.equals("exit") || (line.equals("quit") && !inLesson);
  }

  /** Users often type the colon again when the line is already open. */
  static String withoutColon(String typed) {
    return typed.strip().replaceFirst("^:\\s*", "");
  }

  /**
   * Order of the event at which the view is frozen; 0 = live. {@code why} then asks about that
   * event.
   */
  void frozenAt(long order) {
    frozenAt = order;
  }

  static String asOf(String line, long order) {
    boolean asks = line.matches("why\\s[^;&]*") && !line.contains(" --at");
    return asks && order > 0 ? line + " --at e" + order : line;
  }

  private CommandResult run(String line) {
    echo(line, this::keep);
    return execute(line);
  }

  private CommandResult execute(String line) {
    jobReplies.hold();
    announcements.hold();
    running = line;
    ran = line;

    AtomicBoolean returned = new AtomicBoolean();
    try {
      return lab.run(
          asOf(line, frozenAt), reply -> (returned.get() ? jobReplies : this).accept(reply));
    } finally {
      returned.set(true);
      jobReplies.release();
      announcements.release();
      running = "";
      progress = "";
      var unused = Thread.interrupted(); // Ctrl-C was for the command
    }
  }

  @Override
  public void ended(CommandResult outcome) {
    failure = ReplyPrinter.failure(outcome).stream().map(Style::strip).toList();
    ReplyPrinter.failure(outcome).forEach(this::addReplyLine);
    if (outcome.status() == 0 && answer.isEmpty() && !shownInLesson) {
      answer.add("done: " + ran);
    }
  }

  @Override
  public void accept(Reply reply) {
    if (reply instanceof Reply.Result result) {
      progress = ""; // its task has ended
      if (result.kind().equals("watch")) {
        requestedView.set(requestedView(result, lab.sidePanel()));
      } else if (result.kind().equals("lesson") && !lab.sidePanel().isEmpty()) {
        shownInLesson = true; // it is in the lesson's pane
        lessonChanged.set(true);
        beforeLessonText.run();
        announcements.release(); // they belong to the text above

        result.text().forEach(this::keep);
        transcribe(result.text());
      } else if (result.kind().equals("as")) {
        requestedNode.set(String.valueOf(result.fields().get("node")));
      } else {
        result.text().forEach(this::addReplyLine);
      }
    } else if (reply instanceof Reply.Note note) {
      addReplyLine(note.text());
    } else if (reply instanceof Reply.Progress p) {
      progress = p.task() + " " + p.amount() + " " + p.detail();
    }
  }

  /** Adds a line to the reply. */
  private void addReplyLine(String text) {
    answer.add(Style.strip(text));
    transcribe(List.of(text));
    keep(text);
  }

  private void keep(String text) {
    if (closing || transcript != null || !lab.position().isEmpty()) {
      scrollback.accept(text);
    }
  }

  /** The live view that a reply of {@code watch} asks for. */
  public static String requestedView(Reply.Result watch, SidePanel lesson) {
    return Boolean.FALSE.equals(watch.fields().get("named")) && lesson.view().isEmpty()
        ? ViewCatalog.FIRST
        : String.valueOf(watch.fields().get("view"));
  }

  /** The view that a command asked for, once. */
  Optional<String> requestedView() {
    return Optional.ofNullable(requestedView.getAndSet(null));
  }

  /** The node of the command {@code as}, once; an empty text for none. */
  Optional<String> requestedNode() {
    return Optional.ofNullable(requestedNode.getAndSet(null));
  }

  /** Returns true once after the lesson has replied in its panel. */
  boolean shownInLesson() {
    return lessonChanged.getAndSet(false);
  }

  /** Returns true once after the user has left the line. */
  boolean closed() {
    return closed.getAndSet(false);
  }

  /** Draws the last reply, and the line below it. */
  Canvas draw(int width, int mostRows) {
    followSuggestion();
    Iterables.consumingIterable(notes).forEach(note -> answer.add(Style.strip(note)));
    List<String> lines =
        new ArrayList<>(WrappedLines.lines(List.copyOf(answer), Math.max(8, width - 2)));
    if (!running.isEmpty()) {
      lines.add(waiting());
    }
    TerminalCells typed = terminal.cells();
    String failed =
        WrappedLines.lines(failure, Math.max(8, width - 2)).stream().findFirst().orElse("");
    Canvas canvas = ReplyPane.draw(lines, failed, width, mostRows, typed.rowsUsed());
    drawLine(canvas, typed);
    return canvas;
  }

  private String waiting() {
    return "… " + (progress.isEmpty() ? running : progress) + "  (Ctrl-C stops it)";
  }

  private void drawLine(Canvas canvas, TerminalCells typed) {
    int top = canvas.height() - typed.rowsUsed();
    typed.draw(canvas, top);
    cursor =
        new TerminalPosition(
            Math.min(typed.cursor().getColumn(), canvas.width() - 1),
            top + typed.cursor().getRow());
  }

  /** Draws the lesson's text, and the line below it. */
  Canvas drawLesson(int width, int rows, SidePanel panel, boolean typing) {
    followSuggestion();
    Iterables.consumingIterable(notes).forEach(note -> transcribe(List.of(note)));
    Canvas canvas = new Canvas(width, rows);
    TerminalCells typed = terminal.cells();
    Objects.requireNonNull(transcript).draw(canvas.rows(0, rows - typed.rowsUsed()), panel, typing);
    drawLine(canvas, typed);
    if (!typing || !running.isEmpty()) {
      canvas.row(rows - 1, ' ', Ink.PLAIN);
      canvas.text(
          0,
          rows - 1,
          typing
              ? waiting()
              : "Keys act on the picture now. Enter: type a command  ?: help  0 to 6: views",
          typing ? Ink.DIM : Ink.WARN);
    }
    return canvas;
  }

  /** Draws the line again if the suggestion has changed. */
  private void followSuggestion() {
    String now = lab.sidePanel().suggestion();
    if (!now.equals(suggested)) {
      suggested = now;
      terminal.redraw();
    }
  }

  /** The cursor on the canvas of the last {@link #draw}. */
  TerminalPosition cursor() {
    return cursor;
  }

  @Override
  public void close() {
    Thread reading = thread;
    closing = true;
    actions.close();
    terminal.close();
    if (reading != null && running.isEmpty()) {
      reading.interrupt();
    }
  }
}
