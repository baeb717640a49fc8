// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.escape.Escaper;
import com.google.common.xml.XmlEscapers;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.stream.Stream;
import sandstore.lab.reply.JsonLines;
import sandstore.lab.reply.Markup;
import sandstore.lab.syntax.UsageException;

/** The files in which grades can be written. */
enum GradeFormat {
  CSV(".csv"),
  MARKDOWN(".md"),
  JSON(".json"),
  JUNIT(".xml"),
  GRADESCOPE(".json"),
  CLASSROOM50(".json");

  private static final Escaper XML = XmlEscapers.xmlAttributeEscaper();
  private static final String NO_PROOF =
      "The grades assume honest work: a program can forge a submission.";

  private final String extension;

  GradeFormat(String extension) {
    this.extension = extension;
  }

  /** The format for the extension of a file. */
  static GradeFormat of(String file) {
    return Stream.of(CSV, MARKDOWN, JSON, JUNIT)
        .filter(format -> file.toLowerCase(Locale.ROOT).endsWith(format.extension))
        .findFirst()
        .orElseThrow(() ->
            new UsageException(
                "a report is a file that ends in .csv, .md, .json or .xml", "--report grades.csv"));
  }

  String text(Gradebook book, ServiceResults service) throws IOException {
    return switch (this) {
      case CSV -> csv(book);
      case MARKDOWN -> markdown(book);
      case JSON -> json(book);
      case JUNIT -> junit(book);
      case GRADESCOPE -> json(service.gradescope());
      case CLASSROOM50 -> json(service.classroom50(System.getenv(), Instant.now()));
    };
  }

  private static String json(Object value) {
    return JsonLines.MAPPER.writerWithDefaultPrettyPrinter().writeValueAsString(value) + "\n";
  }

  /** A cell of points is empty if all of them are unknown. */
  private static String csv(Gradebook book) {
    StringBuilder table =
        new StringBuilder("\uFEFFstudent,name,file,points,unknown,of,result,remarks");
    for (ItemGrade item : book.students().getFirst().items()) {
      Stream.of("", ": hints", ": why")
          .forEach(column -> table.append(',').append(Markup.spreadsheet(item.item() + column)));
    }
    table.append(book.due().isEmpty() ? "" : ",handed in,time from,days late,penalty");
    for (StudentGrade student : book.students()) {
      StringJoiner row = new StringJoiner(",", "\r\n", "");
      row.add(id(student.student()))
          .add(Markup.spreadsheet(student.name()))
          .add(Markup.spreadsheet(student.file()));
      row.add(Points.text(student.points()))
          .add(Points.text(student.unknown()))
          .add(Points.text(book.points()));
      row.add(student.result()).add(Markup.spreadsheet(String.join("; ", student.remarks())));
      for (ItemGrade item : student.items()) {
        row.add(item.points() == 0 && item.unknown() > 0 ? "" : Points.text(item.points()));
        row.add(Objects.toString(item.hints(), ""))
            .add(Markup.spreadsheet(String.join("; ", item.explanation())));
      }
      if (!book.due().isEmpty()) {
        StudentGrade.Lateness time = student.handedIn();
        row.add(time.time()).add(Markup.spreadsheet(time.source()));
        row.add(Long.toString(time.daysLate())).add(Points.text(time.penalty()));
      }
      table.append(row);
    }
    return table + "\r\n";
  }

  /** A gradebook must find a numeric id again, so one that survives as a number stays plain. */
  private static String id(String student) {
    return student.matches("[1-9][0-9]{0,10}") ? student : Markup.spreadsheet(student);
  }

  private static String markdown(Gradebook book) {
    StringBuilder page =
        new StringBuilder("# Grades: " + Markup.markdown(book.assignment()) + "\n\n");
    page.append(
        "%s points, %s to pass. %s\n"
            .formatted(Points.text(book.points()), Points.text(book.passMark()), NO_PROOF));
    book.leftOut().forEach(line -> page.append("\nLeft out: " + Markup.markdown(line) + "\n"));
    page.append(book.students().size() > 1 ? ClassMiss.markdown(book.missed()) : "");
    for (StudentGrade student : book.students()) {
      String who = Markup.markdown((student.who() + " " + student.name()).strip());
      page.append("\n## %s: %s, %s\n\n".formatted(who, student.shown(), student.result()));
      GradeTable.handedIn(student)
          .ifPresent(line -> page.append("- " + Markup.markdown(line) + "\n"));
      student.remarks().forEach(remark -> page.append("- **" + Markup.markdown(remark) + "**\n"));
      for (ItemGrade item : student.items()) {
        page.append(
            "- %s: %s of %s\n"
                .formatted(Markup.markdown(item.item()), item.shown(), Points.text(item.of())));
        item.explanation().forEach(line -> page.append("  - " + Markup.markdown(line) + "\n"));
      }
    }
    return page.toString();
  }

  /** A suite for each student, and a case for each item. An undecided item counts as skipped. */
  private static String junit(Gradebook book) {
    StringBuilder xml = new StringBuilder("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n");
    xml.append("<testsuites name=\"Grades: %s\">\n".formatted(XML.escape(book.assignment())));
    for (StudentGrade student : book.students()) {
      List<ItemGrade> items = student.items();
      xml.append(
          "  <testsuite name=\"%s\" tests=\"%s\" failures=\"%s\" errors=\"0\" skipped=\"%s\" time=\"0\">\n"
              .formatted(
                  XML.escape(student.who()),
                  items.size(),
                  items.stream().filter(ItemGrade::hasLoss).count(),
                  items.stream().filter(item -> !item.hasLoss() && item.unknown() > 0).count()));
      items.forEach(item -> xml.append(testCase(student, item)));
      xml.append(
          "    <system-out>%s</system-out>\n  </testsuite>\n"
              .formatted(XML.escape(String.join("\n", student.remarks()))));
    }
    return xml + "</testsuites>\n";
  }

  private static String testCase(StudentGrade student, ItemGrade item) {
    String element = item.hasLoss() ? "failure" : item.unknown() > 0 ? "skipped" : "";
    String points = item.shown() + " of " + Points.text(item.of()) + " points";
    return "    <testcase classname=\"%s\" name=\"%s\" time=\"0\">\n"
            .formatted(XML.escape(student.who()), XML.escape(item.item()))
        + (element.isEmpty()
            ? ""
            : "      <%s message=\"%s\"/>\n"
                .formatted(element, XML.escape(points + ": " + String.join("; ", item.reasons()))))
        + "      <system-out>%s</system-out>\n    </testcase>\n"
            .formatted(XML.escape(points + "\n" + String.join("\n", item.explanation())));
  }
}
