package sandstore.lessons.engine;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** The hints that a learner has read, and the tasks that the learner skipped. */
final class GivenHints {
  private final Map<String, Integer> hintsShown = new ConcurrentHashMap<>();
  private final Set<String> skipped = ConcurrentHashMap.newKeySet();

  /**
   * Returns the number of the next hint, from 0. After the last hint it returns the last one again.
   */
  int next(String task, List<String> steps) {
    return hintsShown.merge(task, 1, (shown, one) -> Math.min(shown + one, steps.size())) - 1;
  }

  int shown(String task) {
    return hintsShown.getOrDefault(task, 0);
  }

  int hints() {
    return hintsShown.values().stream().mapToInt(Integer::intValue).sum();
  }

  void skip(String task) {
    skipped.add(task);
  }

  boolean skipped(String task) {
    return skipped.contains(task);
  }

  /** Forgets skipped tasks, because the screen starts again. Hints stay counted. */
  void reset() {
    skipped.clear();
  }
}
