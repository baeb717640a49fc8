package sandstore.lab.chaos.soak;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import sandstore.lab.output.OutputFile;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.json.JsonMapper;

/**
 * The result of one trial. The component names are the fields of its JSON file.
 *
 * @param settings see {@link TrialPlan#settings}; null in a result of 1.2.0 or earlier
 * @param seconds the duration of the whole trial
 * @param operations all operations that clients began
 * @param acknowledged acknowledged writes
 * @param during writes that were acknowledged while a fault was active
 * @param unknown operations with an unknown outcome
 * @param before acknowledged writes per second before the first fault
 * @param lost a lower bound for the acknowledged writes that were lost
 * @param compared further operations, which were compared with the reference model
 * @param faults in the order in which they ended
 * @param broken the broken invariants, each with its first violation
 * @param vain why the trial is vacuous, that is, could not have found a bug; otherwise empty
 * @param inconclusive the checks that had no verdict
 * @param buckets latencies for each {@link #BUCKET_MILLIS} since the start of the schedule
 */
@JsonIgnoreProperties(ignoreUnknown = true)
public record TrialResult(
    String name,
    long seed,
    String topology,
    int nodes,
    @Nullable String settings,
    double seconds,
    long operations,
    long acknowledged,
    long during,
    long unknown,
    double before,
    long lost,
    long compared,
    List<Fault> faults,
    List<Broken> broken,
    List<String> vain,
    List<String> inconclusive,
    List<Bucket> buckets) {
  public static final int BUCKET_MILLIS = 250;

  private static final ObjectMapper JSON = JsonMapper.builderWithJackson2Defaults().build();

  /**
   * A fault.
   *
   * @param from seconds after the start of the schedule
   */
  public record Fault(
      String nemesis, String what, double from, double to, boolean seen, String problem) {}

  /** A broken invariant. */
  public record Broken(String id, String sentence) {}

  /**
   * The latencies of the operations that were answered in one interval, to three digits.
   *
   * @param at the number of the interval, from 0
   */
  public record Bucket(int at, int operations, long p50Micros, long p99Micros) {}

  /** The result of a trial whose cluster or clients did not start. */
  static TrialResult notStarted(TrialPlan plan, String why) {
    return new TrialResult(
        plan.name(),
        plan.schedule().seed(),
        plan.schedule().topology(),
        plan.schedule().nodes(),
        plan.settings(),
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        0,
        List.of(),
        List.of(),
        List.of(),
        List.of("it did not begin: " + why),
        List.of());
  }

  /** Adds the operator's part of the trial. */
  TrialResult with(OperatorTrial.Finding operator) {
    List<Broken> allBroken = new ArrayList<>(broken);
    operator
        .violation()
        .ifPresent(sentence -> allBroken.add(new Broken(OperatorTrial.ID, sentence)));
    List<String> allVain = new ArrayList<>(vain);
    if (operator.judged() == 0) {
      allVain.add("no step of the operator could be judged");
    }
    return new TrialResult(
        name,
        seed,
        topology,
        nodes,
        settings,
        seconds + operator.seconds(),
        operations,
        acknowledged,
        during,
        unknown,
        before,
        lost,
        compared,
        faults,
        allBroken,
        allVain,
        inconclusive,
        buckets);
  }

  /** Whether the trial had the settings of this plan, as far as the result says. */
  boolean isOf(TrialPlan plan) {
    return topology.equals(plan.schedule().topology())
        && nodes == plan.schedule().nodes()
        && (settings == null || settings.equals(plan.settings()));
  }

  /** Whether an invariant was broken. */
  @JsonIgnore
  public boolean violated() {
    return !broken.isEmpty();
  }

  /** Whether all invariants held, and the trial is neither vacuous nor inconclusive. */
  @JsonIgnore
  public boolean passed() {
    return broken.isEmpty() && vain.isEmpty() && inconclusive.isEmpty();
  }

  /** One line for people. */
  @JsonIgnore
  public String describe() {
    String counts =
        "%s acknowledged (%s during faults), %s unknown, %s faults"
            .formatted(acknowledged, during, unknown, faults.size());
    if (violated()) {
      return "BROKEN " + broken.get(0).id() + ": " + broken.get(0).sentence() + "; " + counts;
    }
    if (!vain.isEmpty()) {
      return "vacuous: " + vain.get(0) + "; " + counts;
    }
    return inconclusive.isEmpty() ? "ok, " + counts : "not judged: " + inconclusive.get(0);
  }

  void write(OutputFile file) throws IOException {
    file.write(JSON.writerWithDefaultPrettyPrinter().writeValueAsString(this));
  }

  static TrialResult read(Path file) throws IOException {
    try {
      return JSON.readValue(Files.readAllBytes(file), TrialResult.class);
    } catch (JacksonException e) {
      throw new IOException(file + " is damaged: " + e.getOriginalMessage(), e);
    }
  }
}
