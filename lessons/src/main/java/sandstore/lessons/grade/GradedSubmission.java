package sandstore.lessons.grade;

import com.google.common.collect.Streams;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ItemResult.Share;
import sandstore.lessons.script.Lesson;
import sandstore.lessons.script.ScreenPart;
import sandstore.lessons.work.HelpTaken;

/**
 * A row of the report of {@code lesson grade} or {@code exercise grade}.
 *
 * @param who the learner's name, from {@link LearnerNames}
 * @param outcomes of its passes, in order
 * @param hints those that the work shows
 * @param hintsKnown false if it has passes that do not show their hints
 * @param remarks what could not be graded, and why
 */
record GradedSubmission(
    String who,
    List<ScreenOutcome> outcomes,
    long hints,
    boolean hintsKnown,
    List<String> remarks) {
  /** The row for the results of lessons. */
  static GradedSubmission ofLessons(
      String who, HandIn handIn, List<ItemResult> results, List<String> copies) {
    Optional<Map<String, Integer>> counted = handIn.submission().flatMap(Submission::hints);
    List<Optional<Long>> hints =
        results.stream()
            .filter(result -> !result.screens().isEmpty())
            .map(result ->
                // Here a solution counts as a hint.
                ScreenOutcome.count(
                        result.screens(), help -> !help.what().equals(HelpTaken.SKIPPED))
                    .or(() ->
                        counted.map(all ->
                            (long) all.getOrDefault(result.screens().getFirst().lesson(), 0))))
            .toList();
    return new GradedSubmission(
        who,
        results.stream().flatMap(result -> result.screens().stream()).toList(),
        hints.stream().flatMap(Optional::stream).mapToLong(Long::longValue).sum(),
        hints.stream().allMatch(Optional::isPresent),
        Streams.concat(
                problem(handIn),
                results.stream()
                    .filter(r -> r.part(Outcome.UNKNOWN) == 1 && r.screens().isEmpty())
                    .flatMap(r -> r.reasons().stream()),
                results.stream().flatMap(result -> result.remarks().stream()),
                copies.stream())
            .toList());
  }

  /** The row for a program, whose stages are the tasks of one screen. */
  static GradedSubmission ofProgram(
      String who,
      String exercise,
      HandIn handIn,
      List<ItemResult> results,
      Optional<String> sameAs) {
    List<Share> shares = results.stream().flatMap(result -> result.shares().stream()).toList();
    List<String> passed =
        shares.stream().filter(s -> s.outcome() == Outcome.EARNED).map(Share::name).toList();
    return new GradedSubmission(
        who,
        List.of(
            new ScreenOutcome(exercise, 1, passed, List.of(), List.of(), Optional.empty(), 0, "")),
        0,
        true,
        Streams.concat(
                problem(handIn),
                shares.stream().map(Share::reason).filter(reason -> !reason.isEmpty()).limit(1),
                results.stream().flatMap(result -> result.remarks().stream()),
                sameAs.stream().map(owner -> "the same program as " + owner + "'s"))
            .toList());
  }

  private static Stream<String> problem(HandIn handIn) {
    return Stream.of("not graded: it " + handIn.problem())
        .filter(_ -> handIn.submission().isEmpty());
  }

  Stream<ScreenOutcome> outcomesOf(Lesson lesson) {
    return outcomes.stream().filter(outcome -> outcome.lesson().equals(lesson.id()));
  }

  /**
   * Counts the work. Unaided tasks count apart, so that editions with and without them give the
   * same grades.
   *
   * @param stages the tasks of a programming exercise
   */
  ClassReport.Grade grade(List<Lesson> known, int stages) {
    List<String> played = outcomes.stream().map(ScreenOutcome::lesson).distinct().toList();
    long guided = outcomes.stream().mapToLong(outcome -> outcome.done().size()).sum();
    long guidedOf = stages;
    long unaided = 0;
    for (Lesson lesson : known.stream().filter(one -> played.contains(one.id())).toList()) {
      for (ScreenPart.Task task : lesson.tasks().toList()) {
        List<ScreenOutcome> done =
            outcomesOf(lesson).filter(outcome -> outcome.done().contains(task.id())).toList();
        if (!task.guidance().unaided()) {
          guidedOf++;
        } else if (!done.isEmpty()) {
          guided--;
          unaided += done.stream().allMatch(one -> one.took(task.id(), HelpTaken.SOLUTION)) ? 0 : 1;
        }
      }
    }
    List<ScreenOutcome.Prediction> answers =
        outcomes.stream().flatMap(outcome -> outcome.predictions().stream()).toList();
    return new ClassReport.Grade(
        who,
        played,
        guided,
        guidedOf,
        answers.stream().filter(ScreenOutcome.Prediction::right).count(),
        answers.stream().filter(ScreenOutcome.Prediction::graded).count(),
        hints,
        hintsKnown,
        unaided,
        remarks);
  }
}
