// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static com.google.common.base.Preconditions.checkArgument;

import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import sandstore.lab.syntax.UsageException;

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

  private static final String EXAMPLE = "write it like this: Due: 2027-01-15 23:59 Europe/Berlin";
  private static final Pattern DATE =
      Pattern.compile(
          "([0-9]{4}-[0-9]{2}-[0-9]{2})(?:(?:T|,? (?:at )?)([0-9]{1,2}):([0-9]{2})(?::[0-9]{2})?)?"
              + "(?:,? ?\\(?([A-Za-z+-][\\w/:+-]*)\\)?)?\\.?");
  private static final Pattern PENALTY =
      Pattern.compile("(?i)[-\u2212]?(.*?)((?: (?:per|a|each|for each) | ?/ ?)day)?\\.?");

  /**
   * Reads a date, perhaps with a time and a zone. A date alone means 23:59.
   *
   * @param mayLackZone whether the zone of this machine may stand in
   * @throws UsageException if it is no such date
   */
  static DueDate read(String text, boolean mayLackZone) {
    Matcher date = DATE.matcher(text);
    if (!date.matches()) {
      throw new UsageException("the lab cannot read this due date", EXAMPLE);
    }
    if (date.group(4) == null && !mayLackZone) {
      throw new UsageException(
          "with a late penalty, the due date needs its time zone, as a grader may have another",
          EXAMPLE);
    }
    try {
      LocalTime time =
          date.group(2) == null
              ? LocalTime.of(23, 59)
              : LocalTime.of(Integer.parseInt(date.group(2)), Integer.parseInt(date.group(3)));
      ZoneId zone = date.group(4) == null ? ZoneId.systemDefault() : zone(date.group(4));
      return new DueDate(ZonedDateTime.of(LocalDate.parse(date.group(1)), time, zone), 0, false);
    } catch (DateTimeException _) {
      throw new UsageException("there is no such day, time or time zone", EXAMPLE);
    }
  }

  private static ZoneId zone(String name) {
    return ZoneId.of(
        ZoneId.getAvailableZoneIds().stream()
            .filter(name::equalsIgnoreCase)
            .findFirst()
            .orElse(name.toUpperCase(Locale.ROOT)));
  }

  static boolean isDate(String text) {
    try {
      var _ = read(text, true);
      return true;
    } catch (UsageException _) {
      return false;
    }
  }

  /** Whether the text is like {@code 10 % per day} or {@code 5 points}. */
  static boolean isPenalty(String text) {
    Matcher penalty = PENALTY.matcher(text);
    return penalty.matches() && Points.amount(penalty.group(1), 0).isPresent();
  }

  /** The same date with a text that {@link #isPenalty}. A percentage is one of the total. */
  DueDate withPenalty(String text, double total) {
    Matcher parts = PENALTY.matcher(text);
    checkArgument(parts.matches());
    double points = Points.amount(parts.group(1), total).orElseThrow();
    if (points > total) {
      throw new UsageException(
          "the late penalty is above the total of " + Points.text(total) + " points");
    }
    return new DueDate(due, points, parts.group(2) != null);
  }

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
