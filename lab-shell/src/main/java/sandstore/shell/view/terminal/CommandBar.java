// SPDX-License-Identifier: Apache-2.0
package sandstore.shell.view.terminal;

import com.google.common.collect.Iterables;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jline.reader.LineReader;
import org.jline.terminal.Terminal;
import org.jspecify.annotations.Nullable;
import sandstore.lab.LabSession;
import sandstore.lab.card.Card;
import sandstore.lab.health.ClockAdvice;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.MarkedLine;
import sandstore.lab.syntax.Statement;
import sandstore.shell.view.draw.Canvas;
import sandstore.shell.view.draw.Ink;

/**
 * The command line inside a view. It runs the entered lines one after the other.
 *
 * <p>Only the view's thread uses it. The editor, the commands and the lesson have other threads,
 * which send it a {@link ScreenMessage} for each change.
 */
public final class CommandBar implements AutoCloseable {
  private static final int MAX_WAITING = 200;
  private static final long BLOCKED_NANOS = TimeUnit.SECONDS.toNanos(2);

  private final LabSession lab;
  private final ScreenInbox inbox;
  private final CardPoller cards;
  private final CommandEditor editor;
  private final CommandOutput output;
  private final ActionRunner actions;
  private final Queue<ScreenMessage.LineEntered> waiting = new ArrayDeque<>();
  private Queue<String> notes = new ArrayDeque<>();
  private Card card = Card.NONE;
  private @Nullable RunningLine running;

  /** Is done when the line that starts the lesson has run. */
  private CompletableFuture<Boolean> firstLine = CompletableFuture.completedFuture(true);

  /** A lesson has been active, or has failed to start. */
  private boolean lessonTried;

  private long frozenAt;
  private long unblockedNanos = System.nanoTime();
  private boolean left;
  private boolean playing;
  private boolean acted;

  private record RunningLine(LineWorker worker, CompletableFuture<Boolean> done) {}

  /**
   * Makes a closed command line.
   *
   * @param type of the real terminal
   * @param readers makes a line reader like the prompt's
   * @param scrollback gets what the prompt must show, too: all of a lesson, and the replies of jobs
   *     that end after the view. It must be thread-safe
   */
  public CommandBar(
      LabSession lab,
      String type,
      Function<Terminal, LineReader> readers,
      Consumer<String> scrollback) {
    this.lab = lab;
    this.inbox = new ScreenInbox(message -> CommandOutput.printLate(message, scrollback));
    this.cards = new CardPoller(lab, inbox);
    this.editor = new CommandEditor(type, readers, inbox);
    this.output = new CommandOutput(scrollback);
    this.actions = new ActionRunner(lab, inbox, output::beginAction);
    lab.showCards(true);
    cards.start();
  }

  /**
   * Runs a first line that brings up a card. The view closes when no card is left. Call it before
   * the view opens.
   */
  public void playLesson(String line, int columns) {
    playing = true;
    output.keepAll();
    editor.resize(columns);
    firstLine = new CompletableFuture<>();
    waiting.add(new ScreenMessage.LineEntered(line, firstLine));
  }

  /**
   * Adds replies that belong to no command, such as a remark of the lesson, to the replies. Any
   * thread may use the result.
   */
  public Consumer<Reply> announcer() {
    return reply -> inbox.send(new ScreenMessage.Announced(reply));
  }

  /** Also shows the lines that arrive in this thread-safe queue. */
  public void showNotes(Queue<String> queue) {
    notes = queue;
  }

  /** Sets what runs before a lesson's text goes to the scrollback. */
  public void beforeLessonText(Runnable action) {
    output.beforeLessonText(action);
  }

  /**
   * After {@link #close}: the thread of a typed command that still runs. An interrupt stops the
   * command.
   */
  public Optional<Thread> unfinished() {
    return Optional.ofNullable(running).map(line -> line.worker().thread());
  }

  CommandEditor editor() {
    return editor;
  }

  CommandOutput output() {
    return output;
  }

  ActionRunner actions() {
    return actions;
  }

  Card card() {
    return card;
  }

  List<String> commandNames() {
    return lab.commands();
  }

  /** Whether a typed command or an action runs. */
  boolean isBusy() {
    return running != null || actions.isBusy();
  }

  /** Whether the view was opened for a lesson or a quiz. */
  boolean isPlaying() {
    return playing;
  }

  /** Runs a line as if it had been typed. */
  void enter(String line) {
    enqueue(new ScreenMessage.LineEntered(line, new CompletableFuture<>()));
  }

  /**
   * Goes to the next or the previous card, if there is one. It does not wait for a running command,
   * because it would then pass a card that the reader has not seen.
   */
  void turn(boolean onward) {
    String line = onward ? card.onward() : card.back();
    if (running == null) {
      output.replies().dismiss();
      if (!line.isEmpty()) {
        enter(line);
      }
    }
  }

  /** Answers the open question. The second half of a double click must not answer the next one. */
  void answer(String letter) {
    if (running == null && card.asks()) {
      editor.discard();
      enter("answer " + letter);
    }
  }

  /** Opens the line and forgets the last reply. */
  void open() {
    left = false;
    output.clear();
    editor.start(firstLine);
  }

  /** Ctrl-C: clears the line, stops the running command, and drops the lines that wait for it. */
  void interrupt() {
    editor.discard();
    dropWaiting();
    if (running != null) {
      running.worker().stop();
    }
  }

  /**
   * Order of the event at which the view is frozen; 0 = live. {@code why} then asks about that
   * event.
   */
  void frozenAt(long order) {
    frozenAt = order;
  }

  /**
   * Handles the messages of other threads. Returns whether a command has ended, or the card has
   * changed.
   */
  boolean receive() {
    boolean ended = false;
    for (ScreenMessage message : inbox.take()) {
      handle(message);
      ended |=
          message instanceof ScreenMessage.LineFinished
              || message instanceof ScreenMessage.CardChanged
              || message instanceof ScreenMessage.ActionEnded;
    }
    if (running == null && !waiting.isEmpty()) {
      start(waiting.remove());
    }
    return ended;
  }

  private void handle(ScreenMessage message) {
    if (message instanceof ScreenMessage.LineEntered entered) {
      enqueue(entered);
    } else if (message instanceof ScreenMessage.EditorLeft) {
      left = true;
    } else if (message instanceof ScreenMessage.ArrowPressed arrow) {
      turn(arrow.right());
    } else if (message instanceof ScreenMessage.CommandBegun begun) {
      boolean turns = !firstLine.isDone() || turns(begun.line(), card);
      acted |= !turns && !begun.line().matches("(why|help|hint|watch|course)\\b.*");
      output.begin(begun.line(), turns);
    } else if (message instanceof ScreenMessage.CommandReplied replied) {
      output.accept(replied);
    } else if (message instanceof ScreenMessage.CommandEnded ended) {
      output.end(ended.outcome());
      // The card of another process may come after the end of the command.
      lessonTried |= !firstLine.isDone() && (ended.outcome().status() != 0 || lab.host().isEmpty());
    } else if (message instanceof ScreenMessage.LineFinished finished) {
      Objects.requireNonNull(running).done().complete(true);
      running = null;
      left |= finished.leaves();
      output.arrive(card);
    } else if (message instanceof ScreenMessage.Announced announced) {
      output.announce(announced.reply());
    } else if (message instanceof ScreenMessage.CardChanged changed) {
      follow(changed.card());
    } else if (message instanceof ScreenMessage.ActionReplied replied) {
      output.addActionReply(replied.text());
      actions.replied(replied.line(), replied.text());
    } else if (message instanceof ScreenMessage.ActionEnded ended) {
      output.endAction();
      actions.ended(ended.line());
    }
  }

  private void enqueue(ScreenMessage.LineEntered entered) {
    if (withoutColon(entered.text()).isEmpty() && !card.isEmpty()) {
      entered.done().complete(true);
      turn(true);
    } else if (running == null && waiting.isEmpty()) {
      output.clear(); // a line that was typed ahead keeps the unread reply before it
      start(entered);
    } else if (waiting.size() < MAX_WAITING) {
      waiting.add(entered);
    } else {
      drop(entered);
    }
  }

  private void start(ScreenMessage.LineEntered entered) {
    String text = withoutColon(entered.text());
    LineWorker worker = new LineWorker(lab, inbox, cards, text, frozenAt, editor.history());
    running = new RunningLine(worker, entered.done());
    worker.thread().start();
  }

  private void dropWaiting() {
    Iterables.consumingIterable(waiting).forEach(this::drop);
  }

  private void drop(ScreenMessage.LineEntered entered) {
    output.add("not run: " + Style.sanitize(entered.text()));
    entered.done().complete(false);
  }

  private void follow(Card now) {
    if (!now.suggestion().equals(card.suggestion())) {
      editor.showNewSuggestion();
    }
    if (beginsLesson(now)) {
      output.replies().forget();
    }
    card = now;
    lessonTried |= !now.isEmpty();
    output.inLesson(!now.isEmpty());
  }

  /** Whether this card follows a card of another lesson, or of another run of the same one. */
  private boolean beginsLesson(Card now) {
    return !now.isEmpty()
        && (!now.where().name().equals(card.where().name())
            || (now.number() == 1 && card.number() > 1 && !now.earlier() && !card.earlier()));
  }

  /** Whether the lesson below the picture did not start, or the learner has quit it. */
  boolean lessonEnded() {
    return playing && running == null && lessonTried && card.isEmpty();
  }

  /** Returns true once after the user has left the line. */
  boolean takeLeft() {
    boolean was = left;
    left = false;
    return was;
  }

  /** Returns true once after a typed command has begun that may change the cluster. */
  boolean takeActed() {
    boolean was = acted;
    acted = false;
    return was;
  }

  /** Whether the line only leads from this card to another. */
  static boolean turns(String line, Card card) {
    return !card.isEmpty()
        && line.matches("next|back|task|course|(answer )?[a-zA-Z]|(lesson|puzzle) start \\S+");
  }

  /** In a lesson, {@code quit} ends the lesson. */
  static boolean leaves(String line, boolean inLesson) {
    return line.equals("q") || line.equals("exit") || (line.equals("quit") && !inLesson);
  }

  /** Users often type the colon again when the line is already open. */
  static String withoutColon(String typed) {
    return typed.strip().replaceFirst("^:\\s*", "");
  }

  static String asOf(String line, long order) {
    List<Statement> typed = new MarkedLine(line).statements();
    boolean asks = typed.size() == 1 && asksForNow(typed.get(0));
    return asks && order > 0 ? line + " --at e" + order : line;
  }

  private static boolean asksForNow(Statement statement) {
    return statement.runs("why")
        && !statement.background()
        && !statement.values().isEmpty()
        && statement.values().stream().noneMatch(word -> word.startsWith("--at"));
  }

  /** Draws the last reply, and the line below it. */
  Canvas draw(int width, int mostRows) {
    editor.resize(width);
    Iterables.consumingIterable(notes).forEach(output::note);
    TerminalCells typed = editor.cells();
    Canvas canvas = output.draw(status(), width, mostRows, typed.rowsUsed());
    editor.draw(canvas, typed);
    return canvas;
  }

  /** Draws the line below a card. While nothing is typed, it says what runs. */
  Canvas drawLine(int width, boolean typing) {
    Iterables.consumingIterable(notes).forEach(output::note);
    editor.resize(width);
    TerminalCells typed = editor.cells();
    String status = typing ? status() : "";
    boolean edits = typing && (status.isEmpty() || !editor.begun().isEmpty());
    Canvas canvas = new Canvas(width, (edits ? typed.rowsUsed() : 0) + (status.isEmpty() ? 0 : 1));
    editor.draw(canvas, typed);
    if (!status.isEmpty()) {
      canvas.row(0, ' ', Ink.PLAIN);
      canvas.fitted(0, 0, status, width, Ink.DIM);
    }
    return canvas;
  }

  /** What runs and what waits; empty if nothing does. */
  private String status() {
    String next = waiting.isEmpty() ? "" : "  then: " + Style.sanitize(waiting.element().text());
    if (output.activity().isEmpty() || !ClockAdvice.holdsClient(lab.view())) {
      unblockedNanos = System.nanoTime();
    } else if (System.nanoTime() - unblockedNanos >= BLOCKED_NANOS) {
      return "… the client waits for a held message  (Ctrl-C stops it)" + next;
    }
    return output.activity().isEmpty()
        ? ""
        : "… " + output.activity() + "  (Ctrl-C stops it)" + next;
  }

  @Override
  public void close() {
    lab.showCards(false);
    cards.close();
    editor.close();
    output.redirectToPrompt();
    while (!inbox.closeIfEmpty()) {
      inbox.take().forEach(this::handle);
      output.redirectToPrompt();
    }
    dropWaiting();
    actions.close();
  }
}
