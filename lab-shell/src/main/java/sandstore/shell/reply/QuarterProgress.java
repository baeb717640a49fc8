package sandstore.shell.reply;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import sandstore.lab.reply.ByteSizes;
import sandstore.lab.reply.Reply.Progress;

/**
 * Progress for printers that cannot redraw a bar: one sentence for each quarter. Tasks of less than
 * a second print nothing. The caller passes the time. Not thread-safe.
 */
final class QuarterProgress {
  private static final double QUIET_SECONDS = 1;

  private record Task(TransferRate rate, int quarterShown) {}

  private final Map<String, Task> tasks = new HashMap<>();

  /** The sentence for this progress, if one is due. */
  Optional<String> at(long nowNanos, Progress progress) {
    if (progress.total() <= 0) {
      return Optional.empty();
    }
    boolean finished = progress.done() >= progress.total();
    Task task =
        tasks.computeIfAbsent(
            progress.task(), t -> new Task(new TransferRate(nowNanos, progress.done()), 0));
    task.rate.at(nowNanos, progress.done());
    int quarter = progress.percent() / 25;
    boolean isDue = quarter > task.quarterShown && task.rate.elapsedSeconds() >= QUIET_SECONDS;
    tasks.put(progress.task(), new Task(task.rate, Math.max(task.quarterShown, quarter)));
    if (finished) {
      tasks.remove(progress.task());
    }
    return isDue ? Optional.of(sentence(progress, task.rate)) : Optional.empty();
  }

  private static String sentence(Progress progress, TransferRate rate) {
    String head = progress.percent() + " % of " + progress.task();
    if (!progress.unit().equals("bytes")) {
      return head + ", " + progress.done() + " of " + progress.total() + " " + progress.unit();
    }
    String speed = ", " + ByteSizes.perSecond(rate.perSecond());
    String amount = head + ", " + ByteSizes.of(progress.done());
    return progress.done() < TransferRate.LEAST_BYTES ? amount : amount + speed;
  }
}
