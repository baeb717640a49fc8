// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.catalog;

import com.google.common.collect.Lists;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import sandstore.lessons.script.Lesson;

/**
 * The lesson to take next. Pure.
 *
 * @param missed the concept of the missed prediction that led to it; empty if the path did
 */
public record Recommendation(Lesson lesson, String missed) {
  /**
   * Prefers an open lesson that returns to a missed prediction, the latest first: by its concept,
   * or by building on its lesson. A finished lesson that builds on it settles the miss. Otherwise
   * the paths decide.
   */
  public static Optional<Recommendation> of(List<Lesson> all, LearnerProgress progress) {
    List<Lesson> ordered =
        CoursePath.of(all).stream().flatMap(path -> path.lessons().stream()).toList();
    List<Lesson> left = ordered.stream().filter(lesson -> !progress.done(lesson.id())).toList();
    List<Lesson> open =
        left.stream().filter(lesson -> Course.missing(lesson, progress).isEmpty()).toList();
    for (LearnerProgress.Prediction prediction : Lists.reverse(progress.predictions())) {
      Optional<Lesson> asked =
          all.stream().filter(lesson -> prediction.of().startsWith(lesson.id() + "/")).findFirst();
      if (prediction.right() || asked.isEmpty() || !progress.done(asked.get().id())) {
        continue;
      }
      String id = asked.get().id();
      String concept = PredictionScores.concept(asked.get(), prediction.question());
      List<Lesson> sequels =
          ordered.stream().filter(lesson -> lesson.prerequisites().contains(id)).toList();
      Optional<Lesson> again =
          Stream.concat(
                  open.stream().filter(lesson -> lesson.concepts().contains(concept)),
                  sequels.stream().filter(open::contains))
              .findFirst();
      if (again.isPresent() && left.containsAll(sequels)) {
        return Optional.of(new Recommendation(again.get(), concept));
      }
    }
    return Stream.concat(open.stream(), left.stream())
        .findFirst()
        .map(lesson -> new Recommendation(lesson, ""));
  }
}
