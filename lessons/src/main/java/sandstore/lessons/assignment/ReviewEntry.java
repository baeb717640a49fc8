// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * Something that a teacher can decide, with its evidence.
 *
 * @param subject as in a {@link Decision}
 * @param topic entries with the same topic stand together
 * @param question its text, if the topic is a question
 * @param students the ids of those whom it concerns
 * @param about the student or the file, as the teacher reads it
 * @param computed what the lab says without a decision, such as {@code 3+?}
 * @param of the most points that can be given
 * @param proposal the value that {@code yes} stands for; may be empty
 * @param open whether it waits for the teacher
 */
record ReviewEntry(
    Decision.Kind kind,
    List<String> subject,
    String topic,
    String question,
    List<String> students,
    String about,
    List<String> evidence,
    String computed,
    double of,
    String proposal,
    boolean open) {

  /** An entry that is about a file, an id or a title, and not about points. */
  static ReviewEntry ofOwner(
      Decision.Kind kind,
      String subject,
      Collection<Roster.Member> students,
      String about,
      List<String> evidence,
      String proposal,
      boolean open) {
    String topic = kind == Decision.Kind.TITLE ? "Is it for this assignment?" : "Whose work is it?";
    List<String> ids = students.stream().map(Roster.Member::id).distinct().toList();
    return new ReviewEntry(
        kind, List.of(subject), topic, "", ids, about, evidence, "", 0, proposal, open);
  }

  /** Whether it is open, and the teacher has not decided it. */
  boolean waits(DecisionFile decisions) {
    return open && decisions.about(kind, subject).isEmpty();
  }

  /** One entry for two that have the same subject. */
  ReviewEntry and(ReviewEntry other) {
    return new ReviewEntry(
        kind,
        subject,
        topic,
        question,
        Stream.concat(students.stream(), other.students.stream()).distinct().toList(),
        about,
        Stream.concat(evidence.stream(), other.evidence.stream()).distinct().toList(),
        computed,
        of,
        proposal,
        open || other.open);
  }
}
