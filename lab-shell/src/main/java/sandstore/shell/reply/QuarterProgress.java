package sandstore.shell.reply;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import sandstore.lab.reply.Reply.Progress;

/**
 * Progress for printers that cannot redraw a bar: one sentence for each quarter. Tasks of less than
 * a second print nothing. The caller passes the time. Not thread-safe.
 */
final class QuarterProgress {
  private static final double QUIET_SECONDS = 1;

  private static final class Task {
    final TransferRate rate;
    int quarterShown;

    Task(TransferRate rate) {
      this.rate = rate;
    }
  }

  private final Map<String, Task> tasks = new HashMap<>();

  /** The sentence for this progress, if one is due. */
  Optional<String> at(long nowNanos, Progress progress) {
    if (progress.total() <= 0) {
      return Optional.empty();
    }
    boolean finished = progress.done() >= progress.total();
    Task task =
        tasks.computeIfAbsent(
            progress.task(), t -> new Task(new TransferRate(nowNanos, progress.done())));
    task.rate.at(nowNanos, progress.done());
    int quarter = Amounts.percent(progress.done(), progress.total()) / 25;
    boolean isDue = quarter > task.quarterShown && task.rate.elapsedSeconds() >= QUIET_SECONDS;
    task.quarterShown = Math.max(task.quarterShown, quarter);
    if (finished) {
      tasks.remove(progress.task());
    }
    return isDue ? Optional.of(sentence(progress, task.rate)) : Optional.empty();
  }

  private static String sentence(Progress progress, TransferRate rate) {
    String head = Amounts.percent(progress.done(), progress.total()) + " % of " + progress.task();
    if (!progress.unit().equals("bytes")) {
      return head + ", " + progress.done() + " of " + progress.total() + " " + progress.unit();
    }
    String speed = ", " + Amounts.bytesPerSecond(rate.perSecond());
    String amount = head + ", " + Amounts.bytes((double) progress.done());
    return progress.done() < Amounts.LEAST_BYTES_FOR_RATE ? amount : amount + speed;
  }
}
