package sandstore.lab.condition;

import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelLateFunctionBindings;
import java.util.List;
import java.util.Map;
import java.util.function.LongUnaryOperator;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import sandstore.lab.condition.ConditionResult.Truth;
import sandstore.lab.view.ClusterView;

/** A compiled condition. Immutable and thread-safe. */
public final class Condition {
  private static final Pattern NODE_CALL = Pattern.compile("\\bnode\\s*\\(");

  private final CompiledExpression compiled;
  private final boolean readsJob;
  private final boolean readsNode;

  /**
   * The history that a condition can refer to.
   *
   * @param start the values behind the name {@code start}
   * @param afterTerm elections up to this term do not count
   * @param seen whether an event has matched the n-th call of {@code seen}
   */
  record Past(Supplier<Map<String, Object>> start, long afterTerm, LongUnaryOperator seen) {}

  private Condition(CompiledExpression compiled) {
    this.compiled = compiled;
    readsJob = compiled.text().contains("job");
    readsNode = NODE_CALL.matcher(compiled.text()).find();
  }

  /**
   * Compiles an expression over {@link ConditionNames}.
   *
   * @throws ConditionException if it is invalid, is not a boolean, or uses {@code seen}
   */
  public static Condition compile(String text) throws ConditionException {
    Condition condition = compileWatched(text);
    if (!condition.seenCalls().isEmpty()) {
      throw new ConditionException(
          "seen(..) is for lessons: it checks the events since a screen began",
          Math.max(0, text.indexOf(SeenExpressions.FUNCTION)),
          ConditionErrorText.KNOWN);
    }
    return condition;
  }

  /**
   * Compiles a condition for a {@link ConditionWatch}. It may use {@code seen(KIND, CONDITION)}.
   *
   * @throws ConditionException if it is invalid or is not a boolean
   */
  public static Condition compileWatched(String typed) throws ConditionException {
    CompiledExpression compiled = CompiledExpression.of(typed);
    if (!compiled.type().equals(SimpleType.BOOL)) {
      throw new ConditionException(
          "a condition is true or false; this is of type " + compiled.type().name(),
          0,
          "compare it with something: term == 3");
    }
    return new Condition(compiled);
  }

  /** The source, with ASCII quotes and operators. */
  public String text() {
    return compiled.text();
  }

  /** Evaluates the condition. The name {@code start} stands for the same view. */
  public ConditionResult evaluate(ClusterView view, JobStates jobs) {
    return evaluate(view, jobs, view);
  }

  List<SeenExpression> seenCalls() {
    return compiled.seenCalls();
  }

  /**
   * Evaluates the condition.
   *
   * @param start what the name {@code start} stands for: the view as a lesson's step began
   */
  public ConditionResult evaluate(ClusterView view, JobStates jobs, ClusterView start) {
    return evaluate(view, jobs, new Past(() -> ConditionValues.of(start), -1, n -> 0));
  }

  /**
   * All that the result depends on. Empty for a condition on a job, which changes without an event.
   */
  List<Object> inputs(ClusterView view, Past past) {
    if (readsJob) {
      return List.of();
    }
    return List.of(
        compiled.values(view, past),
        readsNode ? ConditionValues.of(view, "nodes"::equals) : Map.of(),
        LongStream.range(0, seenCalls().size()).map(past.seen()).boxed().toList());
  }

  ConditionResult evaluate(ClusterView view, JobStates jobs, Past past) {
    Map<String, Object> values = compiled.values(view, past);
    String saw = UsedName.describeValue(compiled.uses(), view, jobs, values);
    try {
      return new ConditionResult(
          judge(values, CompiledExpression.functions(view, jobs, past)), saw);
    } catch (CelEvaluationException e) {
      String why = "cannot be evaluated: " + e.getMessage();
      return new ConditionResult(Truth.UNKNOWN, saw.isEmpty() ? why : saw + "; " + why);
    }
  }

  /**
   * Evaluates the condition on values, which may be {@link ConditionValues#UNKNOWN}.
   *
   * @throws CelEvaluationException if it has no value, as when an index is out of range
   */
  Truth judge(Map<String, Object> values, CelLateFunctionBindings functions)
      throws CelEvaluationException {
    return compiled
        .evaluate(values, functions)
        .map(value -> value.equals(true) ? Truth.TRUE : Truth.FALSE)
        .orElse(Truth.UNKNOWN);
  }
}
