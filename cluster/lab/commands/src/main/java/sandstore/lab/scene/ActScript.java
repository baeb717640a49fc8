package sandstore.lab.scene;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Collects the commands of one act, and the claims that must hold after them. */
final class ActScript {
  /** A sentence about the logs, and its check. */
  record Claim(String text, Predicate<NodeLogs> holds) {}

  final List<String> lines = new ArrayList<>();
  final List<Claim> claims = new ArrayList<>();

  /** Adds commands. A command that begins with {@code "! "} must fail. */
  void run(String... commands) {
    lines.addAll(List.of(commands));
  }

  /** Adds the commands that start an election and wait until the node has won it. */
  void elect(String node) {
    run("elect " + node, "wait leader == '" + node + "' within 10s");
  }

  void expect(String text, Predicate<NodeLogs> holds) {
    claims.add(new Claim(text, holds));
  }

  void expectLeader(int node, long term) {
    expect("node" + node + " leads in term " + term, logs -> logs.leads(node, term));
  }
}
