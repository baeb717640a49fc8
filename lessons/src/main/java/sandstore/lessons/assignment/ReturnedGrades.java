// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.base.Strings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.commons.csv.CSVPrinter;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lessons.assignment.GradedClass.GradedStudent;
import sandstore.lessons.assignment.RosterTable.Row;
import sandstore.lessons.command.LessonOutput;
import sandstore.lessons.work.Student;
import sandstore.wire.text.English;

/**
 * The teacher's roster with a column of grades, for the import of Canvas or Moodle.
 *
 * <ul>
 *   <li>All other cells stay as they are. A plain list gets a header, and has only its ids.
 *   <li>A student with undecided points gets no number.
 *   <li>Only the points of a submission replace a number of the teacher's. Nothing replaces a word,
 *       such as Canvas's {@code EX}.
 * </ul>
 */
final class ReturnedGrades {
  private static final String NUMBER = "[0-9]+([.,][0-9]+)?";

  private final OutputFile file;
  private final RosterFile roster;
  private final RosterTable table;
  private final Assignment assignment;

  /** Equal to the table's width if the column is new. */
  private final int column;

  private final char decimalSign;

  /** What {@link #fill} makes: the file's text, and the lines for the reply. */
  record Filled(String text, List<String> notes) {}

  /**
   * Finds the column. Call it before the grading.
   *
   * @throws UsageException if the roster cannot take the grades
   */
  ReturnedGrades(OutputFile file, RosterFile roster, Assignment assignment) {
    this.file = file;
    this.roster = roster;
    this.assignment = assignment;
    table =
        roster
            .table()
            .orElseThrow(() ->
                new UsageException("--return needs the list of a class", "add --roster class.csv"));
    column = MoodleWorksheet.in(table).map(this::gradeColumn).orElseGet(this::titledColumn);
    decimalSign = decimalSign();
  }

  /**
   * Checks the file of {@code --return}; empty without that option.
   *
   * @param others the other files of this grading
   */
  static Optional<ReturnedGrades> of(
      LessonOutput output,
      GradingOptions options,
      RosterFile roster,
      Assignment assignment,
      List<Path> others)
      throws IOException {
    if (options.returned == null) {
      return Optional.empty();
    }
    Path path = output.context().local(options.returned);
    for (Path other : others) {
      if (other.toAbsolutePath().normalize().equals(path.toAbsolutePath().normalize())
          || (Files.exists(other) && Files.exists(path) && Files.isSameFile(other, path))) {
        throw new UsageException("--return needs a file of its own", "--return import.csv");
      }
    }
    OutputKind kind =
        output
            .kind("assignment grade --return " + assignment.title())
            .except(
                Optional.ofNullable(options.roster).map(output.context()::local).stream().toList())
            .orAnyIf(output.force());
    return Optional.of(new ReturnedGrades(OutputFile.of(path, kind), roster, assignment));
  }

  OutputFile file() {
    return file;
  }

  /** Moodle does not scale a grade, and skips one above its maximum. */
  private int gradeColumn(MoodleWorksheet sheet) {
    Optional<Integer> maximum = sheet.maximum();
    String most = maximum.map(table.body().getFirst()::cell).orElse("");
    if (!isNumber(most, assignment.points())) {
      throw new UsageException(
          Style.sanitize(
              "%s has %s, but the assignment has %s points"
                  .formatted(
                      table.name(),
                      most.isEmpty() ? "no maximum grade" : "the maximum grade " + most,
                      Points.text(assignment.points()))),
          "set these points as the maximum in Moodle, and download the worksheet again");
    }
    return maximum.orElseThrow() - 1;
  }

  /** Canvas exports {@code Week 1 (1234)}, and Moodle {@code Assignment: Week 1 (Real)}. */
  private int titledColumn() {
    String title = Pattern.quote(Student.of(assignment.title()).id());
    String form = "'?" + title + "( \\([0-9]+\\))?|([^:]+: )?" + title + " \\(real\\)";
    List<Integer> found = table.columns(one -> Student.of(one).id().matches(form));
    if (found.size() > 1) {
      throw new UsageException(
          Style.sanitize(
              table.name()
                  + " has several columns for this assignment: "
                  + English.and(found.stream().map(table::title).toList())),
          "remove all but one");
    }
    return found.stream().findAny().orElse(table.width());
  }

  /** That of the file's numbers. If they do not decide, a file with semicolons gets a comma. */
  private char decimalSign() {
    Set<String> signs =
        table.body().stream()
            .flatMap(row -> row.filled().stream())
            .filter(cell -> cell.matches("[0-9]+[.,][0-9]{1,2}"))
            .map(cell -> cell.replaceAll("[0-9]", ""))
            .collect(Collectors.toSet());
    if (signs.size() == 1) {
      return signs.iterator().next().charAt(0);
    }
    return table.format().getDelimiterString().equals(";") ? ',' : '.';
  }

  private static boolean isNumber(String cell, double points) {
    return cell.matches(NUMBER) && Points.read(cell) == points;
  }

  private String number(double points) {
    return Points.text(points).replace('.', decimalSign);
  }

  Filled fill(List<GradedStudent> graded) throws IOException {
    Map<Roster.Member, GradedStudent> rest = new HashMap<>();
    graded.forEach(student -> rest.put(student.who(), student));
    Map<Long, String> cells = new HashMap<>();
    List<String> undecided = new ArrayList<>();
    List<String> kept = new ArrayList<>();
    List<String> replaced = new ArrayList<>();
    for (Row row : table.body()) {
      String hers = row.cell(column).replaceFirst("^-$", "");
      Roster.Member member = roster.students().get(row.line());
      GradedStudent student = member == null ? null : rest.remove(member);
      if (student == null) {
        if (row.filled().getFirst().equalsIgnoreCase(RosterReader.POINTS_ROW)
            && !isNumber(hers, assignment.points())) {
          put(row, RosterReader.POINTS_ROW, assignment.points(), cells, replaced);
        }
      } else if (student.grade().unknown() > 0) {
        undecided.add(student.who().label() + (hers.isEmpty() ? "" : ", who keeps your " + hers));
      } else if (!isNumber(hers, student.grade().points())) {
        if (hers.isEmpty() || (hers.matches(NUMBER) && student.upload().isPresent())) {
          put(row, student.who().label(), student.grade().points(), cells, replaced);
        } else {
          kept.add(hers + " of " + student.who().label());
        }
      }
    }
    List<String> unlisted =
        graded.stream()
            .map(GradedStudent::who)
            .filter(rest::containsKey)
            .map(Roster.Member::label)
            .toList();
    List<String> notes = new ArrayList<>();
    notes.add(
        column < table.width()
            ? "filled your column " + table.title(column)
            : "added the column " + assignment.title());
    note(
        notes,
        "no number for " + English.count(undecided.size(), "student") + " with undecided points: ",
        undecided);
    note(notes, "kept your ", kept);
    note(notes, "replaced your ", replaced);
    note(notes, "no row for work that is not on the roster: ", unlisted);
    String name = file.path().getFileName() + ": ";
    return new Filled(
        text(cells), notes.stream().map(note -> Style.sanitize(name + note)).toList());
  }

  private void put(
      Row row, String who, double points, Map<Long, String> cells, List<String> replaced) {
    cells.put(row.line(), number(points));
    if (row.cell(column).matches(NUMBER)) {
      replaced.add(row.cell(column) + " of " + who + " with " + number(points));
    }
  }

  private static void note(List<String> notes, String beginning, Collection<String> students) {
    if (!students.isEmpty()) {
      notes.add(beginning + String.join("; ", students));
    }
  }

  private String text(Map<Long, String> cells) throws IOException {
    // A spreadsheet must not read the title as a formula.
    String title = assignment.title().replaceFirst("^(?=[-=+@])", "'");
    long titles = table.header().map(Row::line).orElse(0L);
    StringBuilder text = new StringBuilder(table.mark());
    try (CSVPrinter printer = new CSVPrinter(text, table.format())) {
      if (table.header().isEmpty()) {
        printer.printRecord("ID", title);
        for (Map.Entry<Long, Roster.Member> student : roster.students().entrySet()) {
          printer.printRecord(student.getValue().id(), cells.get(student.getKey()));
        }
        return text.toString();
      }
      for (Row row : table.rows()) {
        List<String> all = new ArrayList<>(row.cells());
        if (row.line() >= titles && !all.equals(List.of(""))) {
          while (all.size() < Math.max(table.width(), column + 1)) {
            all.add("");
          }
          boolean newTitle = row.line() == titles && column == table.width();
          all.set(column, cells.getOrDefault(row.line(), newTitle ? title : all.get(column)));
        }
        // The library would put quotes around an empty first cell.
        printer.printRecord(all.stream().map(Strings::emptyToNull));
      }
    }
    return text.toString();
  }
}
