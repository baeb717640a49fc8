// SPDX-License-Identifier: Apache-2.0
package sandstore.ownraft.mutation;

import com.sun.source.tree.BinaryTree;
import com.sun.source.tree.CompilationUnitTree;
import com.sun.source.tree.ExpressionStatementTree;
import com.sun.source.tree.MethodInvocationTree;
import com.sun.source.tree.ReturnTree;
import com.sun.source.tree.Tree;
import com.sun.source.util.SourcePositions;
import com.sun.source.util.TreeScanner;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lists every small change of a source: a changed comparison, a dropped statement, a dropped half
 * of a condition or of a minimum or maximum, and an index that is off by one.
 */
final class SourceMutator extends TreeScanner<Void, Void> {
  private static final Map<Tree.Kind, List<String>> COMPARISONS =
      Map.of(
          Tree.Kind.LESS_THAN,
          List.of("<=", ">"),
          Tree.Kind.LESS_THAN_EQUAL,
          List.of("<", "=="),
          Tree.Kind.GREATER_THAN,
          List.of(">=", "!="),
          Tree.Kind.GREATER_THAN_EQUAL,
          List.of(">", "=="),
          Tree.Kind.EQUAL_TO,
          List.of("!=", "<="),
          Tree.Kind.NOT_EQUAL_TO,
          List.of("<", ">"));
  private static final Set<String> INDEXES =
      Set.of("index", "previous", "last", "stored", "commitIndex", "log.size()");

  /** A change in words, and the whole changed source. */
  record Change(String description, String source) {}

  private final String source;
  private final CompilationUnitTree unit;
  private final SourcePositions positions;
  private final List<Change> changes = new ArrayList<>();

  SourceMutator(String source, CompilationUnitTree unit, SourcePositions positions) {
    this.source = source;
    this.unit = unit;
    this.positions = positions;
  }

  List<Change> changes() {
    scan(unit, null);
    return changes;
  }

  @Override
  public Void visitBinary(BinaryTree tree, Void unused) {
    String left = tree.getLeftOperand().toString();
    String right = tree.getRightOperand().toString();
    if (tree.getKind() == Tree.Kind.CONDITIONAL_AND || tree.getKind() == Tree.Kind.CONDITIONAL_OR) {
      replace(tree, left);
      replace(tree, right);
    } else if (left.equals("role")) {
      replace(tree, "!(" + tree + ")");
    } else if (COMPARISONS.containsKey(tree.getKind())) {
      COMPARISONS
          .get(tree.getKind())
          .forEach(other -> replace(tree, left + " " + other + " " + right));
    } else if (right.equals("1")) {
      replace(tree, left);
      replace(tree, tree.toString().replaceAll("1$", "2"));
    }
    return super.visitBinary(tree, null);
  }

  @Override
  public Void visitMethodInvocation(MethodInvocationTree tree, Void unused) {
    for (Tree argument : tree.getArguments()) {
      if (tree.getMethodSelect().toString().startsWith("Math.")) {
        replace(tree, argument.toString());
      }
      if (INDEXES.contains(argument.toString())) {
        replace(argument, argument + " + 1");
        replace(argument, argument + " - 1");
      }
    }
    return super.visitMethodInvocation(tree, null);
  }

  @Override
  public Void visitExpressionStatement(ExpressionStatementTree tree, Void unused) {
    replace(tree, "");
    return super.visitExpressionStatement(tree, null);
  }

  @Override
  public Void visitReturn(ReturnTree tree, Void unused) {
    if (tree.getExpression() == null) {
      replace(tree, "");
    }
    return super.visitReturn(tree, null);
  }

  private void replace(Tree tree, String text) {
    int start = (int) positions.getStartPosition(unit, tree);
    int end = (int) positions.getEndPosition(unit, tree);
    changes.add(
        new Change(
            "%s:%s `%s` -> `%s`"
                .formatted(
                    unit.getLineMap().getLineNumber(start),
                    unit.getLineMap().getColumnNumber(start),
                    tree,
                    text),
            source.substring(0, start) + text + source.substring(end)));
  }
}
