package sandstore.lab;

import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Function;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;

/** A command that runs in the background. Safe for use by any thread. */
public final class Job {
  private final int number;
  private final String source;
  private final CompletableFuture<CommandResult> result = new CompletableFuture<>();
  private final Thread thread;
  private volatile Reply.Progress progress;

  Job(
      int number,
      String source,
      Function<Consumer<Reply>, CommandResult> work,
      Consumer<Reply> replies) {
    this.number = number;
    this.source = source;
    this.progress = new Reply.Progress(source, 0, 0, "", "");
    this.thread = new Thread(() -> work(work, replies), "job-" + number);
    thread.setDaemon(true);
  }

  void start() {
    thread.start();
  }

  private void work(Function<Consumer<Reply>, CommandResult> work, Consumer<Reply> replies) {
    CommandResult end = work.apply(reply -> onReply(reply, replies));
    result.complete(end);
    String how =
        end.status() == 0
            ? " done: " + source
            : " " + end.outcome() + ": " + source + ": " + end.message();
    replies.accept(new Reply.Note("job " + number + how, end.status() != 0));
  }

  /** Progress is only stored, so that it does not disturb the prompt. Other replies are printed. */
  private void onReply(Reply reply, Consumer<Reply> replies) {
    if (reply instanceof Reply.Progress moved) {
      progress = moved;
    } else {
      replies.accept(reply);
    }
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
  public void cancel() {
    thread.interrupt();
  }
}
