// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.base.Ascii;
import com.google.common.collect.Streams;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import sandstore.lab.reply.Style;
import sandstore.lab.reply.TextTable;

/** The grades for the terminal. Pure. */
final class GradeTable {
  private static final int MAX_NAME = 32;
  private static final int CELL = 7;

  private GradeTable() {}

  /** One student gets each item with its reasons; a class gets a table, and its remarks. */
  static List<String> lines(Gradebook book, int columns) {
    List<String> lines = new ArrayList<>();
    lines.add(
        Style.STRONG.of(book.assignment())
            + ": %s points, %s to pass"
                .formatted(Points.text(book.points()), Points.text(book.passMark()))
            + (book.due().isEmpty() ? "" : "; due " + book.due()));
    if (book.students().size() == 1) {
      StudentGrade only = book.students().getFirst();
      lines.add("%s: %s points, %s".formatted(only.who(), only.shown(), styled(only.result())));
      handedIn(only).ifPresent(line -> lines.add(Style.DIM.of(line)));
      lines.addAll(items(only.items(), ItemGrade::explanation));
    } else {
      lines.addAll(table(book, columns));
      lines.addAll(ClassMiss.lines(book.missed(), columns));
    }
    for (StudentGrade student : book.students()) {
      student
          .remarks()
          .forEach(remark -> lines.add(Style.WARN.of(label(student, MAX_NAME) + ": ") + remark));
    }
    book.leftOut().forEach(line -> lines.add(Style.WARN.of("left out: ") + line));
    return lines;
  }

  /** The file that counts, its time, and the penalty; empty if there is no submission. */
  static Optional<String> handedIn(StudentGrade student) {
    StudentGrade.Lateness time = student.handedIn();
    return Optional.of(
            student.file()
                + ", handed in "
                + time.text()
                + (time.penalty() > 0
                    ? "; a penalty of " + Points.text(time.penalty()) + " points"
                    : ""))
        .filter(_ -> !time.text().isEmpty());
  }

  private static String label(StudentGrade student, int width) {
    String name = student.name().isEmpty() ? "" : " " + student.name();
    return Ascii.truncate(student.who() + name, width, "\u2026");
  }

  private static List<String> table(Gradebook book, int columns) {
    boolean late = book.students().stream().anyMatch(one -> one.handedIn().penalty() > 0);
    List<ItemGrade> items = book.students().getFirst().items();
    List<String> legend = new ArrayList<>();
    List<String> header = new ArrayList<>(List.of("student"));
    for (ItemGrade item : items) {
      legend.add("%s %s (%s)".formatted(header.size(), item.item(), Points.text(item.of())));
      header.add(String.valueOf(header.size()));
    }
    header.addAll(late ? List.of("late", "total", "result") : List.of("total", "result"));
    int width = Math.max(MAX_NAME, columns - (header.size() + 1) * CELL);
    List<List<String>> rows = new ArrayList<>(List.of(header.stream().map(Style.DIM::of).toList()));
    for (StudentGrade student : book.students()) {
      rows.add(
          Streams.concat(
                  Stream.of(label(student, width)),
                  student.items().stream().map(ItemGrade::shown),
                  Stream.of(student.handedIn().penalty())
                      .filter(_ -> late)
                      .map(penalty -> penalty > 0 ? Points.text(-penalty) : ""),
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
  static List<String> items(List<ItemGrade> items, Function<ItemGrade, List<String>> details) {
    int width = items.stream().mapToInt(item -> item.item().length()).max().orElse(0);
    List<String> lines = new ArrayList<>();
    for (int i = 0; i < items.size(); i++) {
      ItemGrade item = items.get(i);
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
