// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.condition;

import dev.cel.common.types.CelType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import java.util.Optional;
import java.util.Set;
import sandstore.lab.view.ClusterView;

/**
 * An expression in the language of conditions that an experiment measures. True counts as 1, and
 * false as 0.
 */
public final class NumberExpression {
  private static final Set<CelType> MEASURABLE =
      Set.of(SimpleType.INT, SimpleType.DOUBLE, SimpleType.BOOL);

  private final CompiledExpression compiled;

  private NumberExpression(CompiledExpression compiled) {
    this.compiled = compiled;
  }

  /**
   * Compiles the text.
   *
   * @throws ConditionException if it is invalid, or its value is no number
   */
  public static NumberExpression compile(String typed) throws ConditionException {
    CompiledExpression compiled = CompiledExpression.of(typed);
    if (!compiled.seenCalls().isEmpty()) {
      throw new ConditionException(
          "seen(..) is for lessons", 0, "compare with the start of the trial: term - start.term");
    }
    if (!MEASURABLE.contains(compiled.type())) {
      throw new ConditionException(
          "a measure is a number, or true or false; this is of type " + compiled.type().name(),
          0,
          "count it or compare it: size(leaders), leader == 'node1'");
    }
    return new NumberExpression(compiled);
  }

  /**
   * Its value; empty if it is not known yet, or cannot be computed.
   *
   * @param start what the name {@code start} stands for
   */
  public Optional<Double> evaluate(ClusterView view, JobStates jobs, ClusterView start) {
    var past = new Condition.Past(() -> ConditionValues.of(start), start.term(), n -> 0);
    try {
      return compiled
          .evaluate(compiled.values(view, past), CompiledExpression.functions(view, jobs, past))
          .map(value ->
              value instanceof Number number
                  ? number.doubleValue()
                  : value.equals(true) ? 1.0 : 0.0)
          .filter(Double::isFinite);
    } catch (CelEvaluationException e) {
      return Optional.empty();
    }
  }
}
