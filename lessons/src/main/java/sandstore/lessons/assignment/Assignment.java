// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import sandstore.lab.experiment.Experiment;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.grade.Item;
import sandstore.lessons.grade.Submission;
import sandstore.lessons.script.Lesson;
import sandstore.wire.text.English;

/**
 * What a teacher has set.
 *
 * @param titled whether the title is its heading, and not the name of its file
 * @param introduction for the students, in Markdown
 * @param idRule which id the students should give; may be empty
 * @param passMark in points
 * @param attempts which file counts if a student has several
 * @param text of its file
 * @param ownLessons the lessons and puzzles that do not come with the lab
 * @param ownExperiments likewise
 */
record Assignment(
    String title,
    boolean titled,
    String introduction,
    String idRule,
    double passMark,
    Optional<DueDate> deadline,
    AttemptRule attempts,
    List<Entry> entries,
    String text,
    List<Lesson> ownLessons,
    List<Experiment> ownExperiments) {
  /**
   * One item with its points.
   *
   * @param text what the teacher says about it, in Markdown
   */
  record Entry(Item item, double points, String text) {}

  double points() {
    return Points.round(entries.stream().mapToDouble(Entry::points).sum());
  }

  List<Item> items() {
    return entries.stream().map(Entry::item).toList();
  }

  /** What a submission that is made now says about itself. */
  Submission.Cover cover() {
    return new Submission.Cover(
        titled ? title : "",
        items().stream().map(Item::title).toList(),
        Optional.of(Instant.now().truncatedTo(ChronoUnit.SECONDS)));
  }

  /** Whether a submission has this title and one of these items, or names no assignment. */
  boolean isNamedBy(Submission.Cover cover) {
    return cover.items().isEmpty()
        || (cover.assignment().equalsIgnoreCase(titled ? title : "")
            && items().stream().map(Item::title).anyMatch(cover.items()::contains));
  }

  boolean runsPrograms() {
    return items().stream().anyMatch(Item::runsProgram);
  }

  /**
   * Finds an item by its number, its name or its title.
   *
   * @throws UsageException if there is none
   */
  Entry entry(String typed) {
    String wanted = " " + typed.toLowerCase(Locale.ROOT) + " ";
    for (int i = 0; i < entries.size(); i++) {
      if ((" " + (i + 1) + " " + entries.get(i).item().title() + " ").contains(wanted)) {
        return entries.get(i);
      }
    }
    throw new UsageException(
        "this assignment has no item " + Style.sanitize(typed),
        "it has " + English.and(items().stream().map(Item::title).toList()));
  }

  Assignment withPassMark(double mark) {
    return new Assignment(
        title,
        titled,
        introduction,
        idRule,
        mark,
        deadline,
        attempts,
        entries,
        text,
        ownLessons,
        ownExperiments);
  }
}
