// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.base.Ascii;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;

/** The grades for the terminal. Pure. */
final class GradeTable {
  private static final int MAX_NAME = 32;

  private GradeTable() {}

  /** One student gets each item with its reasons; a class gets a table, and its remarks. */
  static List<String> lines(Gradebook book) {
    List<String> lines = new ArrayList<>();
    lines.add(
        Style.STRONG.of(book.assignment())
            + ": %s points, %s to pass"
                .formatted(Points.text(book.points()), Points.text(book.passMark())));
    if (book.students().size() == 1) {
      StudentGrade only = book.students().getFirst();
      lines.add("%s: %s points, %s".formatted(only.who(), only.shown(), styled(only.result())));
      lines.addAll(items(only.items(), StudentGrade.ItemGrade::explanation));
    } else {
      lines.addAll(table(book));
    }
    for (StudentGrade student : book.students()) {
      student
          .remarks()
          .forEach(remark -> lines.add(Style.WARN.of(label(student, book) + ": ") + remark));
    }
    return lines;
  }

  private static String label(StudentGrade student, Gradebook book) {
    boolean shared =
        book.students().stream().filter(other -> other.who().equals(student.who())).count() > 1;
    return Ascii.truncate(student.who(), MAX_NAME, "\u2026")
        + (shared ? " (" + Ascii.truncate(student.file(), MAX_NAME, "\u2026") + ")" : "");
  }

  private static List<String> table(Gradebook book) {
    List<StudentGrade.ItemGrade> items = book.students().getFirst().items();
    List<String> legend = new ArrayList<>();
    List<String> header = new ArrayList<>(List.of("student"));
    for (StudentGrade.ItemGrade item : items) {
      legend.add("%s %s (%s)".formatted(header.size(), item.item(), Points.text(item.of())));
      header.add(String.valueOf(header.size()));
    }
    header.addAll(List.of("total", "result"));
    List<List<String>> rows = new ArrayList<>(List.of(header.stream().map(Style.DIM::of).toList()));
    for (StudentGrade student : book.students()) {
      rows.add(
          Streams.concat(
                  Stream.of(label(student, book)),
                  student.items().stream().map(StudentGrade.ItemGrade::shown),
                  Stream.of(student.shown(), styled(student.result())))
              .toList());
    }
    List<String> lines = new ArrayList<>(List.of(Style.DIM.of(String.join(", ", legend))));
    lines.addAll(TextTable.ofNumbers(rows));
    lines.add(
        Style.DIM.of(
            (book.students().stream().anyMatch(student -> student.unknown() > 0)
                    ? "? marks points that you must decide. "
                    : "")
                + "--report FILE.md or FILE.csv has each reason"));
    return lines;
  }

  /** Each item with its number and points, and these lines below it. */
  static List<String> items(
      List<StudentGrade.ItemGrade> items, Function<StudentGrade.ItemGrade, List<String>> details) {
    int width = items.stream().mapToInt(item -> item.item().length()).max().orElse(0);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      StudentGrade.ItemGrade item = items.get(i);
      String points = TextTable.row("%7s of %s", item.shown(), Points.text(item.of()));
      lines.add(
          TextTable.row(
              "%2s  %s%s",
              i + 1,
              TextTable.pad(item.item(), width),
              item.points() == item.of() ? Style.GOOD.of(points) : points));
      details.apply(item).forEach(line -> lines.add("      " + Style.DIM.of(line)));
    }
    return lines;
  }

  private static String styled(String result) {
    return (result.equals(StudentGrade.PASSED)
            ? Style.GOOD
            : result.equals(StudentGrade.FAILED) ? Style.BAD : Style.WARN)
        .of(result);
  }
}
