// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.Streams;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.Style;
import sandstore.lessons.grade.ItemResult;
import sandstore.wire.text.English;

/**
 * The grade of one submission, or of a student who has none.
 *
 * @param student the id; empty if it is not known
 * @param name from the roster; may be empty
 * @param file the part of the submission's path that tells it from the others; empty if there is
 *     none
 * @param unknown the points that the lab cannot decide. They are not in {@code points}
 * @param result {@code passed}, {@code failed}, or {@code undecided} if the unknown points decide
 */
record StudentGrade(
    String student,
    String name,
    String file,
    double points,
    double unknown,
    String result,
    List<ItemGrade> items,
    List<String> remarks) {
  static final String PASSED = "passed";
  static final String FAILED = "failed";
  static final String UNDECIDED = "undecided";

  /**
   * The grade of one item.
   *
   * @param hints read in a lesson or puzzle; absent if the work does not show them
   * @param reasons why points are missing or unknown
   * @param command shows the failure, in the folder of the unpacked submission; may be empty
   * @param notes the likely cause of a failure, warnings, and measurements
   */
  record ItemGrade(
      String item,
      double points,
      double unknown,
      double of,
      @Nullable Long hints,
      List<String> reasons,
      String command,
      List<String> notes) {
    static ItemGrade of(Assignment.Entry entry, ItemResult result) {
      double earned = result.part(ItemResult.Outcome.EARNED);
      double points = Points.round(entry.points() * earned);
      return new ItemGrade(
          entry.item().title(),
          points,
          Points.round(
              Points.round(entry.points() * (earned + result.part(ItemResult.Outcome.UNKNOWN)))
                  - points),
          entry.points(),
          result.hints().orElse(null),
          result.reasons().stream().map(Style::sanitize).toList(),
          result.command(),
          Stream.concat(result.remarks().stream(), result.notes().stream())
              .map(Style::sanitize)
              .toList());
    }

    /** Whether points are lost, and not only unknown. */
    boolean hasLoss() {
      return Points.round(points + unknown) < of;
    }

    /** Such as {@code 5}, {@code 5+?} or {@code ?}. */
    String shown() {
      return StudentGrade.shown(points, unknown);
    }

    /** All that a reader needs to know beside the points. */
    List<String> explanation() {
      return Streams.concat(
              reasons.stream(),
              Stream.of(Points.text(unknown) + " points are not decided").filter(_ -> unknown > 0),
              notes.stream(),
              Stream.ofNullable(hints)
                  .filter(count -> count > 0)
                  .map(count -> English.count(count, "hint")),
              Stream.of("to see it: " + command).filter(_ -> !command.isEmpty()))
          .toList();
    }
  }

  static StudentGrade of(
      Assignment assignment,
      Roster.Member who,
      String file,
      List<ItemResult> results,
      List<String> remarks) {
    List<ItemGrade> items =
        Streams.zip(assignment.entries().stream(), results.stream(), ItemGrade::of).toList();
    double points = Points.round(items.stream().mapToDouble(ItemGrade::points).sum());
    double unknown = Points.round(items.stream().mapToDouble(ItemGrade::unknown).sum());
    double mark = assignment.passMark();
    String result =
        points >= mark ? PASSED : Points.round(points + unknown) >= mark ? UNDECIDED : FAILED;
    return new StudentGrade(
        Style.sanitize(who.id()),
        Style.sanitize(who.name()),
        file,
        points,
        unknown,
        result,
        items,
        remarks);
  }

  /** The id, or else the file. */
  String who() {
    return student.isEmpty() ? file : student;
  }

  String shown() {
    return shown(points, unknown);
  }

  private static String shown(double points, double unknown) {
    return unknown == 0 ? Points.text(points) : points == 0 ? "?" : Points.text(points) + "+?";
  }
}
