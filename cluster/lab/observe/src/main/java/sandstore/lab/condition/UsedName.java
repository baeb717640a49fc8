package sandstore.lab.condition;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.navigation.CelNavigableAst;
import dev.cel.common.navigation.CelNavigableExpr;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.view.ClusterView;

/**
 * One name that a condition uses, to be shown with its value when the condition did not hold: a
 * variable, a field of one ({@code operations.ok}), or of one node or job ({@code
 * node('node1').term}).
 *
 * @param of the variable, or {@code node}, {@code job}
 * @param argument of the function; else empty
 * @param field the field read from it; empty for the whole of a variable
 */
record UsedName(String of, String argument, String field) {

  /** In the order of the text, each once. */
  static List<UsedName> in(CelAbstractSyntaxTree tree) {
    Set<UsedName> uses = new LinkedHashSet<>();
    parts(tree).forEach(n -> add(n, uses));
    return List.copyOf(uses);
  }

  /** All subexpressions, each before its children. */
  static Stream<CelNavigableExpr> parts(CelAbstractSyntaxTree tree) {
    return CelNavigableAst.fromAst(tree).getRoot().allNodes();
  }

  private static void add(CelNavigableExpr place, Set<UsedName> uses) {
    CelExpr expr = place.expr();
    var select = place.parent().filter(p -> p.getKind() == Kind.SELECT);
    String field = select.map(p -> p.expr().select().field()).orElse("");
    if (expr.getKind() == Kind.IDENT) {
      String name = expr.ident().name();
      if (ConditionNames.VARIABLES.stream().anyMatch(v -> v.name().equals(name))
          || name.equals(ConditionNames.START.name())) {
        uses.add(new UsedName(name, "", field));
      }
    } else if (expr.getKind() == Kind.CALL && !field.isEmpty()) {
      argument(expr.call())
          .ifPresent(a -> uses.add(new UsedName(expr.call().function(), a, field)));
    }
  }

  private static Optional<String> argument(CelExpr.CelCall call) {
    boolean ours =
        ConditionNames.FUNCTIONS.stream().anyMatch(f -> f.name().equals(call.function()));
    if (!ours || call.args().size() != 1 || call.args().get(0).getKind() != Kind.CONSTANT) {
      return Optional.empty();
    }
    CelConstant constant = call.args().get(0).constant();
    return Optional.of(
        constant.getKind() == CelConstant.Kind.STRING_VALUE
            ? "'" + constant.stringValue() + "'"
            : String.valueOf(constant.int64Value()));
  }

  /** {@code leader='node2', term=3}. */
  static String describeValue(
      List<UsedName> uses, ClusterView view, JobStates jobs, Map<String, Object> values) {
    return uses.stream()
        .filter(use -> !use.written().equals(ConditionNames.START.name()))
        .map(use -> use.written() + "=" + shown(use.value(view, jobs, values)))
        .collect(Collectors.joining(", "));
  }

  private String written() {
    String base = argument.isEmpty() ? of : of + "(" + argument + ")";
    return field.isEmpty() ? base : base + "." + field;
  }

  private Object value(ClusterView view, JobStates jobs, Map<String, Object> values) {
    Object base =
        switch (of) {
          case "node" -> ConditionValues.node(view, argument.substring(1, argument.length() - 1));
          case "job" -> ConditionValues.job(jobs.job(Long.parseLong(argument)));
          default -> values.getOrDefault(of, ConditionValues.UNKNOWN);
        };
    if (field.isEmpty() || !(base instanceof Map<?, ?> fields)) {
      return base;
    }
    Object value = fields.get(field);
    return value == null ? ConditionValues.UNKNOWN : value;
  }

  /** Prints a value on one line. A node shows only its name, process and role. */
  private static String shown(Object value) {
    if (value instanceof String s) {
      return "'" + s + "'";
    }
    if (value instanceof List<?> list) {
      return list.stream().map(UsedName::shown).collect(Collectors.joining(", ", "[", "]"));
    }
    if (value instanceof Map<?, ?> map) {
      if (map.containsKey("process")) {
        String role = String.valueOf(map.get("role"));
        return map.get("id") + " " + map.get("process") + (role.isEmpty() ? "" : " " + role);
      }
      return map.entrySet().stream()
          .map(e -> e.getKey() + ": " + shown(e.getValue()))
          .collect(Collectors.joining(", ", "{", "}"));
    }
    return String.valueOf(value);
  }
}
