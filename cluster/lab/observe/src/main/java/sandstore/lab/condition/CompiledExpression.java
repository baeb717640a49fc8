package sandstore.lab.condition;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.CelType;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelLateFunctionBindings;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelVariableResolver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import sandstore.lab.text.TypographicCharacters;
import sandstore.lab.view.ClusterView;

/**
 * An expression of any type over {@link ConditionNames}. Immutable and thread-safe.
 *
 * @param text the source, with ASCII quotes and operators
 * @param uses the names that it reads
 * @param seenCalls its calls of {@code seen}
 */
record CompiledExpression(
    String text,
    CelType type,
    CelRuntime.Program program,
    List<UsedName> uses,
    List<SeenExpression> seenCalls) {

  /** Grading compiles the same checks for each student of a class. */
  private static final Cache<String, CompiledExpression> COMPILED =
      CacheBuilder.newBuilder().maximumSize(500).build();

  /**
   * Compiles the text.
   *
   * @throws ConditionException if it is not a valid expression
   */
  static CompiledExpression of(String typed) throws ConditionException {
    CompiledExpression compiled = COMPILED.getIfPresent(typed);
    if (compiled == null) {
      compiled = compile(typed);
      COMPILED.put(typed, compiled);
    }
    return compiled;
  }

  private static CompiledExpression compile(String typed) throws ConditionException {
    ConditionErrorText.checkLength(typed);
    String text = TypographicCharacters.condition(typed);
    SeenExpressions seen = SeenExpressions.in(text);
    try {
      CelAbstractSyntaxTree tree = CelEngine.CEL.compile(seen.text()).getAst();
      List<UsedName> uses = UsedName.in(tree);
      ConditionErrorText.checkNodeNames(tree);
      ConditionErrorText.checkDepth(tree);
      CelRuntime.Program program = CelEngine.CEL.createProgram(tree);
      return new CompiledExpression(text, tree.getResultType(), program, uses, seen.all());
    } catch (CelValidationException e) {
      ConditionErrorText.checkNesting(e.getErrors());
      throw ConditionErrorText.of(text, e.getErrors());
    } catch (CelEvaluationException e) {
      throw new ConditionException(
          "not a condition: " + e.getMessage(), 0, ConditionErrorText.KNOWN);
    }
  }

  /** The values of the names that this expression reads. */
  Map<String, Object> values(ClusterView view, Condition.Past past) {
    Set<String> names = uses.stream().map(UsedName::of).collect(Collectors.toSet());
    Map<String, Object> values = ConditionValues.of(view, names::contains);
    values.computeIfPresent(
        "elections", (name, all) -> ConditionValues.elections(view, past.afterTerm()));
    if (names.contains(ConditionNames.START.name())) {
      values.put(ConditionNames.START.name(), past.start().get());
    }
    return values;
  }

  /**
   * Returns the value; empty if it depends on something that is not known yet.
   *
   * @throws CelEvaluationException if it has no value, as when an index is out of range
   */
  Optional<Object> evaluate(Map<String, Object> values, CelLateFunctionBindings functions)
      throws CelEvaluationException {
    Map<String, Object> guarded = GuardedValue.of(values);
    CelVariableResolver resolver = name -> Optional.ofNullable(guarded.get(name));
    try {
      return Optional.of(program.eval(resolver, functions));
    } catch (CelEvaluationException e) {
      if (GuardedValue.isNotKnown(e)) {
        return Optional.empty();
      }
      throw e;
    }
  }

  /** Binds the functions for one evaluation. The view is fixed, but a job may make progress. */
  @SuppressWarnings("Immutable")
  static CelLateFunctionBindings functions(ClusterView view, JobStates jobs, Condition.Past past) {
    return CelLateFunctionBindings.from(
        CelFunctionBinding.from(
            CelEngine.overload("node"),
            String.class,
            n -> GuardedValue.of(ConditionValues.node(view, n))),
        CelFunctionBinding.from(
            CelEngine.overload("job"), Long.class, n -> ConditionValues.job(jobs.job(n))),
        CelFunctionBinding.from(
            CelEngine.overload(SeenExpressions.FUNCTION),
            Long.class,
            n -> past.seen().applyAsLong(n) > 0),
        CelFunctionBinding.from(
            CelEngine.overload(SeenExpressions.LAST), Long.class, n -> past.seen().applyAsLong(n)));
  }
}
