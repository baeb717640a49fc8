package sandstore.lessons.engine;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import sandstore.lessons.engine.TaskWatch.CheckStatus;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;

/** The hints that a learner has read, and the tasks that the learner skipped. */
final class GivenHints {
  private final Map<String, Set<Integer>> read = new ConcurrentHashMap<>();
  private final Set<String> skipped = ConcurrentHashMap.newKeySet();

  /**
   * The numbers of the hints that still help, from 0. A hint that is only the command of a met
   * check does not: the learner would repeat that step.
   */
  static List<Integer> useful(
      ScreenPart.Task task, List<String> steps, List<CheckStatus> statuses) {
    Set<String> met =
        statuses.stream()
            .filter(CheckStatus::met)
            .map(s -> s.check().name())
            .collect(Collectors.toSet());
    Set<String> typed =
        task.offers().stream()
            .filter(o -> met.contains(o.name()))
            .map(NamedCondition::condition)
            .collect(Collectors.toSet());
    return IntStream.range(0, steps.size())
        .filter(n -> !typed.contains(steps.get(n)))
        .boxed()
        .toList();
  }

  /** Returns the first of these hints that is new, or else the last one again. */
  int next(String task, List<Integer> useful) {
    Set<Integer> known = read.computeIfAbsent(task, id -> ConcurrentHashMap.newKeySet());
    int next =
        useful.stream()
            .filter(n -> !known.contains(n))
            .findFirst()
            .orElse(useful.get(useful.size() - 1));
    known.add(next);
    return next;
  }

  void solutionShown(String task) {
    var unused = next(task, List.of(-1));
  }

  boolean wasRead(String task, int hint) {
    return read.getOrDefault(task, Set.of()).contains(hint);
  }

  int hints() {
    return read.values().stream().mapToInt(Set::size).sum();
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
