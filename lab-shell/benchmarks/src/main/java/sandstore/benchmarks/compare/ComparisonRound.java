package sandstore.benchmarks.compare;

import static sandstore.benchmarks.figures.SmallFileTree.FILES;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import sandstore.benchmarks.figures.SideWarmUp;
import sandstore.lab.bench.OperationKind;
import sandstore.lab.bench.ResourceUsage;

/** Warms both sides up, then runs each task on them in turn. */
record ComparisonRound(
    StoreSide ours,
    StoreSide theirs,
    List<BareTask> limits,
    PendingDeletions deletions,
    int times,
    Duration maxWarmUp,
    Consumer<String> progress) {
  /** The shortest warm-up of each side before each task. */
  private static final double WARM_UP_SECONDS = 20;

  /** The shortest first warm-up. Large requests are few, so their code becomes hot slowly. */
  private static final double FIRST_WARM_UP_SECONDS = 60;

  private static final double CODED_WARM_UP_SECONDS = 45;
  private static final long MEBI = 1 << 20;
  private static final long MILLIS = 2000;

  /** The last value of each task is the project's goal for the ratio. */
  static final List<ComparisonTask> TASKS =
      List.of(
          new ComparisonTask("put 256 MiB", OperationKind.PUT, 1, 256 * MEBI, 2.0),
          new ComparisonTask("put 4 x 64 MiB at once", OperationKind.PUT, 4, 64 * MEBI, 1.2),
          new ComparisonTask("get 256 MiB", OperationKind.GET, 1, 256 * MEBI, 1.5),
          new ComparisonTask("create empty, 1 client", OperationKind.CREATE, 1, MILLIS, 1.2),
          new ComparisonTask("create empty, 16 clients", OperationKind.CREATE, 16, MILLIS, 2.0),
          new ComparisonTask("create empty, 64 clients", OperationKind.CREATE, 64, MILLIS, 3.0),
          new ComparisonTask("stat, 16 clients", OperationKind.STAT, 16, MILLIS, 1.25),
          new ComparisonTask("put -r, 2,000 x 4 KiB", OperationKind.PUT, 8, FILES, 1.0, true),
          new ComparisonTask("get -r, 2,000 x 4 KiB", OperationKind.GET, 8, FILES, 1.0, true));

  /** Compares stores with the code 3+2, first healthy and then without two nodes. */
  List<TaskResult> runCoded() throws IOException, InterruptedException {
    progress.accept("warming up until the compilers are idle; --warm-up limits the time");
    warmUp(unmeasured(OperationKind.PUT, 1, 256 * MEBI), CODED_WARM_UP_SECONDS);
    List<TaskResult> results = new ArrayList<>();
    results.add(
        measure(new ComparisonTask("put 256 MiB, 3+2", OperationKind.PUT, 1, 256 * MEBI, 1)));
    results.add(
        measure(new ComparisonTask("get 256 MiB, 3+2", OperationKind.GET, 1, 256 * MEBI, 1)));
    ours.killTwoNodes();
    theirs.killTwoNodes();
    results.add(
        measure(new ComparisonTask("get, 2 of 5 nodes dead", OperationKind.GET, 1, 256 * MEBI, 1)));
    return results;
  }

  List<TaskResult> run(List<ComparisonTask> tasks) throws IOException, InterruptedException {
    List<TaskResult> results = new ArrayList<>();
    if (tasks.stream().anyMatch(task -> task.kind() != OperationKind.STAT && !task.folder())) {
      progress.accept("warming up until the compilers are idle; --warm-up limits the time");
      warmUp(unmeasured(OperationKind.CREATE, 16, MILLIS), FIRST_WARM_UP_SECONDS);
      warmUp(unmeasured(OperationKind.PUT, 1, 256 * MEBI), FIRST_WARM_UP_SECONDS);
    }
    for (ComparisonTask task : tasks) {
      prepare(task);
      results.add(measure(task));
      for (BareTask limit : limits) {
        if (task.kind() == limit.kind() && task.clients() == 1) {
          try {
            results.add(measureLimit(task, limit));
          } finally {
            limit.deleteFiles();
          }
        }
      }
    }
    return results;
  }

  private TaskResult measure(ComparisonTask task) throws IOException, InterruptedException {
    progress.accept(task.name() + ": warming up");
    warmUp(task, WARM_UP_SECONDS);
    progress.accept(task.name());
    List<Trial> ourTrials = new ArrayList<>();
    List<Trial> theirTrials = new ArrayList<>();
    for (int i = 0; i <= times; i++) {
      if (task.overwrites()) {
        ours.removeFiles(task);
        theirs.removeFiles(task);
      }
      if ((i == 0 && !task.folder()) || task.overwrites()) {
        awaitDeletions();
      }
      Trial our = trial(ours, task);
      Trial their = trial(theirs, task);
      if (i > 0) {
        ourTrials.add(our);
        theirTrials.add(their);
      }
    }
    TaskResult result = new TaskResult(task, ourTrials, theirTrials);
    progress.accept(result.describe());
    return result;
  }

  /** Puts a part of the work in the place of this store. The first pair is a warm-up. */
  private TaskResult measureLimit(ComparisonTask whole, BareTask limit)
      throws IOException, InterruptedException {
    List<Trial> bareTrials = new ArrayList<>();
    List<Trial> theirTrials = new ArrayList<>();
    for (int i = 0; i <= times; i++) {
      limit.deleteFiles();
      if (whole.kind() == OperationKind.PUT) {
        theirs.removeFiles(whole);
        awaitDeletions();
      }
      limit.prepare(whole.amount());
      ResourceUsage usage = new ResourceUsage(Map.of("lab", ProcessHandle.current().pid()));
      Trial bare = trial(whole, new TaskRun(1, limit.seconds(whole.amount())), usage);
      Trial their = trial(theirs, whole);
      if (i > 0) {
        bareTrials.add(bare);
        theirTrials.add(their);
      }
    }
    var task = new ComparisonTask(limit.name(), whole.kind(), 1, whole.amount(), whole.wanted());
    TaskResult result = new TaskResult(task, bareTrials, theirTrials);
    progress.accept(result.describe());
    return result;
  }

  private void awaitDeletions() throws InterruptedException {
    if (!deletions.await()) {
      progress.accept("the stores still delete files, so the next passes may be too slow");
    }
  }

  private void warmUp(ComparisonTask task, double seconds)
      throws IOException, InterruptedException {
    String our = warmUp(ours, task, seconds);
    String their = warmUp(theirs, task, seconds);
    progress.accept("warmed up for " + our + ", HDFS for " + their);
  }

  private String warmUp(StoreSide side, ComparisonTask task, double seconds)
      throws IOException, InterruptedException {
    return SideWarmUp.of(side.pids().values(), maxWarmUp)
        .run(() -> side.run(task).seconds(), seconds);
  }

  private static ComparisonTask unmeasured(OperationKind kind, int clients, long amount) {
    return new ComparisonTask("", kind, clients, amount, Double.NaN);
  }

  /** Writes the files that a task reads. */
  private void prepare(ComparisonTask task) throws IOException, InterruptedException {
    if (task.kind() == OperationKind.GET) {
      var put =
          new ComparisonTask(
              "", OperationKind.PUT, task.clients(), task.amount(), Double.NaN, task.folder());
      ours.run(put);
      theirs.run(put);
    }
  }

  private static Trial trial(StoreSide side, ComparisonTask task)
      throws IOException, InterruptedException {
    ResourceUsage usage = new ResourceUsage(side.pids());
    return trial(task, side.run(task), usage);
  }

  private static Trial trial(ComparisonTask task, TaskRun run, ResourceUsage usage) {
    double cpu = usage.cpuSeconds().values().stream().mapToDouble(Double::doubleValue).sum();
    double work = task.work(run);
    return new Trial(work / run.seconds(), cpu / (work / task.unit()));
  }

  /**
   * One measured pass.
   *
   * @param rate bytes or operations per second
   * @param cpu seconds of processor time, of all processes, for a GB or a thousand operations
   */
  record Trial(double rate, double cpu) {}
}
