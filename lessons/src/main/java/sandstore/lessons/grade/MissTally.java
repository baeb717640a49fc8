// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import com.google.common.collect.HashMultiset;
import com.google.common.collect.LinkedHashMultiset;
import com.google.common.collect.Multiset;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Counts how many learners have missed each subject, and by which mistakes. Pure.
 *
 * @param <S> a subject, such as a question
 */
public final class MissTally<S> {
  private final Multiset<S> graded = LinkedHashMultiset.create();
  private final Multiset<S> missed = HashMultiset.create();
  private final Map<S, Multiset<String>> mistakes = new HashMap<>();

  /**
   * A subject that at least one learner has missed.
   *
   * @param most the most frequent mistake, and of several the first in the alphabet; may be empty
   * @param mostCount the learners who made it
   */
  public record Miss<S>(S subject, int graded, int missed, String most, int mostCount) {}

  /** Counts a learner who has all points. */
  public void right(S subject) {
    graded.add(subject);
  }

  /** Counts a learner who has lost points by these mistakes, of which there may be none. */
  public void wrong(S subject, Collection<String> made) {
    graded.add(subject);
    missed.add(subject);
    mistakes.computeIfAbsent(subject, _ -> HashMultiset.create()).addAll(made);
  }

  /** By the part of the learners who missed it, then by their number, then as first counted. */
  public List<Miss<S>> worstFirst() {
    return graded.elementSet().stream()
        .filter(missed::contains)
        .map(this::miss)
        .sorted(
            Comparator.comparingDouble((Miss<S> one) -> -(double) one.missed() / one.graded())
                .thenComparingInt(one -> -one.missed()))
        .toList();
  }

  private Miss<S> miss(S subject) {
    Multiset<String> made = mistakes.getOrDefault(subject, HashMultiset.create());
    String most =
        made.elementSet().stream().sorted().max(Comparator.comparingInt(made::count)).orElse("");
    return new Miss<>(
        subject, graded.count(subject), missed.count(subject), most, made.count(most));
  }
}
