package sandstore.lab.condition;

import com.google.common.collect.ImmutableList;
import com.google.common.collect.Maps;
import dev.cel.common.CelOptions;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelFunctionOverload;
import dev.cel.runtime.CelStandardFunctions;
import dev.cel.runtime.CelStandardFunctions.StandardFunction;
import dev.cel.runtime.RuntimeEquality;
import dev.cel.runtime.RuntimeHelpers;
import dev.cel.runtime.standard.EqualsOperator.EqualsOverload;
import dev.cel.runtime.standard.InOperator.InOverload;
import dev.cel.runtime.standard.NotEqualsOperator.NotEqualsOverload;
import java.util.Map;
import java.util.stream.Stream;

/**
 * CEL's {@code ==}, {@code !=} and {@code in}, which read all of their operands first. CEL's own
 * end at the first difference, and at once if both operands are one object: then the answer would
 * depend on where in a list or map an unknown value is.
 *
 * <p>{@code key in map} reads the keys only.
 */
final class ConditionEquality {
  private ConditionEquality() {}

  /** All other functions of CEL. */
  static CelStandardFunctions others() {
    return CelStandardFunctions.newBuilder()
        .excludeFunctions(StandardFunction.EQUALS, StandardFunction.NOT_EQUALS, StandardFunction.IN)
        .build();
  }

  static ImmutableList<CelFunctionBinding> bindings(CelOptions options) {
    RuntimeEquality equality = RuntimeEquality.create(RuntimeHelpers.create(), options);
    return Stream.of(
            EqualsOverload.EQUALS,
            NotEqualsOverload.NOT_EQUALS,
            InOverload.IN_LIST,
            InOverload.IN_MAP)
        .map(operator -> reading(operator.newFunctionBinding(options, equality)))
        .collect(ImmutableList.toImmutableList());
  }

  private static CelFunctionBinding reading(CelFunctionBinding standard) {
    CelFunctionOverload compare = standard.getDefinition();
    boolean inMap = standard.getArgTypes().get(1).equals(Map.class);
    return CelFunctionBinding.from(
        standard.getOverloadId(),
        standard.getArgTypes(),
        operands -> {
          Object second = inMap ? keys((Map<?, ?>) operands[1]) : operands[1];
          GuardedValue.read(operands[0]);
          GuardedValue.read(second);
          return compare.apply(new Object[] {operands[0], second});
        });
  }

  private static Map<?, ?> keys(Map<?, ?> map) {
    return Maps.asMap(map.keySet(), key -> key);
  }
}
