// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import com.google.common.collect.HashBasedTable;
import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import com.google.common.collect.Table;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.output.OutputFile;
import sandstore.lab.syntax.CommandLineParser;
import sandstore.lab.syntax.Statement;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.syntax.Word;
import sandstore.lab.text.TextFile;
import sandstore.lessons.work.Student;

/**
 * The file with a teacher's decisions about one assignment. The lab only adds lines to it, and of
 * two lines with the same subject, the later one counts.
 */
final class DecisionFile {
  static final String ENDING = ".decisions";
  static final DecisionFile NONE = new DecisionFile();

  private static final int MAX_BYTES = 16 << 20;

  /** A decision with its place, such as {@code week1.decisions:7}. */
  record Line(int number, String place, Decision decision) {}

  /** By the kind and the first word of the subject, and then by the whole subject. */
  private final Table<List<String>, List<String>, Line> lines = HashBasedTable.create();

  private final Set<Line> used = new HashSet<>();

  private DecisionFile() {}

  /**
   * Reads the file; a missing one has no decisions.
   *
   * @throws UsageException with the line of the first mistake
   */
  static DecisionFile read(Path file) throws IOException {
    if (!file.toString().endsWith(ENDING)) {
      throw new UsageException(
          "the name of a file of decisions ends in " + ENDING, "--decisions week1" + ENDING);
    }
    DecisionFile all = new DecisionFile();
    if (Files.notExists(file)) {
      return all;
    }
    TextFile text = TextFile.read(file, MAX_BYTES);
    int number = 0;
    for (String line : text.lines()) {
      String place = text.name() + ":" + ++number;
      try {
        for (Statement statement : CommandLineParser.parse(line)) {
          Decision read = Decision.read(Lists.transform(statement.words(), Word::text));
          all.add(new Line(number, place, read));
        }
      } catch (UsageException e) {
        throw new UsageException(place + ": " + e.getMessage(), e.hint());
      }
    }
    return all;
  }

  private void add(Line line) {
    Decision decision = line.decision();
    List<String> row = row(decision.kind(), decision.subject().getFirst());
    if (decision.value().equals(Decision.COMPUTED)) {
      lines.remove(row, decision.subject());
    } else {
      lines.put(row, decision.subject(), line);
    }
  }

  private static List<String> row(Decision.Kind kind, String first) {
    return Decision.normalized(List.of(kind.toString(), first));
  }

  /** Appends lines to the file, which {@link #read} has accepted, and forces them to disk. */
  static void append(Path file, String assignment, List<String> added) throws IOException {
    byte[] before = Files.exists(file) ? Files.readAllBytes(file) : new byte[0];
    String text =
        before.length == 0
            ? heading(assignment)
            : TextFile.of(file.toString(), before).text().stripTrailing() + "\n";
    String permissions =
        Files.exists(file)
            ? PosixFilePermissions.toString(Files.getPosixFilePermissions(file))
            : "rw-------";
    OutputFile.replacing(file)
        .withPermissions(permissions)
        .write(text + String.join("\n", added) + "\n");
  }

  private static String heading(String assignment) {
    return Streams.concat(
            Stream.of("Decisions about " + assignment + ". You may edit them; a later line wins."),
            Stream.of(Decision.Kind.values()).map(kind -> "  " + kind.form()),
            Stream.of(
                "SHARE may be all. WORK says which answer or program you saw; it may be any."))
        .map(line -> "# " + line + "\n")
        .collect(Collectors.joining());
  }

  /** The decision about a subject. */
  Optional<Decision> about(Decision.Kind kind, List<String> subject) {
    Optional<Line> line =
        Optional.ofNullable(lines.get(row(kind, subject.getFirst()), Decision.normalized(subject)));
    line.ifPresent(used::add);
    return line.map(Line::decision);
  }

  /** The decisions of a kind about a student with these ids, in the order of the file. */
  List<Line> of(Decision.Kind kind, Set<Student> ids) {
    return ids.stream()
        .flatMap(id -> lines.row(row(kind, id.id())).values().stream())
        .sorted(Comparator.comparingInt(Line::number))
        .toList();
  }

  /** Records that grading has found the subject of a line. */
  void use(Line line) {
    used.add(line);
  }

  /** The lines whose subject grading has not found. */
  List<Line> unused() {
    return lines.values().stream()
        .filter(line -> !used.contains(line))
        .sorted(Comparator.comparingInt(Line::number))
        .toList();
  }

  int size() {
    return lines.size();
  }
}
