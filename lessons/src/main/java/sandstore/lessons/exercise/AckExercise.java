// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import com.google.auto.service.AutoService;
import java.util.List;

/** The primary waits for only one of its backups. */
@AutoService(Exercise.class)
public final class AckExercise extends Exercise {
  public AckExercise() {
    super("ack", "When may an answer leave?", "AckRule", "two-copies");
  }

  @Override
  Mistake mistake() {
    return new Mistake("Math.min(safe, onBackup)", "Math.min(onPrimary, onBackup)");
  }

  @Override
  String hint() {
    return "Compute the result by hand for a primary at 7, and backups at 6 and 7.";
  }

  @Override
  List<Scenario> scenarios() {
    return List.of(lagging("node2", "node1"), lagging("node3", "node1 node2"));
  }

  private static Scenario lagging(String backup, String dead) {
    return new Scenario(
        backup + " misses a write, and takes over",
        """
        up replicated --pace slow
        put --text blue /flag
        wait nodes.all(n, n.files == 1) within 20s
        hold Replicate node1 -> %1$s where entries >= 1
        ? put --text red /flag --at node1 --timeout 3s
        kill %2$s
        wait leader == '%1$s' within 30s
        cat /flag
        put --text green /flag
        """
            .formatted(backup, dead));
  }

  @Override
  String recap() {
    return "A write is safe only when every in-sync backup has it, because any of them may become the next primary.";
  }
}
