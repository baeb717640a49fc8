package sandstore.lab.condition;

import dev.cel.common.CelAbstractSyntaxTree;
import dev.cel.common.CelIssue;
import dev.cel.common.ast.CelConstant;
import dev.cel.common.ast.CelExpr;
import dev.cel.common.ast.CelExpr.ExprKind.Kind;
import dev.cel.common.navigation.CelNavigableExpr;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.syntax.LineLimits;
import sandstore.lab.syntax.SpellingSuggestion;
import sandstore.wire.NodeId;

/** Explains what is wrong with a condition, and how to correct it. */
final class ConditionErrorText {
  /** All names that are known everywhere, for the hint. */
  static final String KNOWN =
      names()
          .filter(n ->
              !n.name().equals(SeenExpressions.FUNCTION) && !n.name().equals(SeenExpressions.LAST))
          .map(n -> n.name() + (ConditionNames.FUNCTIONS.contains(n) ? "(..)" : ""))
          .collect(Collectors.joining(", ", "known names: ", ""));

  private static final Pattern UNDECLARED = Pattern.compile("undeclared reference to '([^']*)'.*");
  private static final Pattern NO_FIELD =
      Pattern.compile("undefined field '([^']*)'.*", Pattern.DOTALL);

  /** {@code n} of {@code n.term}, {@code node} of {@code node('node1').term}. */
  private static final Pattern NAME_BEFORE = Pattern.compile("(\\w+)(?:\\([^()]*\\))?\\s*$");

  private static final Pattern MISPLACED =
      Pattern.compile(
          "(?:mismatched input|extraneous input|token recognition error at:"
              + "|no viable alternative at input) ('.+?')(?: expecting|$)");

  private static final int MAX_DEPTH = 3;
  private static final String SPLIT = "split it into two simpler conditions";

  private ConditionErrorText() {}

  static ConditionException of(String text, List<CelIssue> issues) {
    CelIssue first = issues.get(0);
    int position = position(text, first);
    Matcher undeclared = UNDECLARED.matcher(first.getMessage());
    if (undeclared.matches()) {
      String name = undeclared.group(1);
      String kind = text.startsWith("(", Math.min(text.length(), position)) ? "function" : "name";
      return new ConditionException(
          "there is no " + kind + " " + name, position, closest(name) + KNOWN);
    }
    Matcher noField = NO_FIELD.matcher(first.getMessage());
    if (noField.matches()) {
      String name = noField.group(1);
      return new ConditionException(
          "there is no field " + name, position, fields(text, position, name));
    }
    if (first.getMessage().startsWith("token recognition error at: '=")) {
      return new ConditionException("equality is written ==", position, "as in leader == 'node1'");
    }
    if (first.getMessage().startsWith("mismatched input '<EOF>'")) {
      return new ConditionException("something is missing at its end", position, KNOWN);
    }
    if (first.getMessage().startsWith("found no matching overload for '_")) {
      return new ConditionException(
          "values of different types cannot be compared or combined",
          position,
          "strings need quotes: leader == 'node1'; numbers do not: term == 3");
    }
    String said = first.getMessage().lines().findFirst().orElse("not an expression");
    Matcher misplaced = MISPLACED.matcher(said);
    String problem = misplaced.lookingAt() ? misplaced.group(1) + " does not belong here" : said;
    return new ConditionException(problem, position, KNOWN);
  }

  static void checkLength(String text) throws ConditionException {
    if (text.codePointCount(0, text.length()) > CelEngine.MAX_LENGTH) {
      throw new ConditionException(
          "a condition has at most " + CelEngine.MAX_LENGTH + " characters", 0, SPLIT);
    }
  }

  /** Throws if the parser has stopped at the limit of the nesting. */
  static void checkNesting(List<CelIssue> issues) throws ConditionException {
    if (issues.stream().anyMatch(issue -> issue.getMessage().contains("recursion limit"))) {
      throw new ConditionException(LineLimits.TOO_DEEP, 0, SPLIT);
    }
  }

  /** Refuses a constant argument of {@code node()} that is not a node name. */
  static void checkNodeNames(CelAbstractSyntaxTree tree) throws ConditionException {
    Optional<CelExpr> wrong =
        UsedName.parts(tree)
            .map(n -> n.expr())
            .filter(e -> e.getKind() == Kind.CALL && e.call().function().equals("node"))
            .map(e -> e.call().args().get(0))
            .filter(a -> a.getKind() == Kind.CONSTANT)
            .filter(a -> a.constant().getKind() == CelConstant.Kind.STRING_VALUE)
            .filter(a -> !new NodeId(a.constant().stringValue()).isNode())
            .findFirst();
    if (wrong.isPresent()) {
      throw new ConditionException(
          "no node is called '" + wrong.get().constant().stringValue() + "'",
          tree.getSource().getPositionsMap().getOrDefault(wrong.get().id(), 0),
          "nodes are node1, node2, ..; the leader's name is the variable leader");
    }
  }

  /** Refuses deeply nested macros, because each level multiplies the work. */
  static void checkDepth(CelAbstractSyntaxTree tree) throws ConditionException {
    Optional<CelNavigableExpr> deep =
        UsedName.parts(tree).filter(n -> depth(n) > MAX_DEPTH).findFirst();
    if (deep.isPresent()) {
      throw new ConditionException(
          "all, exists, filter and map can be nested at most " + MAX_DEPTH + " deep",
          tree.getSource().getPositionsMap().getOrDefault(deep.get().id(), 0),
          SPLIT);
    }
  }

  /** The number of macros from the root down to and including this part. */
  private static int depth(CelNavigableExpr part) {
    int own = part.getKind() == Kind.COMPREHENSION ? 1 : 0;
    return own + part.parent().map(ConditionErrorText::depth).orElse(0);
  }

  private static Stream<ConditionNames.Name> names() {
    return Stream.concat(ConditionNames.VARIABLES.stream(), ConditionNames.FUNCTIONS.stream());
  }

  private static int position(String text, CelIssue issue) {
    int line = Math.max(1, issue.getSourceLocation().getLine());
    int start = 0;
    for (int i = 1; i < line; i++) {
      start = text.indexOf('\n', start) + 1;
    }
    return Math.min(text.length(), start + Math.max(0, issue.getSourceLocation().getColumn()));
  }

  private static String closest(String typed) {
    var close = SpellingSuggestion.to(typed, names().map(ConditionNames.Name::name).toList());
    return close.isEmpty() ? "" : "did you mean " + close.get(0) + "? ";
  }

  /** The hint for an unknown field: the fields that the struct has. */
  private static String fields(String text, int dot, String typed) {
    String struct = structBefore(text, dot).orElseGet(() -> structWith(typed));
    return struct.toLowerCase(Locale.ROOT) + " has " + String.join(", ", fieldsOf(struct));
  }

  /** The struct type of the name or macro variable before the dot. */
  private static Optional<String> structBefore(String text, int dot) {
    Matcher before = NAME_BEFORE.matcher(text.substring(0, dot));
    if (!before.find()) {
      return Optional.empty();
    }
    String name = before.group(1);
    Matcher each = Pattern.compile("(\\w+)\\.\\w+\\(\\s*" + name + "\\s*,").matcher(text);
    return type(name)
        .or(() -> each.find() ? type(each.group(1)) : Optional.empty())
        .map(t -> t.replaceAll("^list\\(|\\)$", ""))
        .filter(ConditionNames.STRUCTS::containsKey);
  }

  private static Optional<String> type(String name) {
    return names().filter(n -> n.name().equals(name)).map(ConditionNames.Name::type).findFirst();
  }

  /** A struct that has a similar field; by default, a node. */
  private static String structWith(String typed) {
    return ConditionNames.STRUCTS.keySet().stream()
        .filter(s -> !s.equals("View"))
        .filter(s -> !SpellingSuggestion.to(typed, fieldsOf(s)).isEmpty())
        .min(Comparator.comparing(s -> s.equals("Node") ? "" : s))
        .orElse("Node");
  }

  private static List<String> fieldsOf(String struct) {
    return ConditionNames.STRUCTS.getOrDefault(struct, List.of()).stream()
        .map(ConditionNames.Name::name)
        .toList();
  }
}
