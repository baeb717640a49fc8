// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.google.common.base.CharMatcher;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.lessons.work.Student;

/**
 * The students of a class.
 *
 * @param single whether there is one student, who has handed in all that is graded
 */
record Roster(List<Member> members, boolean single) {
  static final Roster NONE = new Roster(List.of(), false);

  /** Canvas exports this row among the students. */
  private static final String NO_STUDENT = "Points Possible";

  private static final int MAX_BYTES = 4 << 20;
  private static final Pattern ID_COLUMN =
      Pattern.compile(
          "(student|user|sis(user|login)?|login)?id(number)?|sid|(student|university|school)?e?mail(address)?|(github)?(user(name)?|login)|(student|matric\\w*)(number|no)");
  private static final Pattern NAME_COLUMN =
      Pattern.compile("(full|first|last|given|family|sur|student)?name|student");

  /**
   * One student.
   *
   * @param id the first id of the row, as it is written there
   * @param ids each that the student may have given
   */
  record Member(String id, String name, Set<Student> ids) {
    static Member of(List<String> ids, String name) {
      return new Member(
          ids.getFirst(), name, ids.stream().map(Student::of).collect(Collectors.toSet()));
    }

    /** Such as {@code Anna Adler (4711)}. */
    String label() {
      return name.isEmpty() ? id : name + " (" + id + ")";
    }
  }

  static Roster of(List<Member> members) {
    return new Roster(members, false);
  }

  /** The rows that are no student, each with the reason. */
  List<String> leftOut() {
    return List.of();
  }

  /** When the student has handed in her work, if the platform's list says so. */
  Optional<ZonedDateTime> timeOf(Member member, ZoneId zone) {
    return Optional.empty();
  }

  /** The class of an autograder. Each id is one of its only student, or of her group. */
  static Roster ofOne(List<String> ids) {
    return new Roster(List.of(Member.of(ids, "")), true);
  }

  /**
   * Reads a list with one id on each line, a table with a header, as a spreadsheet saves it, or
   * Gradescope's description of one submission.
   *
   * @throws UsageException if it is none of these, or two students have one id
   */
  static Roster read(Path file) throws IOException {
    TextFile text = TextFile.read(file, MAX_BYTES);
    if (text.text().stripLeading().startsWith("{")) {
      return ofOne(usersOfGradescope(text));
    }
    List<Member> members = List.of();
    for (char separator : List.of('\t', ';', ',')) {
      List<Member> found = fromTable(text, separator);
      members = score(found) > score(members) ? found : members;
    }
    if (members.isEmpty()) {
      List<String> ids =
          text.lines().stream().map(String::strip).filter(line -> !line.isEmpty()).toList();
      if (ids.isEmpty() || ids.stream().anyMatch(CharMatcher.anyOf("\t;,\"")::matchesAnyOf)) {
        throw new UsageException(
            text.name() + " has no student below a column such as ID, Email or Username",
            "give the table such a header, or write one id on each line");
      }
      members = ids.stream().map(id -> Member.of(List.of(id), "")).toList();
    }
    Set<Student> seen = new HashSet<>();
    for (Student id : members.stream().flatMap(member -> member.ids().stream()).toList()) {
      if (!seen.add(id)) {
        throw new UsageException(
            text.name() + " has the id " + id.id() + " twice", "remove one of the rows");
      }
    }
    return new Roster(members, false);
  }

  /** Reads {@code submission_metadata.json}. A student may leave out the domain of her address. */
  private static List<String> usersOfGradescope(TextFile text) {
    List<String> ids = new ArrayList<>();
    try {
      for (JsonNode user : JsonLines.MAPPER.readTree(text.text()).path("users")) {
        String email = user.path("email").asText("");
        ids.addAll(List.of(email, email.replaceFirst("@.*", ""), user.path("sid").asText("")));
      }
    } catch (JsonProcessingException e) {
      throw new UsageException(text.name() + " is no valid JSON", "a roster is CSV");
    }
    ids.removeIf(String::isBlank);
    if (ids.isEmpty()) {
      throw new UsageException(
          text.name() + " has no user with an e-mail address", "a roster is CSV");
    }
    return ids;
  }

  /** The right separator finds the most ids and names. */
  private static int score(List<Member> members) {
    return members.stream()
        .mapToInt(one -> one.ids().size() + (one.name().isEmpty() ? 0 : 1))
        .sum();
  }

  /** The rows below the first one with a column of ids. */
  private static List<Member> fromTable(TextFile text, char separator) throws IOException {
    CSVFormat format =
        CSVFormat.EXCEL
            .builder()
            .setDelimiter(separator)
            .setIgnoreSurroundingSpaces(true)
            .setTrailingData(true)
            .get();
    List<Member> members = new ArrayList<>();
    List<String> header = List.of();
    try (CSVParser rows = CSVParser.parse(text.text(), format)) {
      for (CSVRecord row : rows) {
        List<String> cells =
            row.stream().map(cell -> CharMatcher.whitespace().trimFrom(cell)).toList();
        List<String> titles =
            cells.stream()
                .map(cell -> cell.toLowerCase(Locale.ROOT).replaceAll("[ _.-]", ""))
                .toList();
        List<String> ids = cells(cells, header, ID_COLUMN);
        if (header.isEmpty() && titles.stream().anyMatch(ID_COLUMN.asMatchPredicate())) {
          header = titles;
        } else if (!titles.equals(header)) {
          String name = String.join(" ", cells(cells, header, NAME_COLUMN));
          if (!ids.isEmpty()) {
            members.add(Member.of(ids, name));
          } else if (!name.isEmpty() && !name.equalsIgnoreCase(NO_STUDENT)) {
            throw new UsageException(
                "%s: row %s has a name, but no id".formatted(text.name(), row.getRecordNumber()),
                "add the id, or remove the row");
          }
        }
      }
    } catch (UncheckedIOException openQuote) {
      return List.of();
    }
    return List.copyOf(members);
  }

  private static List<String> cells(List<String> row, List<String> header, Pattern column) {
    return IntStream.range(0, Math.min(row.size(), header.size()))
        .filter(i -> column.matcher(header.get(i)).matches() && !row.get(i).isEmpty())
        .mapToObj(row::get)
        .toList();
  }

  Optional<Member> withId(Student id) {
    return members.stream().filter(member -> member.ids().contains(id)).findFirst();
  }
}
