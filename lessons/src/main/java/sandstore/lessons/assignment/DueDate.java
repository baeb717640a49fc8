// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;

/**
 * When the work is due, and what it costs to be late. Pure.
 *
 * @param due its whole minute is on time
 * @param penalty in points; may be 0
 * @param perDay whether each day that has begun costs the penalty again
 */
record DueDate(ZonedDateTime due, double penalty, boolean perDay) {
  private static final DateTimeFormatter MINUTE =
      DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm VV", Locale.ROOT);

  /** The number of days that have begun since the deadline. */
  long daysLate(Instant handedIn) {
    long minutes =
        Duration.between(due.toInstant(), handedIn.truncatedTo(ChronoUnit.MINUTES)).toMinutes();
    return Math.max(0, Math.ceilDiv(minutes, Duration.ofDays(1).toMinutes()));
  }

  double penaltyFor(long daysLate) {
    return Points.round(penalty * (perDay ? daysLate : Math.min(1, daysLate)));
  }

  /** Such as {@code 2027-01-15 23:59 Europe/Berlin}. */
  static String text(ZonedDateTime time) {
    return MINUTE.format(time);
  }
}
