package sandstore.lessons.engine.output;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.engine.checks.TaskHelp;

/** The hints that a learner has read. */
public final class GivenHints {
  private final Map<String, Set<Integer>> read = new ConcurrentHashMap<>();

  /**
   * Returns the first of these hints that is new, or else the last one again.
   *
   * @throws UsageException if there is none
   */
  public TaskHelp.NumberedHint next(String task, List<TaskHelp.NumberedHint> useful) {
    if (useful.isEmpty()) {
      throw new UsageException(
          "there is no hint for this", "task shows it again; skip continues without it");
    }
    TaskHelp.NumberedHint next =
        useful.stream()
            .filter(hint -> !wasRead(task, hint.number()))
            .findFirst()
            .orElse(useful.get(useful.size() - 1));
    markRead(task, next.number());
    return next;
  }

  /** Counts the solution as one hint. */
  public void solutionShown(String task) {
    markRead(task, -1);
  }

  private void markRead(String task, int hint) {
    read.computeIfAbsent(task, id -> ConcurrentHashMap.newKeySet()).add(hint);
  }

  boolean wasRead(String task, int hint) {
    return read.getOrDefault(task, Set.of()).contains(hint);
  }

  public int hints() {
    return read.values().stream().mapToInt(Set::size).sum();
  }
}
