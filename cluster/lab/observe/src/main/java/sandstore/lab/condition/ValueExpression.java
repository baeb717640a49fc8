package sandstore.lab.condition;

import dev.cel.common.types.CelType;
import dev.cel.common.types.ListType;
import dev.cel.common.types.SimpleType;
import dev.cel.runtime.CelEvaluationException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import sandstore.lab.view.ClusterView;
import sandstore.wire.text.English;

/** An expression in the language of conditions whose value is text, a number, or a list of them. */
public final class ValueExpression {
  private static final Set<CelType> SHOWN = Set.of(SimpleType.STRING, SimpleType.INT);

  private final CompiledExpression compiled;

  private ValueExpression(CompiledExpression compiled) {
    this.compiled = compiled;
  }

  /**
   * Compiles the text.
   *
   * @throws ConditionException if it is invalid, or its type cannot be shown in a sentence
   */
  public static ValueExpression compile(String typed) throws ConditionException {
    CompiledExpression compiled = CompiledExpression.of(typed);
    CelType type = compiled.type();
    if (!SHOWN.contains(type instanceof ListType list ? list.elemType() : type)) {
      throw new ConditionException(
          "text takes a name, a number or a list of them; this is of type " + type.name(),
          0,
          type.equals(SimpleType.BOOL)
              ? "say what to read in each case: leader == 'node1' ? 'this' : 'that'"
              : "name one of its fields, as in node('node1').role");
    }
    return new ValueExpression(compiled);
  }

  List<SeenExpression> seenCalls() {
    return compiled.seenCalls();
  }

  /** Its value in words; empty if it is absent, not known yet, or cannot be computed. */
  Optional<String> evaluate(ClusterView view, JobStates jobs, Condition.Past past) {
    Map<String, Object> values = compiled.values(view, past);
    try {
      return compiled
          .evaluate(values, CompiledExpression.functions(view, jobs, past))
          .map(ValueExpression::words)
          .filter(words -> !words.isBlank());
    } catch (CelEvaluationException e) {
      return Optional.empty();
    }
  }

  /** {@code node1, node2 and node3}; nothing for {@code ''} and {@code -1}, which mean absent. */
  private static String words(Object value) {
    if (value instanceof List<?> list) {
      return English.and(list.stream().map(ValueExpression::words).toList());
    }
    return value.equals(-1L) ? "" : String.valueOf(value);
  }
}
