// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Enums;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Streams;
import com.google.common.hash.Hashing;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.work.Student;
import sandstore.wire.text.English;

/**
 * One thing that a teacher has decided: a line of her file of {@link DecisionFile}. Pure.
 *
 * @param subject what it is about, in the words that its kind needs
 * @param comment for the student; may be empty
 */
record Decision(Kind kind, List<String> subject, String value, String comment) {
  /** The value that takes a decision back. */
  static final String COMPUTED = "computed";

  /** As a student: the file counts for no student. */
  static final String NONE = "none";

  static final String YES = "yes";
  static final String NO = "no";

  /** As a share: the whole item. */
  static final String ALL = "all";

  /** As the key of the work: whatever the student hands in. */
  static final String ANY = "any";

  /** What can be decided. */
  enum Kind {
    POINTS("POINTS", "STUDENT", "ITEM", "SHARE", "WORK"),
    PENALTY("POINTS", "STUDENT"),
    /** Whose work has this id. */
    ID("STUDENT", "ID"),
    /** For whom a file counts. */
    FILE("STUDENT", "KEY"),
    /** Whether submissions with another title are for this assignment. */
    TITLE("yes|no", "TITLE");

    private final String value;
    private final ImmutableList<String> subject;

    Kind(String value, String... subject) {
      this.value = value;
      this.subject = ImmutableList.copyOf(subject);
    }

    /** Such as {@code id ID STUDENT}. */
    String form() {
      return this + " " + String.join(" ", subject) + " " + value + " [COMMENT]";
    }

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  Decision {
    subject = normalized(subject);
    value = Student.of(value).id();
    comment = Style.sanitize(comment);
  }

  /** Case and blanks do not matter in these words, as in an id. */
  static List<String> normalized(List<String> words) {
    return words.stream().map(word -> Student.of(word).id()).toList();
  }

  /** A short word that changes if one of these does. */
  static String keyOf(List<String> texts) {
    return Hashing.sha256().hashString(String.join("\n", texts), UTF_8).toString().substring(0, 10);
  }

  /**
   * Reads the words of a line.
   *
   * @throws UsageException if they are no decision
   */
  static Decision read(List<String> words) {
    Kind kind =
        Enums.getIfPresent(Kind.class, words.getFirst().toUpperCase(Locale.ROOT))
            .toJavaUtil()
            .orElseThrow(() ->
                new UsageException(
                    "this is no decision",
                    "a line begins with " + English.or(List.of(Kind.values()))));
    int value = 1 + kind.subject.size();
    if (words.size() <= value || words.size() > value + 2) {
      throw new UsageException(
          "this decision has too " + (words.size() <= value ? "few" : "many") + " words",
          "write " + kind.form() + ", with quotes around a text");
    }
    String comment = words.size() > value + 1 ? words.getLast() : "";
    return new Decision(kind, words.subList(1, value), words.get(value), comment).checked();
  }

  /** Returns this decision, or throws a {@link UsageException} if its value has the wrong form. */
  Decision checked() {
    String form =
        switch (kind) {
          case POINTS, PENALTY -> Points.NUMBER;
          case ID, FILE -> ".+";
          case TITLE -> YES + "|" + NO;
        };
    if (!value.matches(form) && !value.equals(COMPUTED)) {
      throw new UsageException(
          "\"%s\" is not %s"
              .formatted(value, kind.value.toLowerCase(Locale.ROOT).replace("|", " or ")),
          "\"" + COMPUTED + "\" takes a decision back");
    }
    return this;
  }

  double points() {
    return Points.read(value);
  }

  /** As it stands in the file. */
  String line() {
    return Streams.concat(
            Stream.of(kind.toString()),
            subject.stream(),
            Stream.of(value),
            Stream.of(comment).filter(text -> !text.isEmpty()))
        .map(CommandLineParser::quoted)
        .collect(Collectors.joining(" "));
  }
}
