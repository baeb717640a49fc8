// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What a learning platform says in the path of a file: who has uploaded it, and when. Pure. */
sealed interface PlatformName {
  /** Equal for all files of one account. */
  String account();

  /**
   * {@code adleranna_LATE_4711_9001_week1}.
   *
   * @param upload grows with the time
   */
  record Canvas(String user, long upload, boolean late) implements PlatformName {
    private static final Pattern FORM =
        Pattern.compile(".*?(_LATE|_late)?_([0-9]{1,18})_([0-9]{3,18})_.+");

    @Override
    public String account() {
      return user;
    }
  }

  /**
   * {@code Week 1_anna_attempt_2027-01-11-10-00-00_week1}.
   *
   * @param account the assignment's title and the user's name. Both may contain {@code _}
   */
  record Blackboard(String account, LocalDateTime time) implements PlatformName {
    private static final Pattern FORM =
        Pattern.compile("(.+?)_\\p{L}+_([0-9]{4}(?:-[0-9]{2}){5})(?:[_.].*)?");
    private static final DateTimeFormatter TIME =
        DateTimeFormatter.ofPattern("uuuu-MM-dd-HH-mm-ss", Locale.ROOT);
  }

  /**
   * {@code Anna Adler_4711_assignsubmission_file_}.
   *
   * @param participant differs between assignments, and is no id of the student
   */
  record Moodle(String fullName, String participant) implements PlatformName {
    private static final Pattern FORM = Pattern.compile("(.*?)_([0-9]+)_assignsubmission_.*");

    @Override
    public String account() {
      return participant;
    }
  }

  /** The outermost part that has a platform's form counts: a student names the inner ones. */
  static Optional<PlatformName> in(List<String> place) {
    return place.stream().flatMap(part -> of(part).stream()).findFirst();
  }

  /** Canvas's form comes last, because the others can contain it by chance. */
  private static Optional<PlatformName> of(String part) {
    Matcher moodle = Moodle.FORM.matcher(part);
    Matcher blackboard = Blackboard.FORM.matcher(part);
    Matcher canvas = Canvas.FORM.matcher(part);
    boolean late = canvas.matches() && canvas.group(1) != null;
    if (!late && moodle.matches()) {
      return Optional.of(new Moodle(moodle.group(1), moodle.group(2)));
    }
    if (!late && blackboard.matches()) {
      try {
        var time = LocalDateTime.parse(blackboard.group(2), Blackboard.TIME);
        return Optional.of(new Blackboard(blackboard.group(1), time));
      } catch (DateTimeParseException _) {
        return Optional.empty();
      }
    }
    return canvas.matches()
        ? Optional.of(new Canvas(canvas.group(2), Long.parseLong(canvas.group(3)), late))
        : Optional.empty();
  }
}
