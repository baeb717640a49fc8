// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import com.google.common.collect.Maps;
import com.google.common.util.concurrent.Futures;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.Style;
import sandstore.lessons.grade.ItemReading.ProgramRun;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.work.UngradableException;
import sandstore.wire.error.ErrorText;
import sandstore.wire.transport.DaemonThreads;

/**
 * Grades submissions on all processors: first it reads them, and then it runs each different
 * program once. A failure, of whatever kind, concerns only one item of one submission.
 *
 * @param saved the results of earlier runs of programs
 * @param limits without them, no program runs, and its result is unknown
 */
public record Grader(CommandContext context, SavedVerdicts saved, Optional<GradingLimits> limits) {
  /** The reason of a program that has not run. */
  public static final String NOT_RUN = "this version of the program has not been tested";

  private static final String DECIDED =
      "the lab could not test this program, so the teacher has graded it";

  /** A cluster has several processes, and its timing decides a verdict. */
  private static final int PROCESSORS_PER_CLUSTER = 4;

  private static final long MAX_HEAP_BETWEEN_PROGRAMS = 384L << 20;

  /** One item of one submission. */
  private record Job(Submission submission, Item item) {}

  private interface Step<T, R> {
    R apply(T task) throws InterruptedException;
  }

  /** The teacher's decisions, which spare the run of a program. */
  public interface Decided {
    /** Whether she has given the points of the whole item for this program. */
    boolean test(Submission submission, Item item, ItemResult.Fingerprint program);
  }

  /** The results of each hand-in, in the order of its items; none if it has no submission. */
  public List<List<ItemResult>> grade(
      List<HandIn> handIns, Function<Submission, List<? extends Item>> items)
      throws InterruptedException {
    return grade(handIns, items, (_, _, _) -> false);
  }

  /** The same, but a decided program runs only if the saved results are ignored. */
  public List<List<ItemResult>> grade(
      List<HandIn> handIns, Function<Submission, List<? extends Item>> items, Decided decided)
      throws InterruptedException {
    List<List<Job>> jobs =
        handIns.stream()
            .map(handIn ->
                handIn.submission().stream()
                    .flatMap(one -> items.apply(one).stream().map(item -> new Job(one, item)))
                    .toList())
            .toList();
    int processors = Runtime.getRuntime().availableProcessors();
    List<Job> all = jobs.stream().flatMap(List::stream).toList();
    List<ItemReading> verdicts = inParallel(all, processors, "items", this::read);
    List<ProgramRun> needed = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Job job = all.get(i);
      if (verdicts.get(i) instanceof ProgramRun run
          && !(saved.reads() && decided.test(job.submission(), job.item(), run.fingerprint()))) {
        needed.add(run);
      }
    }
    Map<String, ItemResult> ran = new HashMap<>(run(needed, false, processors));
    ran.putAll(run(needed, true, Math.max(1, processors / PROCESSORS_PER_CLUSTER)));
    Iterator<ItemResult> results =
        verdicts.stream()
            .map(verdict ->
                switch (verdict) {
                  case ItemResult result -> result;
                  case ProgramRun run ->
                      run.resultFor(
                          Optional.ofNullable(ran.get(run.digest()))
                              .or(() -> saved.find(run.digest()))
                              .orElse(ItemResult.of(Outcome.UNKNOWN, DECIDED)));
                })
            .iterator();
    return jobs.stream().map(own -> own.stream().map(_ -> results.next()).toList()).toList();
  }

  private ItemReading read(Job job) throws InterruptedException {
    try {
      Optional<String> digest = job.item().digest(job.submission());
      Optional<ItemResult> known = digest.flatMap(saved::find);
      if (known.isPresent()) {
        return known.get();
      }
      ItemReading reading = job.item().read(job.submission());
      if (reading instanceof ItemResult result) {
        digest.ifPresent(key -> saved.save(key, result));
      }
      return reading;
    } catch (UngradableException e) {
      return ItemResult.of(Outcome.MISSED, "not graded: it " + Style.sanitize(e.reason()));
    } catch (IOException | RuntimeException | OutOfMemoryError | StackOverflowError e) {
      return unknown(e);
    }
  }

  private static ItemResult unknown(Throwable problem) {
    return ItemResult.of(Outcome.UNKNOWN, "not graded: " + Style.sanitize(ErrorText.of(problem)));
  }

  private Map<String, ItemResult> run(List<ProgramRun> needed, boolean onClusters, int threads)
      throws InterruptedException {
    Map<String, ProgramRun> different = new LinkedHashMap<>();
    for (ProgramRun run : needed) {
      if (run.needsCluster() == onClusters) {
        different.putIfAbsent(run.digest(), run);
      }
    }
    List<ProgramRun> runs = List.copyOf(different.values());
    try (ExecutorService limited = Executors.newCachedThreadPool(new DaemonThreads("program"))) {
      Iterator<ItemResult> results =
          inParallel(runs, threads, "programs", run -> judge(run, limited)).iterator();
      return Maps.toMap(different.keySet(), _ -> results.next());
    }
  }

  private ItemResult judge(ProgramRun run, ExecutorService limited) throws InterruptedException {
    Optional<ItemResult> known =
        saved
            .find(run.digest())
            .filter(result ->
                result.part(Outcome.EARNED) == 1
                    || limits.filter(GradingLimits::areWidened).isEmpty());
    if (known.isPresent() || limits.isEmpty()) {
      return known.orElse(ItemResult.of(Outcome.UNKNOWN, NOT_RUN));
    }
    Future<ItemResult> running =
        limited.submit(() -> run.judge().judge(context.silent(), limits.get()));
    long seconds = limits.get().time().toSeconds();
    try {
      ItemResult result = running.get(seconds, TimeUnit.SECONDS);
      if (result.part(Outcome.UNKNOWN) == 0) { // otherwise the next run may know more
        saved.save(run.digest(), result);
      }
      return result;
    } catch (TimeoutException e) {
      return ItemResult.of(
          Outcome.UNKNOWN,
          "its test took more than %s s; --time-limit allows more".formatted(seconds));
    } catch (ExecutionException e) {
      return unknown(Objects.requireNonNullElse(e.getCause(), e));
    } finally {
      running.cancel(true);
      limitHeap();
    }
  }

  /**
   * The serial collector enlarges its old generation before it collects there. The dead runs of a
   * class would fill a quarter of the machine's memory.
   */
  private static void limitHeap() {
    Runtime runtime = Runtime.getRuntime();
    if (runtime.totalMemory() - runtime.freeMemory() > MAX_HEAP_BETWEEN_PROGRAMS) {
      System.gc();
    }
  }

  private <T, R> List<R> inParallel(List<T> tasks, int threads, String unit, Step<T, R> step)
      throws InterruptedException {
    try (ExecutorService pool = Executors.newFixedThreadPool(threads, new DaemonThreads("grade"))) {
      try {
        var finished = new ExecutorCompletionService<R>(pool);
        List<Future<R>> all =
            tasks.stream().map(task -> finished.submit(() -> step.apply(task))).toList();
        for (int done = 0; done < all.size(); done++) {
          context.progress("grade", done, all.size(), unit, "");
          var _ = finished.take();
        }
        return all.stream().map(Futures::getUnchecked).toList();
      } finally {
        pool.shutdownNow();
      }
    }
  }
}
