// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.engine;

import java.io.IOException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import sandstore.lab.CommandContext;
import sandstore.lab.FaultHistory;
import sandstore.lab.Lab;
import sandstore.lab.view.ClusterView;
import sandstore.lab.view.NodeView;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.script.TypedLine;

/**
 * Takes back what the learner did outside the plan before the lesson continues, because the next
 * cards do not expect it.
 */
record ObstacleRemoval(LessonPlayer player, LessonCluster cluster) {
  /** For a finished task that the position has just left. */
  void afterTask(CommandContext context, ScreenPart.Task task)
      throws InterruptedException, IOException {
    if (!task.guidance().unaided()
        && !remedy(
            context, () -> player.checks().evaluator().advice(task.id(), false).obstacle())) {
      restore(context);
    }
  }

  /** For the time in which the lesson waited at a text. */
  void afterText(CommandContext context) throws InterruptedException, IOException {
    Lab lab = player.lab();
    if (cluster.lesson().format() < 3 || lab.cluster().isEmpty() || hasPassedUnaidedTask()) {
      return;
    }
    ClusterView before = player.checks().viewAtEnd();
    ObstacleWatch watch = new ObstacleWatch(before);
    boolean noRemedy =
        context.showsCards()
            && FaultHistory.of(lab.cluster().orElseThrow()).hasCommandAfter(before.order())
            && differsInLeaderOrSettings(before, lab.view());
    if (noRemedy || !remedy(context, () -> watch.observe(lab.view()))) {
      restore(context);
    }
  }

  /**
   * Only the recap follows it, and a replay would solve a task that the learner may have skipped.
   */
  private boolean hasPassedUnaidedTask() {
    LessonPosition position = player.position();
    return position.now().parts().stream()
        .limit(position.part())
        .anyMatch(part -> part instanceof ScreenPart.Task task && task.guidance().unaided());
  }

  private boolean differsInLeaderOrSettings(ClusterView before, ClusterView now) {
    return !Set.copyOf(before.nodeFaults()).equals(Set.copyOf(now.nodeFaults()))
        || (cluster.lesson().choosesLeader(player.position().screen())
            && !before.leader().map(NodeView::id).equals(now.leader().map(NodeView::id)));
  }

  /** Types the remedy of each obstacle. Returns false in a dead end. */
  private boolean remedy(CommandContext context, Supplier<Optional<Obstacle>> obstacles)
      throws InterruptedException {
    Set<String> typed = new HashSet<>();
    while (true) {
      player.checks().evaluator().catchUp(player.lab().view().order());
      Optional<Obstacle> left = obstacles.get();
      if (left.filter(Obstacle::isDeadEnd).isPresent()) {
        return false;
      }
      if (left.isEmpty() || !typed.add(left.get().remedy())) {
        return true;
      }
      var unused = player.type(context, new TypedLine(left.get().remedy(), false, 0));
    }
  }

  /** A script may have left the plan on purpose, so without cards the lesson only warns. */
  private void restore(CommandContext context) throws InterruptedException, IOException {
    if (context.showsCards() && new TaskRestore(player, cluster).attempt(context)) {
      context.note("the lesson has restored the cluster that its next card needs");
      return;
    }
    Checkpoints.leavePlan(player.lab());
    player
        .texts()
        .print(
            context,
            player
                .texts()
                .aside(
                    "not as planned",
                    "This run differs from the lesson's plan, so the next screens may not match what you see. If so, type `retry` at the next task."));
  }
}
