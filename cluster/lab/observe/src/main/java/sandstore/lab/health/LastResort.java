// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.health;

import com.google.common.base.Splitter;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The rule for all advice and hints: a remedy that discards data comes last, and says what it
 * discards. Pure.
 */
public final class LastResort {
  private LastResort() {}

  /**
   * A hint that offers commands which discard data.
   *
   * @param saving what the user can do without a loss
   * @param commands at least one of them must be known to {@link #discardedBy}
   */
  public static String after(String saving, String... commands) {
    return "%s; or, to discard %s: %s"
        .formatted(saving, discardedBy(List.of(commands)), String.join("; ", commands));
  }

  /** What these commands discard in any state, as a noun phrase; empty if they discard nothing. */
  static String discardedBy(List<String> commands) {
    return join(commands.stream().map(LastResort::discardedBy));
  }

  private static String discardedBy(String command) {
    List<String> words = Splitter.on(' ').limit(3).splitToList(command);
    return switch (words.get(0)) {
      case "reset" -> "the cluster with all its files";
      case "wipe" -> "the log of " + words.get(1) + ", with any write that only this log has";
      case "recover" ->
          words.contains("--force")
              ? "each write that the best surviving log lacks"
              : words.contains("--confirm")
                  ? "the chunks of any file that the recovery has lost"
                  : "";

      default -> "";
    };
  }

  static String join(Stream<String> losses) {
    return losses.filter(loss -> !loss.isEmpty()).distinct().collect(Collectors.joining(", and "));
  }

  /**
   * While a harmless remedy can end a fault, the discarding ones are only described. So a reader
   * who types the first remedy loses nothing that another one could save.
   */
  static List<Problem> order(List<Problem> problems) {
    List<Problem> marked = problems.stream().map(problem -> marked(problem, problems)).toList();
    boolean canSave =
        marked.stream()
            .anyMatch(problem ->
                problem.hasHarmlessRemedy() && problem.severity() != ProblemKind.Severity.NOTICE);
    return marked.stream()
        .map(problem ->
            canSave && !problem.discards().isEmpty()
                ? problem
                    .advise("only after the other remedies: " + problem.instruction(), List.of())
                    .discarding(problem.discards())
                : problem)
        .toList();
  }

  /** A command that discards data for one problem does so in the remedy of any other. */
  private static Problem marked(Problem problem, List<Problem> all) {
    return !problem.hasHarmlessRemedy()
        ? problem
        : problem.discarding(
            join(
                all.stream()
                    .filter(other -> !other.discards().isEmpty() && !other.remedy().isEmpty())
                    .filter(other ->
                        !Collections.disjoint(
                            forEachNode(problem.remedy().stream()),
                            forEachNode(other.remedy().stream().skip(other.remedy().size() - 1L))))
                    .map(Problem::discards)));
  }

  /** Turns {@code start node1,node2} into two commands. */
  private static List<String> forEachNode(Stream<String> commands) {
    return commands
        .flatMap(command -> {
          int target = command.lastIndexOf(' ') + 1;
          return Splitter.on(',')
              .splitToStream(command.substring(target))
              .map(command.substring(0, target)::concat);
        })
        .toList();
  }
}
