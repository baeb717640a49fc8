// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine.trial;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lessons.script.ScreenPart;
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
    String shorter =
        next.replaceFirst(
            " --(?!text|timeout|until|quiet)[a-z-]+( [^-&\\s]\\S*)?(?=( --timeout \\S+)?( &)?$)",
            "");
    if (!shorter.equals(next)) {
      moves.add(shorter);
    }
    return moves.isEmpty() ? "status" : moves.get(random.nextInt(moves.size()));
  }
}
