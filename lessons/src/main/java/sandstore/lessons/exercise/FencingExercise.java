// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import com.google.auto.service.AutoService;
import java.util.List;

/** A backup still obeys the primary of the term before. */
@AutoService(Exercise.class)
public final class FencingExercise extends Exercise {
  public FencingExercise() {
    super("fencing", "Is a deposed primary obeyed?", "FencingRule", "fencing");
  }

  @Override
  Mistake mistake() {
    return new Mistake(
        "sendersTerm >= ownTerm;",
        "sendersTerm >= ownTerm - 1; // allows for messages that are on their way");
  }

  @Override
  String hint() {
    return "Which writes does the sender of a late message not know?";
  }

  @Override
  List<Scenario> scenarios() {
    return List.of(
        new Scenario(
            "a message of the old primary arrives late",
            """
            up replicated --pace slow
            put --text blue /flag
            hold Replicate node1 -> node2 where entries >= 1
            hold Replicate node1 -> node3 where entries >= 1
            ? mkdir /late --at node1 --timeout 1s
            wait held.exists(h, h.to == 'node3') within 20s
            cut node1 <-> node2; cut node3 -> node1
            wait leader == 'node2' within 30s
            put --text red /flag --at node2
            kill node2; deliver node1 -> node3
            ? wait node('node3').lastIndex == node('node1').lastIndex within 2s
            kill node1
            wait leader == 'node3' within 30s
            cat /flag
            """));
  }

  @Override
  String recap() {
    return "A message can be delayed for any time. So its receiver compares terms, and refuses the message of an earlier primary.";
  }
}
