package sandstore.shell.line;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.reply.Reply;
import sandstore.lab.reply.ScreenResult;
import sandstore.lab.reply.Style;
import sandstore.shell.reply.ReplyPrinter;
import sandstore.shell.reply.TransferRate;

/** Prints replies at the prompt, with colours and a progress bar. */
final class PromptPrinter implements ReplyPrinter {
  /** Shorter tasks show no bar. */
  private static final long QUIET_NANOS = 150_000_000L;

  private static final long CAUSE_NANOS = 1_000_000_000L;
  private static final long FRAME_NANOS = 66_000_000L;

  private final TerminalOutput output;
  private final LongSupplier nanos;
  private final FullScreen views;
  private @Nullable Task task;
  private Reply.@Nullable Result fullScreenResult;

  /** The running command, while it has printed nothing; else empty. */
  private String silentCommand = "";

  private long silentSinceNanos;
  private final List<Reply> deferred = new ArrayList<>();
  private long deferredAtNanos;
  private Runnable beforeDeferred = () -> {};

  private static final class Task {
    final TransferRate rate;
    final long started;
    Reply.Progress last;
    long drawn;

    Task(Reply.Progress first, long now) {
      rate = new TransferRate(now, first.done());
      started = now;
      last = first;
      drawn = now;
    }
  }

  PromptPrinter(TerminalOutput output, FullScreen views, LongSupplier nanos) {
    this.output = output;
    this.views = views;
    this.nanos = nanos;
  }

  /** A command starts. */
  synchronized void started(String line) {
    silentCommand = line;
    silentSinceNanos = nanos.getAsLong();
  }

  /**
   * Takes a reply that belongs to no command, such as the tick of a check. A lesson sees an event
   * before the command or job that caused it replies. So the tick waits for that reply.
   */
  synchronized void defer(Reply reply) {
    deferred.add(reply);
    deferredAtNanos = nanos.getAsLong();
  }

  /**
   * Takes a reply of a job. If a command has just begun, it may be the cause, and replies first.
   */
  synchronized void acceptFromJob(Reply reply) {
    boolean justBegun =
        !silentCommand.isEmpty() && nanos.getAsLong() - silentSinceNanos < CAUSE_NANOS;
    if (justBegun && !(reply instanceof Reply.Progress)) {
      defer(reply);
    } else {
      accept(reply);
    }
  }

  /** Sets what prints the delayed news, because they are the cause of a tick. */
  synchronized void beforeDeferred(Runnable action) {
    beforeDeferred = action;
  }

  /** Prints the deferred replies now, so that they stand above later output. */
  synchronized void printDeferred() {
    if (!deferred.isEmpty()) {
      beforeDeferred.run();
    }
    deferred.forEach(this::print);
    deferred.clear();
  }

  @Override
  public synchronized void accept(Reply reply) {
    endSilence();
    ScreenResult asked = ScreenResult.of(reply);
    boolean ofLesson = asked instanceof ScreenResult.LessonProse;
    if (reply instanceof Reply.Result result
        && !result.json()
        && (ofLesson || asked instanceof ScreenResult.LongText)) {
      output.textBegins();
    }
    if (ofLesson) {
      printDeferred(); // they belong to the text above
    } else if (reply instanceof Reply.Note note) {
      output.viewNotes().add(note.text());
    }
    print(reply);
  }

  private void print(Reply reply) {
    if (reply instanceof Reply.Result result) {
      if (!result.json() && views.wants(result)) {
        fullScreenResult = result;
      } else if (result.json()) {
        output.printUnwrapped(JsonLines.line(result));
      } else if (ScreenResult.of(result) instanceof ScreenResult.ClearScreen) {
        output.clearScreen();
      } else {
        output.printAbove(views.lines(result, output.columns()));
      }
    } else if (reply instanceof Reply.Note note) {
      output.printAbove(Style.DIM.of(note.text()));
    } else if (reply instanceof Reply.Progress progress) {
      progress(progress, nanos.getAsLong());
    }
  }

  /** Returns the result that needs the whole terminal, once. */
  synchronized Optional<Reply.Result> takeFullScreenResult() {
    Optional<Reply.Result> result = Optional.ofNullable(fullScreenResult);
    fullScreenResult = null;
    return result;
  }

  private void progress(Reply.Progress progress, long now) {
    if (progress.total() > 0 && progress.done() >= progress.total()) {
      endTask();
      return;
    }
    Task current = task;
    if (current == null || !current.last.task().equals(progress.task())) {
      endTask();
      task = new Task(progress, now);
      return;
    }
    current.last = progress;
    if (now - current.started >= QUIET_NANOS && now - current.drawn >= FRAME_NANOS) {
      draw(current, now);
    }
  }

  /** Redraws the bar, so that a transfer without progress is visible. */
  synchronized void tick() {
    Task current = task;
    long now = nanos.getAsLong();
    if (current != null && now - current.started >= QUIET_NANOS) {
      draw(current, now);
    } else if (!silentCommand.isEmpty()) {
      double seconds = (now - silentSinceNanos) / 1e9;
      output.bar(ProgressBar.waiting(silentCommand, seconds, output.columns()));
    } else if (now - deferredAtNanos >= QUIET_NANOS) {
      printDeferred();
    }
  }

  private void draw(Task current, long now) {
    current.rate.at(now, current.last.done());
    current.drawn = now;
    output.bar(
        current.last.chart(),
        ProgressBar.draw(current.last, current.rate.perSecond(), output.columns()));
  }

  private void endTask() {
    if (task != null) {
      task = null;
      output.noBar();
    }
  }

  private void endSilence() {
    if (!silentCommand.isEmpty()) {
      silentCommand = "";
      output.noBar();
    }
  }

  @Override
  public synchronized void ended(CommandResult outcome) {
    endSilence();
    endTask();
    output.printAbove(ReplyPrinter.failure(outcome));
    printDeferred();
  }
}
