package sandstore.lab;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.Reply;

/** The jobs of one lab: those that run, and the last hundred that ended. */
public final class Jobs {
  private static final int KEPT = 100;

  private final Deque<Job> jobs = new ArrayDeque<>();
  private int started;

  /** With {@code keepResults}, a later request over the network can fetch the job's results. */
  Job start(
      String source,
      Function<Consumer<Reply>, CommandResult> work,
      Consumer<Reply> replies,
      boolean keepResults) {
    Job job = new Job(source, work, replies);
    var unused = add(job, keepResults);
    try {
      job.reportStart();
    } finally {
      job.start();
    }
    return job;
  }

  /** Lists a command that waits for the clock. Returns false if it has ended meanwhile. */
  synchronized boolean adopt(Job job) {
    return add(job, true);
  }

  private synchronized boolean add(Job job, boolean keepResults) {
    if (!job.moveToBackground(started + 1, keepResults)) {
      return false;
    }
    started++;
    jobs.addLast(job);
    if (jobs.size() > KEPT) {
      jobs.stream().filter(old -> !old.running()).findFirst().ifPresent(jobs::remove);
    }
    return true;
  }

  /** Oldest first. */
  public synchronized List<Job> list() {
    return List.copyOf(jobs);
  }

  public synchronized Optional<Job> job(int number) {
    return jobs.stream().filter(job -> job.number() == number).findFirst();
  }

  /** Whether a job runs this command, given as typed and without its {@code &}. */
  public boolean runs(String command) {
    return list().stream().anyMatch(job -> job.running() && job.source().strip().equals(command));
  }

  public boolean running() {
    return list().stream().anyMatch(Job::running);
  }

  /** Cancels all running jobs. */
  public void cancelAll() {
    list().forEach(Job::cancel);
  }
}
