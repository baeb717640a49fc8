// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.Style;
import sandstore.lessons.grade.ItemResult;
import sandstore.lessons.grade.ItemResult.Outcome;
import sandstore.lessons.grade.ItemResult.Share;
import sandstore.wire.text.English;

/**
 * The grade of one item.
 *
 * @param hints read in a lesson or puzzle; absent if the work does not show them
 * @param reasons why points are missing or unknown
 * @param command shows the failure, in the folder of the unpacked submission; may be empty
 * @param notes the likely cause of a failure, warnings, and measurements
 * @param shares its tasks, questions or stages
 * @param decided whether the teacher has set the points of the whole item, in place of its shares
 * @param comment the teacher's; may be empty
 */
record ItemGrade(
    String item,
    double points,
    double unknown,
    double of,
    @Nullable Long hints,
    List<String> reasons,
    String command,
    List<String> notes,
    List<ShareGrade> shares,
    boolean decided,
    String comment) {

  /**
   * The grade of a task, a question or a stage.
   *
   * @param name empty if the item was graded as a whole
   * @param reason why points are missing or unknown; may be empty
   * @param answer absent if it is no question
   * @param decided whether the teacher has set its points
   * @param comment the teacher's; may be empty
   */
  record ShareGrade(
      String name,
      double points,
      double unknown,
      double of,
      String reason,
      ItemResult.@Nullable Answer answer,
      boolean decided,
      String comment) {
    /** Whether points are lost, and not only unknown. */
    boolean hasLoss() {
      return Points.round(points + unknown) < of;
    }

    String shown() {
      return Points.shown(points, unknown);
    }
  }

  /** Without any decision of a teacher. */
  static ItemGrade of(Assignment.Entry entry, ItemResult result) {
    return of(entry, result, Map.of());
  }

  /**
   * Grades an item.
   *
   * @param decided the teacher's points, by the name of a share or by {@link Decision#ALL}
   */
  static ItemGrade of(Assignment.Entry entry, ItemResult result, Map<String, Decision> decided) {
    double each = entry.points() / Math.max(1, result.shares().size());
    double earned = 0;
    double open = 0;
    List<Share> reasoned = new ArrayList<>();
    List<ShareGrade> shares = new ArrayList<>();
    for (Share computed : result.shares()) {
      Optional<Decision> decision = Optional.ofNullable(decided.get(computed.name()));
      Share share = decision.map(given -> decided(computed, given, each)).orElse(computed);
      double points =
          share.outcome() == Outcome.EARNED ? each : decision.map(Decision::points).orElse(0.0);
      double unknown = share.outcome() == Outcome.UNKNOWN ? each : 0;
      earned += points;
      open += unknown;
      reasoned.add(share);
      shares.add(
          new ShareGrade(
              share.name(),
              Points.round(points),
              Points.round(unknown),
              Points.round(each),
              Style.sanitize(share.reason()),
              share.answer(),
              decision.isPresent(),
              decision.map(Decision::comment).orElse("")));
    }
    Optional<Decision> whole = Optional.ofNullable(decided.get(Decision.ALL));
    double points = whole.map(Decision::points).orElse(Points.round(earned));
    List<String> reasons = ItemResult.of(reasoned).reasons().stream().map(Style::sanitize).toList();
    return new ItemGrade(
        entry.item().title(),
        points,
        whole.isPresent() ? 0 : Points.round(Points.round(earned + open) - points),
        entry.points(),
        result.hints(),
        whole.isPresent() ? replaced(reasons, points, entry.points()) : reasons,
        whole.isPresent() && points == entry.points() ? "" : result.command(),
        Stream.concat(result.remarks().stream(), result.notes().stream())
            .map(Style::sanitize)
            .toList(),
        shares,
        whole.isPresent(),
        whole.map(Decision::comment).orElse(""));
  }

  private static Share decided(Share computed, Decision decision, double of) {
    return decision.points() >= Points.round(of)
        ? computed.as(Outcome.EARNED, "")
        : computed.as(
            Outcome.MISSED,
            byTeacher(decision.points(), of)
                + (computed.outcome() == Outcome.MISSED ? "; " + computed.reason() : ""));
  }

  private static List<String> replaced(List<String> reasons, double points, double of) {
    return points >= of
        ? List.of()
        : Stream.concat(Stream.of(byTeacher(points, of)), reasons.stream()).toList();
  }

  private static String byTeacher(double points, double of) {
    return "the teacher gave %s of %s points".formatted(Points.text(points), Points.text(of));
  }

  /** Whether points are lost, and not only unknown. */
  boolean hasLoss() {
    return Points.round(points + unknown) < of;
  }

  /** Such as {@code 5}, {@code 5+?} or {@code ?}. */
  String shown() {
    return Points.shown(points, unknown);
  }

  /** All that a reader needs to know beside the points. */
  List<String> explanation() {
    return Streams.concat(
            reasons.stream(),
            Stream.of(Points.text(unknown) + " points are not decided").filter(_ -> unknown > 0),
            shares.stream()
                .filter(share -> !share.comment().isEmpty())
                .map(share -> "comment on " + share.name() + ": " + share.comment()),
            Stream.of("comment: " + comment).filter(_ -> !comment.isEmpty()),
            notes.stream(),
            Stream.ofNullable(hints)
                .filter(count -> count > 0)
                .map(count -> English.count(count, "hint")),
            Stream.of("to see it: " + command).filter(_ -> !command.isEmpty()))
        .toList();
  }
}
