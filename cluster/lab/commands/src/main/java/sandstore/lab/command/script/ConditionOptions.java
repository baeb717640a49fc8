package sandstore.lab.command.script;

import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.CommandContext;
import sandstore.lab.Job;
import sandstore.lab.Jobs;
import sandstore.lab.command.shared.Quantities;
import sandstore.lab.condition.Condition;
import sandstore.lab.condition.ConditionException;
import sandstore.lab.condition.ConditionResult;
import sandstore.lab.condition.JobState;
import sandstore.lab.condition.JobStates;
import sandstore.lab.reply.CommandResult;
import sandstore.lab.reply.ResultKind;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.view.ClusterView;

/**
 * A condition, and how long a command waits for it.
 *
 * @param condition CEL, as typed
 * @param timeout in cluster time
 * @param explicit whether the user has typed the timeout
 */
public record ConditionOptions(String condition, Duration timeout, boolean explicit) {
  private static final Pattern JOB = Pattern.compile("\\bjob\\(\\s*([0-9]{1,9})\\s*\\)");

  @ResultKind({"wait", "expect"})
  record Met(String condition) {}

  /**
   * Reads {@code CONDITION [within DURATION]}.
   *
   * @throws UsageException if an option stands there, or if the duration is missing
   */
  public static ConditionOptions parse(List<String> typed, Duration defaultTimeout) {
    int n = typed.size();
    Optional<String> option = typed.stream().filter(w -> w.matches("--[a-z].*")).findFirst();
    if (option.isPresent() || typed.get(n - 1).equals("within")) {
      throw new UsageException(
          option.map(o -> "there is no option " + o).orElse("the time after within is missing"),
          "write the time at the end: wait leader != '' within 5s");
    }
    if (n > 2 && typed.get(n - 2).equals("within")) {
      return new ConditionOptions(
          String.join(" ", typed.subList(0, n - 2)), Quantities.duration(typed.get(n - 1)), true);
    }
    return new ConditionOptions(String.join(" ", typed), defaultTimeout, false);
  }

  /** Throws {@link UsageException} if the condition is invalid. */
  void check() {
    var unused = compiled(condition);
  }

  WaitLimit limit() {
    return explicit ? WaitLimit.typed(timeout) : WaitLimit.byDefault(timeout);
  }

  /** Waits until the condition is true. After the limit, the command fails with the last values. */
  void await(CommandContext context, String verb) throws InterruptedException {
    Condition compiled = compiled(condition);
    requireJobs(context);
    AtomicReference<ConditionResult> last = new AtomicReference<>();
    Predicate<ClusterView> met =
        view -> {
          ConditionResult result = evaluate(context, compiled, view);
          last.set(result);
          return result.isTrue();
        };
    if (!met.test(context.view()) && !limit().await(context, time -> context.await(met, time))) {
      String within = "";
      if (!timeout.isZero() && (explicit || !context.clock().state().messagesWait())) {
        context.cluster(); // refuses if no cluster is up: nothing could become true
        within = " within " + timeout.toMillis() + " ms";
      }
      String saw = Objects.requireNonNull(last.get()).saw();
      WaitLimit.fail(
          context, "not true" + within + ": " + condition + (saw.isEmpty() ? "" : "; saw " + saw));
    }
    context.result(verb, new Met(condition), List.of("true: " + condition));
  }

  /**
   * @throws UsageException if it is not a valid condition
   */
  public static Condition compiled(String condition) {
    try {
      return Condition.compile(condition);
    } catch (ConditionException e) {
      throw new UsageException(
          e.getMessage() + " (at character " + (e.position() + 1) + ")", e.hint());
    }
  }

  /** Throws {@link UsageException} if the condition names a job that does not exist. */
  public void requireJobs(CommandContext context) {
    Matcher job = JOB.matcher(condition);
    while (job.find()) {
      JobList.job(context, Integer.parseInt(job.group(1)));
    }
  }

  public static ConditionResult evaluate(
      CommandContext context, Condition compiled, ClusterView view) {
    return compiled.evaluate(view, states(context.jobs()));
  }

  /** The jobs, as a condition sees them. */
  public static JobStates states(Jobs jobs) {
    return number -> jobs.job((int) number).map(ConditionOptions::state).orElse(JobState.NONE);
  }

  private static JobState state(Job job) {
    return new JobState(
        job.bytes(), !job.running(), job.result().map(CommandResult::status).orElse(-1));
  }
}
