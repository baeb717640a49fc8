// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.trial;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.Word;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;
import sandstore.wire.NodeId;

/** Plausible mistakes of a learner at one step of a task. Pure. */
final class WrongMoves {
  private WrongMoves() {}

  /**
   * Draws one mistake: a fault on some node, an early repair, a step out of order, or a step
   * without its last option.
   *
   * @param next the line that the hints name now
   */
  static String draw(ScreenPart.Task task, String next, ClusterView view, SplittableRandom random) {
    List<String> moves = new ArrayList<>();
    List<NodeView> running = view.running();
    if (!running.isEmpty()) {
      NodeId node = running.get(random.nextInt(running.size())).id();
      moves.add("kill " + node);
      moves.add((running.size() > 1 && random.nextBoolean() ? "isolate " : "pause ") + node);
    }
    if (!view.faults().isEmpty() || !view.heldMessages().rules().isEmpty()) {
      moves.add("heal");
    }
    if (running.size() < view.nodes().size()) {
      moves.add("start all");
    }
    task.guidance().steps().stream()
        .map(step -> step.line().text())
        .filter(line -> !line.equals(next))
        .distinct()
        .forEach(moves::add);
    withoutLastOption(next).ifPresent(moves::add);
    return moves.isEmpty() ? "status" : moves.get(random.nextInt(moves.size()));
  }

  /** Empty unless the line ends with such an option, which only a timeout may follow. */
  private static Optional<String> withoutLastOption(String line) {
    List<Statement> statements = new ArrayList<>(TypedLine.of(line).statements());
    if (statements.isEmpty()) {
      return Optional.empty();
    }
    Statement last = statements.remove(statements.size() - 1);
    List<Word> words = new ArrayList<>(last.words());
    int end = last.values().contains("--timeout") ? words.size() - 2 : words.size();
    for (int option = end - 1; option >= Math.max(1, end - 2); option--) {
      if (words.get(option).text().matches("--(?!text|until|quiet).+")) {
        words.subList(option, end).clear();
        statements.add(last.with(words));
        return Optional.of(
            statements.stream().map(Statement::source).collect(Collectors.joining("; ")));
      }
    }
    return Optional.empty();
  }
}
