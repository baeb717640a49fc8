// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.exercise;

import com.google.auto.service.AutoService;
import java.util.List;

/** A late duplicate is applied, because its answer is no longer stored. */
@AutoService(Exercise.class)
public final class RetryExercise extends Exercise {
  public RetryExercise() {
    super("retry", "Is a retry applied?", "RetryRule", "exactly-once");
  }

  @Override
  Mistake mistake() {
    return new Mistake("sequence < acknowledgedBelow", "sequence < acknowledgedBelow && hasAnswer");
  }

  @Override
  String hint() {
    return "What are the three arguments when an old request arrives after a newer one?";
  }

  @Override
  List<Scenario> scenarios() {
    return List.of(
        new Scenario(
            "a request arrives again late, and a reply is lost",
            """
            up basic
            put --text blue /flag
            hold Propose client -> node1
            rm /flag --at node1 --timeout 20s &
            wait held.size() == 1 within 20s
            dup first; deliver first; wait job 1 within 30s
            put --text red /flag
            deliver first
            ? wait node('node1').files == 0 within 2s
            heal holds
            cat /flag
            hold reply Propose node1 -> client
            mv /flag /moved &
            wait held.size() == 1 within 20s
            drop first; heal holds; wait job 2 within 30s
            cat /moved
            """));
  }

  @Override
  String recap() {
    return "A duplicate can arrive after the store has discarded its saved reply. The store must still recognize it, and must not apply it again.";
  }
}
