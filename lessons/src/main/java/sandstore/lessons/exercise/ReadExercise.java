// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import com.google.auto.service.AutoService;
import java.util.List;

/** A node that believes that it leads answers alone. */
@AutoService(Exercise.class)
public final class ReadExercise extends Exercise {
  public ReadExercise() {
    super("read", "When may a read be served?", "ReadRule", "stale-reads");
  }

  @Override
  Mistake mistake() {
    return new Mistake("evidence == Evidence.CONFIRMED", "evidence != Evidence.FOLLOWS");
  }

  @Override
  String hint() {
    return "How would an isolated leader hear of a later term?";
  }

  @Override
  List<Scenario> scenarios() {
    return List.of(
        new Scenario(
            "reads at a deposed leader, and at a follower that lags",
            """
            up raft --pace manual
            heal holds
            transfer node1
            put --text blue /flag
            wait nodes.all(n, n.files == 1 && n.lastIndex == node('node1').lastIndex) within 20s
            isolate node3
            put --text green /flag
            ? cat /flag --at node3 --timeout 1s
            heal
            wait nodes.all(n, n.lastIndex == node('node1').lastIndex) within 20s
            isolate node1; elect node2
            wait leader == 'node2' within 20s
            rm /flag --at node2
            ? cat /flag --at node1 --timeout 2s
            cat /flag --at node1 --stale
            ls / --at node3 --stale
            """));
  }

  @Override
  String recap() {
    return "A node that believes that it leads may have been replaced. It may answer a read only after a majority has confirmed its role.";
  }
}
