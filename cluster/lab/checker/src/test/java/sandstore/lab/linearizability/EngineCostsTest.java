package sandstore.lab.linearizability;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import sandstore.lab.history.HistoryValue;
import sandstore.lab.history.Operation;

/** Prints the time of each engine on several histories. It asserts verdicts, never times. */
@Tag("prove")
final class EngineCostsTest {
  private static final ThreadMXBean THREADS = ManagementFactory.getThreadMXBean();
  private static final List<Engine> ENGINES =
      List.of(
          new Engine(ZoneAnalysis::check, false),
          new Engine(JustInTimeSearch::check, true),
          new Engine(WingGongLoweSearch::check, true));
  private static final int SEEDS = 5;
  private static final long BYTES = 128L << 20;
  private static final long MAX_CPU_NANOS = 3_000_000_000L;

  private record Engine(
      BiFunction<SubHistory, MemoryBudget, EngineResult> check, boolean lookahead) {}

  private record Cost(Verdict verdict, long cpuNanos) {}

  @ParameterizedTest
  @CsvSource({
    "unique, 20000, 10, 100, 1, 0.0005",
    "unique, 20000, 50, 0, 0, 0",
    "unique, 20000, 50, 1, 0, 0",
    "unique, 20000, 10, 100, 0, 0",
    "repeated, 20000, 10, 100, 0, 0",
    "repeated, 2000, 10, 100, 5, 0",
    "repeated, 100000, 10, 100, 0, 0.0005"
  })
  void enginesThatFinishAgree(
      String values, int count, int clients, int failedCasPercent, int unknownPercent, double wrong)
      throws Exception {
    long[][] nanos = new long[ENGINES.size()][SEEDS];
    int violations = 0;
    for (int seed = 0; seed < SEEDS; seed++) {
      List<Operation> operations =
          new RandomHistories(seed)
              .register(
                  count, clients, values.equals("unique"), false, wrong, unknownPercent / 100.0);
      operations.removeIf(
          o -> o.outcome() == Operation.Outcome.MISMATCH && o.number() % 100 >= failedCasPercent);
      SubHistory history =
          HistoryPruning.prune(
              new SubHistory("", new Register(), List.of(HistoryValue.NIL), operations));
      Set<Verdict> verdicts = EnumSet.noneOf(Verdict.class);
      for (int engine = 0; engine < ENGINES.size(); engine++) {
        Cost cost = measure(ENGINES.get(engine), history);
        nanos[engine][seed] = cost.verdict == Verdict.UNKNOWN ? Long.MAX_VALUE : cost.cpuNanos;
        verdicts.add(cost.verdict);
      }
      verdicts.remove(Verdict.UNKNOWN);
      assertThat(verdicts).as("seed %d", seed).hasSizeLessThanOrEqualTo(1);
      violations += verdicts.contains(Verdict.NOT_LINEARIZABLE) ? 1 : 0;
    }
    String cells = String.join(" | ", Arrays.stream(nanos).map(EngineCostsTest::cell).toList());
    System.out.printf(
        Locale.ROOT,
        "| %s | %,d | %d | %d %% | %d %% | %d | %s |%n",
        values,
        count,
        clients,
        failedCasPercent,
        unknownPercent,
        violations,
        cells);
  }

  /** The median, and the number of verdicts if some are missing. */
  private static String cell(long[] nanos) {
    long[] finished = Arrays.stream(nanos).filter(n -> n != Long.MAX_VALUE).sorted().toArray();
    String median = finished.length > SEEDS / 2 ? finished[SEEDS / 2] / 1_000_000 + " ms" : "-";
    return median + (finished.length == SEEDS ? "" : " (" + finished.length + ")");
  }

  /** Gives the engine the same input as {@link Checker} does. */
  private static Cost measure(Engine engine, SubHistory history) throws Exception {
    SubHistory input = engine.lookahead ? LookaheadRegister.apply(history) : history;
    AtomicBoolean cancelled = new AtomicBoolean();
    MemoryBudget budget = new MemoryBudget(BYTES, cancelled);
    FutureTask<Cost> run =
        new FutureTask<>(() ->
            new Cost(
                engine.check.apply(input, budget).verdict(), THREADS.getCurrentThreadCpuTime()));
    Thread thread = new Thread(run, "engine");
    thread.start();
    while (thread.isAlive() && THREADS.getThreadCpuTime(thread.threadId()) < MAX_CPU_NANOS) {
      thread.join(20);
    }
    cancelled.set(true);
    return run.get();
  }
}
