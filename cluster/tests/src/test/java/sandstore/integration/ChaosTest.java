package sandstore.integration;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import sandstore.LongForm;
import sandstore.OnProcesses;
import sandstore.TestSize;
import sandstore.lab.chaos.soak.SoakFolder;
import sandstore.lab.chaos.soak.SoakTrial;
import sandstore.lab.chaos.soak.TrialPlan;
import sandstore.lab.chaos.soak.TrialResult;
import sandstore.lab.cluster.state.ClusterSpec;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.output.PathRedactor;
import sandstore.wire.settings.TopologyKind;

/**
 * Runs workloads under seeded faults, and checks all invariants. Raft violates none. Without
 * consensus, the check finds a lost write.
 */
@Tag("slow")
final class ChaosTest {
  private static final double SECONDS = 15;
  private static final double RATE = TestSize.of(25, 60);

  /** Bounds in tests are waits with three times the figure. */
  private static final double SLACK = 3;

  /** Faults that begin and heal quickly. The long form of the test uses all faults. */
  private static final List<String> QUICK =
      TestSize.of(
          List.of("kills", "partitions", "losses"),
          List.of("kills", "pauses", "partitions", "losses"));

  private static final Set<String> PARTS =
      Set.of("", "starting", "clients write", "all is healed", "final checks");

  private static final int SCRIPTS = 4;

  private static final int SEEDS = 20;
  private static final int CASES = 4;
  private static final long ACKNOWLEDGED = 30_000;

  @TempDir Path folder;

  @Test
  @LongForm
  void seedsOnRaftBreakNothing() throws Exception {
    quickSeedsPass(1, 1);
  }

  @Test
  @Tag("prove")
  @OnProcesses
  void furtherSeedsOnThreeNodes() throws Exception {
    quickSeedsPass(2, 4);
  }

  private void quickSeedsPass(int first, int last) throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      for (int seed = first; seed <= last; seed++) {
        passes(run(lab, seeded(seed, 3, QUICK)));
      }
    }
  }

  @Test
  void withoutConsensusTheLeaderAloneLosesWhatItAcknowledged() throws Exception {
    try (TestLab lab = new TestLab(folder)) {
      boolean shown = false;
      for (int time = 1; !shown && time <= 3; time++) { // one of twelve may show nothing
        shown = showsViolation(run(lab, scripted(1, time, "replicated")));
      }
      assertThat(shown).isTrue();
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 6, 11, 16})
  @Tag("prove")
  @OnProcesses
  void twentySeedsOnRaft(int first) throws Exception {
    long acknowledged = 0;
    try (TestLab lab = new TestLab(folder)) {
      // A slow machine acknowledges fewer writes in a trial, so it plays more seeds.
      int share = SEEDS / CASES;
      for (int i = 0; i < share || (acknowledged < ACKNOWLEDGED / CASES && i < 2 * share); i++) {
        int seed = first + i % share + i / share * SEEDS;
        TrialResult result = run(lab, seeded(seed, 5, List.of()));
        passes(result);
        acknowledged += result.acknowledged();
      }
    }
    assertThat(acknowledged).as("writes acknowledged").isGreaterThanOrEqualTo(ACKNOWLEDGED / CASES);
  }

  @Test
  @Tag("prove")
  @OnProcesses
  void theScriptsShowViolationsWithoutConsensusAndNoneWithIt() throws Exception {
    List<String> silent = new ArrayList<>();
    try (TestLab lab = new TestLab(folder)) {
      for (int time = 1; time <= 3; time++) {
        for (int script = 0; script < SCRIPTS; script++) {
          passes(run(lab, scripted(script, time, "raft")));
          TrialResult without = run(lab, scripted(script, time, "replicated"));
          if (!showsViolation(without)) {
            silent.add(without.name() + ": " + without.describe());
          }
        }
      }
    }
    assertThat(silent).as("of 12 runs without consensus").hasSizeLessThanOrEqualTo(1);
  }

  /** Twenty minutes in two trials, so that each fits into a part of the long tests. */
  @ParameterizedTest
  @ValueSource(ints = {1, 4})
  @Tag("prove")
  @OnProcesses
  @Timeout(value = 30, unit = TimeUnit.MINUTES)
  void leaseReadsStayLinearizableWithTheClockAsANemesis(int seed) throws Exception {
    TrialPlan plan =
        TrialPlan.seeded(
            seed,
            TopologyKind.RAFT,
            3,
            Integer.getInteger("seconds", 600),
            8,
            1,
            List.of("clock", "partitions", "kills"));
    try (TestLab lab = new TestLab(folder)) {
      TrialResult result = run(lab, plan.withLeaseReads());
      passes(result);
      assertThat(result.faults()).anyMatch(fault -> fault.nemesis().equals("clock"));
    }
  }

  /** What a run's time goes to, in seconds. */
  private static final class Clock {
    private final Map<String, Double> took = new LinkedHashMap<>();
    private long since = System.nanoTime();
    private String now = "";

    /** What is not one of a run's parts is one of its faults. */
    void does(String what) {
      long nanos = System.nanoTime();
      if (!now.isEmpty()) {
        took.merge(now, (nanos - since) / 100_000_000 / 10.0, Double::sum);
      }
      now = PARTS.contains(what) ? what : "faults";
      since = nanos;
    }
  }

  private static TrialPlan seeded(long seed, int nodes, List<String> nemeses) {
    return TrialPlan.seeded(seed, TopologyKind.RAFT, nodes, SECONDS, RATE, SLACK, nemeses);
  }

  private static TrialPlan scripted(int script, long seed, String topology) {
    return TrialPlan.scripted(script, seed, ClusterSpec.parseTopology(topology), RATE, SLACK);
  }

  private TrialResult run(TestLab lab, TrialPlan plan) throws Exception {
    Clock clock = new Clock();
    TrialResult result =
        new SoakTrial(
                lab.lab(),
                plan,
                new SoakFolder(
                    new OutputFolder(
                        folder.resolve("trials"), false, new PathRedactor(List.of(), List.of())),
                    lab.lab().home()),
                clock::does)
            .run();
    clock.does("");
    System.out.printf(
        "%s %s: %s; %s%n",
        plan.schedule().topology(), result.name(), result.describe(), clock.took);
    return result;
  }

  private static void passes(TrialResult result) {
    assertThat(result.broken()).as(result.name()).isEmpty();
    assertThat(result.vain()).as("%s, vacuous", result.name()).isEmpty();
    assertThat(result.inconclusive()).as("%s, not judged", result.name()).isEmpty();
    assertThat(result.lost()).as("%s, lost", result.name()).isZero();
  }

  /** An order of operations that cannot be, or a write that is gone. */
  private static boolean showsViolation(TrialResult result) {
    return result.broken().stream().anyMatch(b -> List.of("I1", "I2").contains(b.id()));
  }
}
