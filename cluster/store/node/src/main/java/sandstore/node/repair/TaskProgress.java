package sandstore.node.repair;

import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import sandstore.proto.Work;

/** Reports the progress of a long task. The caller passes the time. Not thread-safe. */
final class TaskProgress {
  private static final double NANOS_PER_SECOND = 1e9;
  private static final long REPORT_EVERY_NANOS = TimeUnit.MILLISECONDS.toNanos(400);

  private final String what;
  private final Consumer<Work> reporter;
  private boolean running;
  private long begunNanos;
  private long reportedNanos;
  private long done;
  private long bytesDone;
  private long problems;
  private String problem = "";

  /**
   * @param what the name of the task in events, for example {@code repair}
   */
  TaskProgress(String what, Consumer<Work> reporter) {
    this.what = what;
    this.reporter = reporter;
  }

  boolean isRunning() {
    return running;
  }

  /** Does nothing if the task is running. */
  void begin(long nowNanos) {
    if (!running) {
      running = true;
      begunNanos = nowNanos;
      reportedNanos = nowNanos - REPORT_EVERY_NANOS;
      done = 0;
      bytesDone = 0;
      problems = 0;
      problem = "";
    }
  }

  /** One chunk is done. */
  void done(long bytes) {
    done++;
    bytesDone += bytes;
  }

  /**
   * @param reason the node, and what went wrong there; can be empty
   */
  void failed(String reason) {
    problems++;
    problem = reason.isEmpty() ? problem : reason;
  }

  /** Reports a problem that is not a failed chunk. */
  void warn(String reason) {
    problem = reason;
  }

  /** Ends the task without a report. */
  void abandon() {
    running = false;
  }

  /** Reports the progress, if the task has finished or the last report is old enough. */
  void update(long left, long bytesLeft, boolean finished, long nowNanos) {
    if (!running || (!finished && nowNanos - reportedNanos < REPORT_EVERY_NANOS)) {
      return;
    }
    running = !finished;
    reportedNanos = nowNanos;
    double seconds = Math.max(0.001, (nowNanos - begunNanos) / NANOS_PER_SECOND);
    reporter.accept(
        Work.newBuilder()
            .setWhat(what)
            .setDone(done)
            .setTotal(done + left)
            .setBytesDone(bytesDone)
            .setBytesTotal(bytesDone + bytesLeft)
            .setBytesPerSecond(Math.round(bytesDone / seconds))
            .setProblems(problems)
            .setProblem(problem)
            .setFinished(finished)
            .build());
  }
}
