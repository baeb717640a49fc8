// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What the lab needs to help with a task from any state (format 3). It changes no check and no
 * grade.
 *
 * @param unaided the task names no command; it ends the lesson, on a new cluster
 * @param steps those that only hints show, then those that the prompt offers
 * @param needs by check: what it lacks while it is open, with values in braces
 */
public record Guidance(boolean unaided, List<Step> steps, Map<String, String> needs) {
  static final Guidance NONE = new Guidance(false, List.of(), Map.of());
  private static final String IF = " if ";

  /** A line that leads to a check, perhaps only while a condition is true. */
  public record Step(String check, TypedLine line, Optional<NamedCondition> when) {}

  static Guidance of(boolean unaided, FenceBody body) {
    List<Step> steps =
        Stream.concat(
                body.of(NamedCondition.Kind.STEP).stream(),
                body.of(NamedCondition.Kind.TYPE).stream())
            .map(Guidance::step)
            .toList();
    Map<String, String> needs = new LinkedHashMap<>();
    body.of(NamedCondition.Kind.NEEDS).forEach(clause -> needs.put(clause.name(), oneLine(clause)));
    return new Guidance(unaided, steps, needs);
  }

  private static Step step(NamedCondition clause) {
    String text = oneLine(clause);
    int end = clause.kind() == NamedCondition.Kind.STEP ? text.lastIndexOf(IF) : -1;
    Optional<NamedCondition> when =
        end < 0
            ? Optional.empty()
            : Optional.of(
                new NamedCondition(
                    clause.kind(),
                    clause.name(),
                    text.substring(end + IF.length()),
                    clause.line(),
                    clause.column() + end + IF.length()));
    return new Step(
        clause.name(),
        new TypedLine(end < 0 ? text : text.substring(0, end), false, clause.line()),
        when);
  }

  private static String oneLine(NamedCondition clause) {
    return clause.condition().replaceAll("\\s*\n\\s*", " ").strip();
  }

  /** All lines that lead to this check. */
  public List<String> lines(String check) {
    return steps.stream()
        .filter(step -> step.check().equals(check))
        .map(step -> step.line().text())
        .toList();
  }
}
