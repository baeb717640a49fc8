// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.drill;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import sandstore.rules.RaftRule;

/**
 * How far a learner is in the drill.
 *
 * @param known the number of rules with at least one right answer
 * @param rules the number of rules that the drill asks about
 * @param begun whether any answer was counted
 */
public record DrillProgress(long known, int rules, boolean begun) {
  /** Reads the scores in a lab's home. */
  public static DrillProgress in(Path home) throws IOException {
    Map<String, RuleScores.Score> scores = new RuleScores(home).read();
    List<String> rules = Situations.RULES.stream().map(RaftRule::id).distinct().toList();
    long known =
        scores.entrySet().stream()
            .filter(score -> rules.contains(score.getKey()) && score.getValue().right() > 0)
            .count();
    return new DrillProgress(known, rules.size(), !scores.isEmpty());
  }
}
