// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.base.Ascii;
import java.io.IOException;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.lessons.assignment.RosterTable.Row;
import sandstore.lessons.work.Student;
import sandstore.wire.text.English;

/**
 * Finds the students in a list or a table. Pure.
 *
 * <p>Each row with a text is the header, or is one student, or is named as left out. A row that
 * could be a student as well as something else is refused with its line.
 */
final class RosterReader {
  /** Canvas exports this row among the students. */
  static final String POINTS_ROW = "Points Possible";

  private static final Pattern ID_TITLE =
      Pattern.compile(
          "((student|user|sis(user|login)?|login)?id(number)?|sid|(student|university|school)?e?mail(address(e(?=s))?)?|(github)?(user(name)?|login)|(student|matric\\w*)(number|no))s?");
  private static final Pattern NAME_TITLE =
      Pattern.compile("(full|first|last|given|family|sur|student|vor|nach)?names?|student");

  /** As a mail program writes it. */
  private static final Pattern NAME_AND_ADDRESS =
      Pattern.compile("([^<>@]*)<([^<>\\s]+@[^<>\\s]+)>");

  private static final Predicate<String> HAS_DIGIT_OR_AT = Pattern.compile("[0-9@]").asPredicate();
  private static final Predicate<String> HAS_CAPITAL = Pattern.compile("\\p{Lu}").asPredicate();
  private static final Predicate<String> HAS_BREAK = Pattern.compile("[\\s\\h,;]").asPredicate();
  private static final String NAME_THE_COLUMN =
      "give the ids a title such as ID or Email, or name their title with --id-column";

  private final List<String> idTitles;
  private final RosterTable table;
  private final Optional<MoodleWorksheet> moodle;
  private final List<Integer> idColumns;
  private final List<Integer> nameColumns;

  /** Counts only if a row has the role of a student; otherwise -1. */
  private final int roleColumn;

  private final Map<Long, Roster.Member> students = new LinkedHashMap<>();
  private final Map<Student, Long> lineOfId = new HashMap<>();
  private final Map<Roster.Member, LocalDateTime> times = new HashMap<>();
  private final List<String> leftOut = new ArrayList<>();
  private int unreadTimes;

  RosterReader(TextFile text, byte[] bytes, List<String> idTitles) throws IOException {
    this.idTitles = idTitles;
    table = RosterTable.of(text, bytes, this::isHeader);
    moodle = MoodleWorksheet.in(table);
    idColumns =
        table.header().isEmpty()
            ? List.of(0)
            : table.columns(this::isIdTitle).stream()
                .filter(i ->
                    moodle.isEmpty() || !idTitles.isEmpty() || i != MoodleWorksheet.PARTICIPANT)
                .toList();
    List<Integer> names = table.columns(title -> NAME_TITLE.matcher(key(title)).matches());
    nameColumns = names.isEmpty() && moodle.isPresent() ? List.of(MoodleWorksheet.NAME) : names;
    roleColumn =
        table.columns(title -> key(title).matches("(course)?roles?")).stream()
            .filter(i -> table.body().stream().anyMatch(row -> isStudentRole(row.cell(i))))
            .findFirst()
            .orElse(-1);
  }

  /** Titles are equal if their letters and digits are. */
  private static String key(String title) {
    return Student.of(title).id().replaceAll("[^\\p{L}\\p{M}\\p{N}]", "");
  }

  private static boolean isStudentRole(String role) {
    return key(role).contains("student");
  }

  private boolean isIdTitle(String title) {
    return idTitles.isEmpty()
        ? !title.contains("@") && ID_TITLE.matcher(key(title)).matches()
        : !title.isEmpty() && idTitles.stream().map(RosterReader::key).anyMatch(key(title)::equals);
  }

  private boolean isHeader(Row row) {
    List<String> cells = row.filled();
    return cells.stream().anyMatch(this::isIdTitle)
        && cells.stream().noneMatch(cell -> cell.matches("\\S+@\\S+"));
  }

  /** Call it once. */
  RosterFile read() {
    requireColumns();
    long titles = table.header().map(Row::line).orElse(0L);
    for (Row row : table.rows()) {
      if (row.line() != titles && !row.filled().isEmpty()) {
        whyNoStudent(row, titles).ifPresentOrElse(why -> leaveOut(row, why), () -> add(row));
      }
    }
    if (students.isEmpty()) {
      throw new UsageException(table.name() + " has no student", "write one id on each line");
    }
    if (table.header().isEmpty()) {
      requireNoTitle();
    }
    Roster roster =
        new Roster(
            List.copyOf(students.values()),
            false,
            leftOut,
            member -> Optional.ofNullable(times.get(member)));
    return new RosterFile(roster, Optional.of(summary()), Optional.of(table), students);
  }

  private void requireColumns() {
    String titles =
        table.header().map(row -> "its titles are " + English.and(row.filled())).orElse("");
    for (String wanted : idTitles) {
      if (table.columns(title -> !title.isEmpty() && key(title).equals(key(wanted))).isEmpty()) {
        throw new UsageException(
            Style.sanitize(table.name() + " has no column " + wanted),
            titles.isEmpty()
                ? "give --id-column a title as it is in the file"
                : Style.sanitize(titles));
      }
    }
    if (idColumns.isEmpty()) {
      throw new UsageException(
          table.name() + " has Moodle's participant numbers, which are no ids of students",
          Style.sanitize("name the column of ids with --id-column; " + titles));
    }
  }

  /** The first line of a plain list is probably a title if it differs in form from all others. */
  private void requireNoTitle() {
    List<Row> rows = table.body().stream().filter(row -> students.containsKey(row.line())).toList();
    String first = rows.getFirst().cell(0);
    List<String> others = rows.stream().skip(1).map(row -> row.cell(0)).toList();
    if (!others.isEmpty()
        && !HAS_DIGIT_OR_AT.test(first)
        && (others.stream().allMatch(HAS_DIGIT_OR_AT)
            || (HAS_CAPITAL.test(first) && others.stream().noneMatch(HAS_CAPITAL)))) {
      throw titleOrId(rows.getFirst());
    }
  }

  private UsageException titleOrId(Row row) {
    return table.refusal(
        row,
        "could be a title or an id: " + shown(row),
        "name a title with --id-column, or write ID above the first id");
  }

  private Optional<String> whyNoStudent(Row row, long titles) {
    String first = row.filled().getFirst();
    Optional<String> why = Optional.empty();
    if (row.cell(0).matches("(#|//).*") && (row.filled().size() == 1 || table.width() == 1)) {
      why = Optional.of("is a comment");
    } else if (row.line() < titles) {
      if (idTitles.isEmpty() && table.width() == 1 && !HAS_BREAK.test(first)) {
        throw titleOrId(table.header().orElseThrow());
      }
      why = Optional.of("is above the titles");
    } else if (table.header().filter(header -> header.filled().equals(row.filled())).isPresent()) {
      why = Optional.of("repeats the titles");
    } else if (first.equalsIgnoreCase(POINTS_ROW) || first.matches("(Total|TOTAL|Average):?")) {
      why = Optional.of("is no student");
    } else if (key(String.join("", cells(row, nameColumns))).matches("studenttest|teststudent")
        && !table.columns("SIS Login ID"::equalsIgnoreCase).isEmpty()) {
      why = Optional.of("is Canvas's test student");
    } else if (!row.cell(roleColumn).isEmpty() && !isStudentRole(row.cell(roleColumn))) {
      why = Optional.of("has the role " + row.cell(roleColumn));
    } else if (cells(row, idColumns).isEmpty()
        && cells(row, nameColumns).isEmpty()
        && table.width() > 1) {
      why = Optional.of("has no id");
    }
    return why;
  }

  private void leaveOut(Row row, String why) {
    leftOut.add("%s, line %s (%s): it %s".formatted(table.name(), row.line(), shown(row), why));
  }

  private static String shown(Row row) {
    return Style.sanitize(Ascii.truncate(String.join(", ", row.filled()), 40, "\u2026"));
  }

  /** A dash or {@code n/a} stands for an empty cell. */
  private static List<String> cells(Row row, List<Integer> columns) {
    return columns.stream()
        .map(row::cell)
        .filter(cell -> !cell.matches("(?i)\\p{Pd}*|n/a"))
        .toList();
  }

  private void add(Row row) {
    requireAligned(row);
    String name = String.join(" ", cells(row, nameColumns));
    List<String> ids = new ArrayList<>();
    for (String cell : cells(row, idColumns)) {
      Matcher address = NAME_AND_ADDRESS.matcher(cell);
      if (address.matches()) {
        ids.add(address.group(2));
        name = name.isEmpty() ? address.group(1).strip() : name;
      } else if (HAS_BREAK.test(cell) && row.filled().size() == 1 && idTitles.isEmpty()) {
        throw table.refusal(
            row,
            "is not one id: " + shown(row),
            "begin a comment with #; if ids have blanks, name their title with --id-column");
      } else {
        ids.add(cell);
      }
    }
    if (ids.isEmpty()) {
      throw table.refusal(row, "has no id: " + shown(row), "add the id, or remove the row");
    }
    Roster.Member member =
        Roster.Member.of(ids, name, moodle.map(sheet -> sheet.participant(row)).orElse(""));
    for (Student id : member.ids()) {
      Long earlier = lineOfId.put(id, row.line());
      if (earlier != null) {
        throw new UsageException(
            "%s has the id %s twice, in the lines %s and %s"
                .formatted(table.name(), id.id(), earlier, row.line()),
            "remove one of the rows, or choose another column with --id-column");
      }
    }
    students.put(row.line(), member);
    moodle
        .filter(sheet -> !cells(row, List.of(sheet.time())).isEmpty())
        .ifPresent(sheet ->
            sheet
                .timeOf(row)
                .ifPresentOrElse(time -> times.put(member, time), () -> unreadTimes++));
  }

  /** A separator in a name without quotes moves the later cells, so half a name becomes an id. */
  private void requireAligned(Row row) {
    boolean longer = row.cells().size() > table.width();
    boolean beyond =
        row.cells().stream().skip(table.width()).anyMatch(cell -> !Student.trim(cell).isEmpty());
    if (beyond && table.header().isEmpty()) {
      throw table.refusal(
          row,
          "has several cells, and is not below a column such as ID, Email or Username",
          NAME_THE_COLUMN);
    }
    boolean moved =
        idColumns.stream()
            .filter(i -> i > 0 && !row.cell(i).isEmpty() && !HAS_DIGIT_OR_AT.test(row.cell(i)))
            .anyMatch(i ->
                (longer && HAS_DIGIT_OR_AT.test(row.cell(i + 1)))
                    || (key(table.title(i)).contains("mail") && row.cell(i + 1).contains("@")));
    if (beyond || moved) {
      throw table.refusal(
          row,
          "has cells that do not fit the titles: " + shown(row),
          "give each column a title, and put quotes around a cell that contains the separator");
    }
  }

  private String summary() {
    Stream.Builder<String> parts = Stream.builder();
    parts.add(table.name() + ": " + English.count(students.size(), "student"));
    parts.add(table.header().isEmpty() ? "one id on each line" : "ids from " + titles(idColumns));
    if (!nameColumns.isEmpty()) {
      parts.add("names from " + titles(nameColumns));
    }
    if (!times.isEmpty()) {
      parts.add(
          "times from %s, in the assignment's time zone"
              .formatted(table.title(moodle.orElseThrow().time())));
    }
    if (unreadTimes > 0) {
      parts.add(
          "not used: " + English.count(unreadTimes, "time") + " not in Moodle's English form");
    }
    return Style.sanitize(String.join("; ", parts.build().toList()));
  }

  private String titles(List<Integer> columns) {
    return English.and(columns.stream().map(table::title).toList());
  }
}
