package sandstore.lab.condition;

import java.util.List;
import java.util.Random;

/** Writes conditions that compile, the same ones from the same seed. */
final class AnyCondition {
  private static final int DEPTH = 3;

  private final Random random;

  AnyCondition(Random random) {
    this.random = random;
  }

  String next() {
    return truth(DEPTH);
  }

  private String one(List<String> of) {
    return of.get(random.nextInt(of.size()));
  }

  private String truth(int depth) {
    if (depth <= 0) {
      return one(List.of("true", "false", "nodes[1].alive", "nodes[4].alive"));
    }
    int d = depth - 1;
    return switch (random.nextInt(12)) {
      case 0 -> "!(" + truth(d) + ")";
      case 1 -> "(" + truth(d) + " && " + truth(d) + ")";
      case 2 -> "(" + truth(d) + " || " + truth(d) + ")";
      case 3 -> "(" + truth(d) + " ? " + truth(d) + " : " + truth(d) + ")";
      case 4 -> number(d) + one(List.of(" == ", " != ", " < ", " >= ")) + number(d);
      case 5 -> text(d) + one(List.of(" == ", " != ", " < ")) + text(d);
      case 6 ->
          text(d) + one(List.of(".contains", ".startsWith", ".endsWith")) + "(" + text(d) + ")";
      case 7 -> texts(d) + one(List.of(" == ", " != ")) + texts(d);
      case 8 -> text(d) + " in " + (random.nextBoolean() ? texts(d) : tally());
      case 9 -> tally() + one(List.of(" == ", " != ")) + tally();
      case 10 -> "nodes." + one(List.of("all", "exists", "exists_one")) + "(n, " + ofNode(d) + ")";
      default ->
          node()
              + one(List.of(" == " + node(), " != " + node(), " in [" + node() + "]", " in nodes"));
    };
  }

  private String ofNode(int depth) {
    return "(n.role"
        + one(List.of(" == ", " != "))
        + text(depth)
        + one(List.of(" || ", " && "))
        + one(List.of("n.term > ", "n.files == "))
        + number(depth)
        + ")";
  }

  private String number(int depth) {
    if (depth <= 0) {
      return one(List.of("0", "1", "3", "term", "underReplicated", "files", "nodes[4].term"));
    }
    return switch (random.nextInt(5)) {
      case 0 -> "(" + number(depth - 1) + one(List.of(" + ", " - ")) + number(depth - 1) + ")";
      case 1 -> "size(" + texts(depth - 1) + ")";
      case 2 -> "size(" + tally() + ")";
      case 3 -> "nodes.filter(n, " + ofNode(0) + ").size()";
      default -> number(0);
    };
  }

  private String text(int depth) {
    return depth > 0 && random.nextInt(4) == 0
        ? "(" + truth(depth - 1) + " ? " + text(0) + " : " + text(0) + ")"
        : one(List.of("''", "'leader'", "'node4'", "leader", "nodes[4].role", "nodes[1].role"));
  }

  private String texts(int depth) {
    return one(
        List.of(
            "[" + text(depth - 1) + ", " + text(depth - 1) + "]",
            "leaders",
            "nodes.map(n, n.role)",
            "nodes.filter(n, " + ofNode(0) + ").map(n, n.id)"));
  }

  private String tally() {
    return one(
        List.of(
            "elections[0].tally", "elections[1].tally", "{'node4': " + random.nextInt(5) + "}"));
  }

  private String node() {
    return one(List.of("nodes[0]", "nodes[3]", "nodes[4]", "node('node5')", "node('node1')"));
  }
}
