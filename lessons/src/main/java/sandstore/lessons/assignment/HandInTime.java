// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.Optional;
import sandstore.wire.text.English;

/**
 * When a submission was handed in. A platform's word comes before the student's clock. Pure.
 *
 * @param source of the time, such as {@code Blackboard's file name}
 * @param markedLate what the platform says in place of a time
 */
record HandInTime(Optional<ZonedDateTime> time, String source, Optional<Boolean> markedLate) {
  static final HandInTime UNKNOWN = new HandInTime(Optional.empty(), "", Optional.empty());

  /**
   * Finds the time of an upload.
   *
   * @param listed the time that the roster has for her
   * @param zone of the assignment
   */
  static HandInTime of(Upload upload, Optional<ZonedDateTime> listed, ZoneId zone) {
    if (listed.isPresent()) {
      return new HandInTime(listed, "the platform's list", Optional.empty());
    }
    PlatformName platform = upload.platform().orElse(null);
    if (platform instanceof PlatformName.Blackboard(_, LocalDateTime time)) {
      return new HandInTime(
          Optional.of(time.atZone(zone)), "Blackboard's file name", Optional.empty());
    }
    Optional<ZonedDateTime> own =
        upload.submission().flatMap(one -> one.cover().time()).map(at -> at.atZone(zone));
    return new HandInTime(
        own,
        own.isPresent() ? "the student's clock" : "",
        platform instanceof PlatformName.Canvas canvas
            ? Optional.of(canvas.late())
            : Optional.empty());
  }

  /** Canvas says only whether work is late. The student's clock then says how late. */
  long daysLate(DueDate deadline) {
    long byTime = time.map(at -> deadline.daysLate(at.toInstant())).orElse(0L);
    return markedLate.map(late -> late ? Math.max(1, byTime) : 0).orElse(byTime);
  }

  /** Such as {@code 2027-01-16 10:00 Europe/Berlin, by Blackboard's file name}. */
  String text() {
    return time.map(at -> DueDate.text(at) + ", by " + source).orElse("at an unknown time")
        + markedLate.filter(late -> late).map(_ -> "; Canvas marks it as late").orElse("");
  }

  /** What a teacher should know about the time; empty if the work is on time. */
  Optional<String> remark(Optional<DueDate> deadline) {
    if (deadline.isEmpty()) {
      return markedLate.filter(late -> late).map(_ -> "handed in " + text());
    }
    long days = daysLate(deadline.get());
    if (days > 0) {
      return Optional.of(English.count(days, "day") + " late: handed in " + text());
    }
    if (time.isEmpty() && markedLate.isEmpty()) {
      return Optional.of("counts as on time, because its time is not known");
    }
    return time.filter(at -> deadline.get().daysLate(at.toInstant()) > 0)
        .map(_ -> "counts as on time, as in Canvas, but was made " + text());
  }
}
