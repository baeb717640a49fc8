package sandstore.lab;

import com.google.common.collect.EvictingQueue;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.JobStatus;
import sandstore.lab.reply.Reply;
import sandstore.lab.syntax.LineLimits;
import sandstore.wire.transport.DaemonThreads;

/**
 * A command on a thread of its own. It runs in the foreground until {@link Jobs} gives it a number,
 * and in the background from then on. Safe for use by any thread.
 */
public final class Job {
  /** Reused, because each file command of a script needs one. */
  private static final Executor THREADS = Executors.newCachedThreadPool(new DaemonThreads("job"));

  private static final int KEPT_RESULTS = 100;

  private final String source;
  private final Function<Consumer<Reply>, CommandResult> work;
  private final Consumer<Reply> replies;
  private final CompletableFuture<CommandResult> result = new CompletableFuture<>();
  private volatile int number;
  private volatile Reply.Progress progress;
  private final Queue<Reply.Result> results = EvictingQueue.create(KEPT_RESULTS);
  private volatile boolean keepsResults;

  private boolean ended;
  private @Nullable Thread thread;
  private boolean interruptPending;

  Job(String source, Function<Consumer<Reply>, CommandResult> work, Consumer<Reply> replies) {
    this.source = source;
    this.work = work;
    this.replies = replies;
    this.progress = new Reply.Progress(source, 0, 0, "", "");
  }

  void start() {
    THREADS.execute(this::work);
  }

  /** Returns false, and keeps no number, if the command has ended already. */
  synchronized boolean moveToBackground(int assigned, boolean keepResults) {
    if (!ended) {
      number = assigned;
      keepsResults = keepResults;
    }
    return !ended;
  }

  private void work() {
    begin();
    CommandResult end = new CommandResult(70, "the command ended with an internal error", "");
    try {
      end = work.apply(this::onReply);
    } finally {
      finish(end);
    }
  }

  /** Reports the end first, so that no waiter can exit before the report. */
  private void finish(CommandResult outcome) {
    synchronized (this) {
      ended = true;
      thread = null;
      interruptPending = Thread.interrupted();
    }
    CommandResult end = outcome;
    try {
      if (number > 0) {
        end = new CommandResult(end.status(), end.stoppedAs("cancelled"), end.hint());
        report(end);
      }
    } finally {
      result.complete(end);
    }
  }

  private void report(CommandResult end) {
    String how =
        end.status() == 0
            ? "done: " + source
            : end.outcome() + ": " + source + ": " + end.message();
    note(" " + how, Optional.of(end));
    if (!end.hint().isEmpty()) {
      replies.accept(new Reply.Note("  " + end.hint()));
    }
  }

  void reportStart() {
    note(": " + source, Optional.empty());
  }

  private void note(String text, Optional<CommandResult> end) {
    replies.accept(
        new Reply.Note(
            "job " + number + LineLimits.shorten(text), Optional.of(new JobStatus(number, end))));
  }

  private synchronized void begin() {
    thread = Thread.currentThread();
    if (interruptPending) {
      Thread.currentThread().interrupt();
    }
  }

  /** In the background, progress is only stored, so that it does not disturb the prompt. */
  private void onReply(Reply reply) {
    if (reply instanceof Reply.Progress moved) {
      progress = moved;
      if (number > 0) {
        return;
      }
    } else if (keepsResults
        && reply instanceof Reply.Result answer
        && !answer.kind().equals("failure")) {
      synchronized (this) {
        results.add(answer);
      }
    }
    replies.accept(reply);
  }

  /** Whether its thread waits for another thread now. */
  synchronized boolean isBlocked() {
    return thread != null && thread.getState() != Thread.State.RUNNABLE;
  }

  /** Whether the ended command has left an interrupt unhandled. */
  synchronized boolean isInterruptPending() {
    return interruptPending;
  }

  /** The last results that were kept, unless this consumer has received them already. */
  synchronized List<Reply.Result> resultsMissedBy(Consumer<Reply> consumer) {
    return consumer.equals(replies) ? List.of() : List.copyOf(results);
  }

  /** From 1, in the order of starting. */
  public int number() {
    return number;
  }

  /** What was typed, without the ampersand. */
  public String source() {
    return source;
  }

  public boolean running() {
    return !result.isDone();
  }

  /** Bytes moved so far; 0 for a job that moves none. */
  public long bytes() {
    Reply.Progress now = progress;
    return now.unit().equals("bytes") ? now.done() : 0;
  }

  /** The result; empty while the job runs. */
  public Optional<CommandResult> result() {
    return Optional.ofNullable(result.getNow(null));
  }

  /** Waits for the result; empty after the timeout. An interrupt does not cancel the job. */
  public Optional<CommandResult> await(Duration within) throws InterruptedException {
    try {
      return Optional.of(result.get(within.toMillis(), TimeUnit.MILLISECONDS));
    } catch (TimeoutException e) {
      return Optional.empty();
    } catch (ExecutionException e) {
      throw new IllegalStateException("a job never completes exceptionally", e);
    }
  }

  /** Stops it as Ctrl-C would have done. */
  public synchronized void cancel() {
    if (thread == null) {
      interruptPending = true;
    } else {
      thread.interrupt();
    }
  }
}
