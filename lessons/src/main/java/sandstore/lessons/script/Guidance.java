// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.script;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What the lab needs to help with a task from any state (format 3). It changes no check and no
 * grade.
 *
 * @param unaided the task names no command; it ends the lesson, on a new cluster
 * @param steps those that only hints show, then those that the prompt offers
 * @param needs by check: what it lacks while it is open, with values in braces
 * @param takesValues whether braces in the commands of the task hold values of the run
 */
public record Guidance(
    boolean unaided, List<Step> steps, Map<String, String> needs, boolean takesValues) {
  static final Guidance NONE = new Guidance(false, List.of(), Map.of(), false);
  private static final String IF = " if ";

  /** A line that leads to a check, perhaps only while a condition is true. */
  public record Step(String check, TypedLine line, Optional<NamedCondition> when) {}

  static Guidance of(boolean unaided, FenceBody body, int format) {
    List<Step> steps =
        Stream.concat(
                body.of(NamedCondition.Kind.STEP).stream(),
                body.of(NamedCondition.Kind.TYPE).stream())
            .map(clause -> step(clause, format))
            .toList();
    Map<String, String> needs = new LinkedHashMap<>();
    body.of(NamedCondition.Kind.NEEDS).forEach(clause -> needs.put(clause.name(), oneLine(clause)));
    return new Guidance(unaided, steps, needs, format >= 5);
  }

  private static Step step(NamedCondition clause, int format) {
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
    String command = end < 0 ? text : text.substring(0, end);
    boolean fails =
        format >= 5 && clause.kind() == NamedCondition.Kind.STEP && command.startsWith("!");
    return new Step(
        clause.name(),
        new TypedLine(fails ? command.substring(1).strip() : command, fails, clause.line()),
        when);
  }

  private static String oneLine(NamedCondition clause) {
    return clause.condition().replaceAll("\\s*\n\\s*", " ").strip();
  }

  /** The same with other lines, such as those with the values of a run. */
  public Guidance withLines(UnaryOperator<TypedLine> change) {
    List<Step> changed =
        steps.stream()
            .map(step -> new Step(step.check(), change.apply(step.line()), step.when()))
            .toList();
    return new Guidance(unaided, changed, needs, takesValues);
  }

  /** All lines that lead to this check. */
  public List<String> lines(String check) {
    return steps.stream()
        .filter(step -> step.check().equals(check))
        .map(step -> step.line().text())
        .toList();
  }
}
