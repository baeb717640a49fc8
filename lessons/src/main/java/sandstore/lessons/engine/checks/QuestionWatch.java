package sandstore.lessons.engine.checks;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import sandstore.lab.condition.Condition;
import sandstore.lab.condition.ConditionException;
import sandstore.lab.condition.ConditionResult;
import sandstore.lab.condition.ConditionWatch;
import sandstore.lab.condition.JobStates;
import sandstore.lab.view.ClusterView;
import sandstore.lessons.script.ExpectedNumber;
import sandstore.lessons.script.NamedCondition;
import sandstore.lessons.script.ScreenPart;
import sandstore.proto.Event;

/**
 * A question of a screen. It waits for the answer, then for the condition {@code when}. It is
 * graded once: when one choice is right and all others are known to be wrong. A number or a
 * sentence is graded with its answer.
 */
final class QuestionWatch {
  private final ScreenPart.Question question;
  private final Optional<ConditionWatch> when;
  private final Map<String, ConditionWatch> right = new TreeMap<>();
  private long reachedAt = Long.MAX_VALUE;
  private ClusterView asked = ClusterView.EMPTY;
  private boolean open = true;
  private Optional<String> answer = Optional.empty();
  private Optional<String> graded = Optional.empty();

  QuestionWatch(ScreenPart.Question question, ClusterView begin) throws ConditionException {
    this.question = question;
    this.when =
        question.when().isEmpty()
            ? Optional.empty()
            : Optional.of(watch(question.when().get(), begin));
    for (Map.Entry<String, NamedCondition> choice : question.right().entrySet()) {
      right.put(choice.getKey(), watch(choice.getValue(), begin));
    }
  }

  private static ConditionWatch watch(NamedCondition clause, ClusterView begin)
      throws ConditionException {
    return new ConditionWatch(Condition.compileWatched(clause.condition()), begin);
  }

  boolean open() {
    return open;
  }

  Optional<String> answer() {
    return answer;
  }

  /** The right choice; empty while it is not known. */
  Optional<String> graded() {
    return graded;
  }

  /** Whether the event of this order came after the question. */
  boolean wasAskedBefore(long order) {
    return reachedAt < order;
  }

  void reach(ClusterView now) {
    reachedAt = now.order();
    asked = now;
    when.ifPresent(w -> w.setStart(now));
    right.values().forEach(w -> w.setStart(now));
  }

  void answered(Optional<String> choice) {
    open = false;
    answer = choice;
  }

  /** A lesson may replace its cluster: then events are counted from 1 again. */
  void onNewCluster() {
    if (reachedAt < Long.MAX_VALUE) {
      reachedAt = 0;
    }
  }

  void onEvent(Event event) {
    when.ifPresent(w -> w.observe(event));
    right.values().forEach(w -> w.observe(event));
  }

  List<CheckEvent> judge(ClusterView view, JobStates jobs) {
    if (open || view.order() < reachedAt || graded.isPresent() || !canBeGraded(view, jobs)) {
      return List.of();
    }
    if (question.kind() != ScreenPart.Question.Kind.CHOICE) {
      return grade(question.number().map(ExpectedNumber::plain).orElse(""), view);
    }
    List<String> rightChoices = new ArrayList<>();
    for (Map.Entry<String, ConditionWatch> choice : right.entrySet()) {
      ConditionResult result = choice.getValue().evaluate(view, jobs);
      if (result.truth() == ConditionResult.Truth.UNKNOWN) {
        return List.of();
      }
      if (result.isTrue()) {
        rightChoices.add(choice.getKey());
      }
    }
    if (rightChoices.size() != 1) {
      return List.of();
    }
    return grade(rightChoices.get(0), view);
  }

  private List<CheckEvent> grade(String rightAnswer, ClusterView view) {
    graded = Optional.of(rightAnswer);
    List<Event> deciding =
        Stream.concat(
                Stream.ofNullable(right.get(rightAnswer)),
                Stream.concat(when.stream(), right.values().stream()))
            .flatMap(watch ->
                watch.matchedEvents().stream()
                    .sorted(Comparator.comparingLong(Event::getNanos).reversed()))
            .toList();
    return List.of(
        new CheckEvent.Graded(
            question, answer, rightAnswer, new PredictionEvidence(asked, view, deciding), false));
  }

  private boolean canBeGraded(ClusterView view, JobStates jobs) {
    return when.isEmpty() || when.get().evaluate(view, jobs).isTrue();
  }
}
