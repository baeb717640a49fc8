// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * One submission of a student, graded with the teacher's decisions. Pure.
 *
 * @param upload empty if she has none
 */
record GradedAttempt(
    Optional<Upload> upload, HandInTime time, List<DecidedItem> items, StudentGrade grade) {

  private static final int MAX_NAMED = 8;

  /**
   * An undecided attempt may still be the best, so it counts until the teacher has decided. Then
   * another can come first.
   */
  private static final Comparator<GradedAttempt> BY_POINTS =
      Comparator.<GradedAttempt>comparingDouble(
              one -> Points.round(one.grade.points() + one.grade.unknown()))
          .thenComparingDouble(one -> one.grade.points());

  /** The attempt that counts, and a remark that says why. */
  record Choice(GradedAttempt attempt, Optional<String> remark) {}

  static Choice choose(List<GradedAttempt> all, AttemptRule wanted) {
    if (all.size() == 1) {
      return new Choice(all.getFirst(), Optional.empty());
    }
    Optional<String> obstacle = whyNoOrder(all).filter(_ -> wanted != AttemptRule.BEST);
    AttemptRule rule = obstacle.isPresent() ? AttemptRule.BEST : wanted;
    Comparator<GradedAttempt> byTime = byTime(all);
    GradedAttempt chosen =
        Collections.max(
            all,
            switch (rule) {
              case BEST -> BY_POINTS.thenComparing(byTime);
              case LAST -> byTime.thenComparing(BY_POINTS);
              case FIRST -> byTime.reversed().thenComparing(BY_POINTS);
            });
    String remark =
        "%s attempts; the %s counts%s: %s"
            .formatted(
                all.size(),
                rule,
                obstacle.map(why -> ", because " + why).orElse(""),
                all.stream()
                    .sorted(byTime)
                    .filter(one -> all.size() <= MAX_NAMED || one.equals(chosen))
                    .map(one -> one.text() + (one.equals(chosen) ? ", counts)" : ")"))
                    .collect(Collectors.joining(", ")));
    return new Choice(chosen, Optional.of(remark));
  }

  private String text() {
    return grade.file() + " (" + grade.shown() + " points";
  }

  private Optional<PlatformName> platform() {
    return upload.flatMap(Upload::platform);
  }

  private Optional<Long> canvasOrder() {
    return platform().orElse(null) instanceof PlatformName.Canvas canvas
        ? Optional.of(canvas.upload())
        : Optional.empty();
  }

  /** Another account's file with her id must not displace her own. */
  private static Optional<String> whyNoOrder(List<GradedAttempt> all) {
    if (all.stream()
            .flatMap(one -> one.platform().stream())
            .map(PlatformName::account)
            .distinct()
            .count()
        > 1) {
      return Optional.of("they come from different accounts");
    }
    return all.stream().allMatch(one -> one.canvasOrder().isPresent())
            || all.stream().allMatch(one -> one.time.time().isPresent())
        ? Optional.empty()
        : Optional.of("their order is not known");
  }

  private static Comparator<GradedAttempt> byTime(List<GradedAttempt> all) {
    return all.stream().allMatch(one -> one.canvasOrder().isPresent())
        ? Comparator.comparing(one -> one.canvasOrder().orElseThrow())
        : Comparator.<GradedAttempt, Instant>comparing(
                one -> one.time.time().map(ZonedDateTime::toInstant).orElse(Instant.MIN))
            .thenComparing(one ->
                one.upload
                    .flatMap(Upload::submission)
                    .flatMap(submission -> submission.cover().time())
                    .orElse(Instant.MIN));
  }
}
