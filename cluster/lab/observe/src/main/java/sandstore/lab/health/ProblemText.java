// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import com.google.common.collect.ImmutableMap;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import sandstore.lab.reply.Style;
import sandstore.wire.NodeId;

/** Prints a list of problems, in the same way for each command. */
public final class ProblemText {
  private ProblemText() {}

  /**
   * Returns a sentence for each problem, with its advice in an indented line below. It repeats no
   * remedy, and leaves out a fault that an earlier sentence has fully described as its cause.
   */
  public static List<String> lines(List<Problem> problems) {
    List<String> lines = new ArrayList<>();
    Set<String> namedCauses = new HashSet<>();
    Set<String> namedCommands = new HashSet<>();
    for (Problem problem : problems) {
      boolean newAdvice =
          namedCommands.addAll(problem.remedy())
              || (problem.remedy().isEmpty() && !problem.advice().isEmpty());
      if (newAdvice || !problem.causes().isEmpty() || !namedCauses.contains(problem.headline())) {
        lines.add(style(problem).of(problem.sentence()));
      }
      if (newAdvice) {
        lines.add("  " + problem.recommendation());
      }
      namedCauses.addAll(problem.causes());
    }
    return lines;
  }

  private static Style style(Problem problem) {
    return switch (problem.severity()) {
      case DATA_LOSS, UNAVAILABLE -> Style.BAD;
      case DEGRADED, NOTICE -> Style.WARN;
    };
  }

  /** The value of the field {@code problems} in JSON. */
  public static List<Map<String, Object>> fields(List<Problem> problems) {
    return problems.stream().map(ProblemText::fields).toList();
  }

  private static Map<String, Object> fields(Problem problem) {
    return ImmutableMap.of(
        "problem", problem.kind().word(),
        "severity", problem.severity().word(),
        "headline", problem.headline(),
        "consequence", problem.consequence(),
        "causes", problem.causes(),
        "advice", problem.advice(),
        "remedy", problem.remedy(),
        "nodes", NodeId.names(problem.nodes()));
  }
}
