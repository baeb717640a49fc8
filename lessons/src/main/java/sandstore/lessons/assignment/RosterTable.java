// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;
import sandstore.lessons.work.Student;

/**
 * The cells of a roster, and what it takes to write them again in the same form. Pure.
 *
 * @param name of the file
 * @param header the row of titles; empty for a plain list
 * @param mark the byte-order mark, if the file has one
 */
record RosterTable(
    String name, List<Row> rows, Optional<Row> header, CSVFormat format, String mark) {
  /**
   * One row.
   *
   * @param line on which it begins
   * @param cells as they are in the file
   */
  record Row(long line, List<String> cells) {
    /** Without the blanks around it; empty if the row has no such column. */
    String cell(int column) {
      return column < 0 || column >= cells.size() ? "" : Student.trim(cells.get(column));
    }

    /** The cells that have a text. */
    List<String> filled() {
      return cells.stream().map(Student::trim).filter(cell -> !cell.isEmpty()).toList();
    }
  }

  /**
   * Splits a text at the separator that gives the most titles, or else the most cells.
   *
   * @param bytes of the text, before they were decoded
   * @param isHeader the first such row with several titles is the header, or else the first
   */
  static RosterTable of(TextFile text, byte[] bytes, Predicate<Row> isHeader) throws IOException {
    String raw = new String(bytes, ISO_8859_1);
    String mark = raw.matches("(?s)(\\xEF\\xBB\\xBF|\\xFF\\xFE|\\xFE\\xFF).*") ? "\uFEFF" : "";
    List<RosterTable> tables = new ArrayList<>();
    for (char separator : List.of(',', ';', '\t')) {
      CSVFormat format =
          CSVFormat.EXCEL
              .builder()
              .setDelimiter(separator)
              .setRecordSeparator(raw.contains("\r") ? "\r\n" : "\n")
              .setTrailingData(true)
              .setLenientEof(false)
              .get();
      List<Row> rows = rows(text, format);
      if (rows.stream().flatMap(row -> row.cells().stream()).anyMatch(c -> c.matches(" +\".*"))) {
        rows = rows(text, format.builder().setIgnoreSurroundingSpaces(true).get());
      }
      Optional<Row> header =
          rows.stream().filter(isHeader).min(Comparator.comparing(row -> row.filled().size() < 2));
      tables.add(new RosterTable(text.name(), rows, header, format, mark));
    }
    RosterTable best =
        Collections.max(
            tables,
            Comparator.comparingInt(
                    (RosterTable one) -> one.header.map(row -> row.filled().size()).orElse(0))
                .thenComparingInt(
                    one -> one.rows.stream().mapToInt(row -> row.cells().size()).sum()));
    for (Row row : best.rows) {
      if (row.cells().isEmpty()) {
        throw best.refusal(row, "opens a quote that does not end", "remove it, or close it");
      }
    }
    return best;
  }

  /** A quote without an end gives a last row without cells. */
  private static List<Row> rows(TextFile text, CSVFormat format) throws IOException {
    List<Row> rows = new ArrayList<>();
    long line = 1;
    try (CSVParser parser = CSVParser.parse(text.text(), format)) {
      for (CSVRecord row : parser) {
        rows.add(new Row(line, row.toList()));
        line = parser.getCurrentLineNumber() + 1;
      }
    } catch (UncheckedIOException _) {
      rows.add(new Row(line, List.of()));
    }
    return rows;
  }

  /** The number of columns. */
  int width() {
    return header.map(row -> row.cells().size()).orElse(1);
  }

  String title(int column) {
    return header.map(row -> row.cell(column)).orElse("");
  }

  List<Integer> columns(Predicate<String> withTitle) {
    return IntStream.range(0, width()).filter(i -> withTitle.test(title(i))).boxed().toList();
  }

  /** The rows below the header that are not empty. */
  List<Row> body() {
    long titles = header.map(Row::line).orElse(0L);
    return rows.stream().filter(row -> row.line() > titles && !row.filled().isEmpty()).toList();
  }

  UsageException refusal(Row row, String problem, String hint) {
    return new UsageException(name + ": line " + row.line() + " " + problem, hint);
  }
}
