// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import sandstore.lab.reply.Style;

/** Prints a list of problems, in the same way for each command. */
public final class ProblemText {
  private ProblemText() {}

  /**
   * Returns a sentence for each problem, with its advice in an indented line below. It repeats no
   * remedy, and leaves out a fault that an earlier sentence has fully described as its cause.
   * Advice that discards data follows all other remedies.
   */
  public static List<String> lines(List<Problem> problems) {
    List<String> lines = new ArrayList<>();
    Set<String> namedCauses = new HashSet<>();
    Set<String> namedCommands = new HashSet<>();
    Set<String> namedLosses = new HashSet<>();
    List<String> last = new ArrayList<>();
    boolean hasHarmless = problems.stream().anyMatch(Problem::hasHarmlessRemedy);
    for (Problem problem : problems) {
      boolean newAdvice =
          problem.remedy().isEmpty()
              ? !problem.advice().isEmpty()
                  && (problem.discards().isEmpty() || namedLosses.add(problem.discards()))
              : namedCommands.addAll(problem.remedy());
      if (newAdvice || !problem.causes().isEmpty() || !namedCauses.contains(problem.headline())) {
        lines.add(style(problem).of(problem.sentence()));
      }
      if (newAdvice && problem.discards().isEmpty()) {
        lines.add("  " + problem.instruction());
      } else if (newAdvice) {
        if (hasHarmless) {
          last.add("last resort (" + problem.headline() + ")");
        }
        (hasHarmless ? last : lines)
            .addAll(List.of("  " + problem.instruction(), "  this discards " + problem.discards()));
      }
      namedCauses.addAll(problem.causes());
    }
    lines.addAll(last);
    return lines;
  }

  private static Style style(Problem problem) {
    return switch (problem.severity()) {
      case DATA_LOSS, UNAVAILABLE -> Style.BAD;
      case DEGRADED, NOTICE -> Style.WARN;
    };
  }
}
