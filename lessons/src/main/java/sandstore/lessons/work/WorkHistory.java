// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.work;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import sandstore.lab.process.LabHome;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.TextFile;

/**
 * What one student has seen and said in one lesson, exercise or experiment, over all its runs. Each
 * line is saved at once, so neither a new start nor a crash forgets a hint. Saved work gets a copy.
 *
 * <pre>
 * help split 2            has read hint 2 of the task split
 * help split solution
 * value first/votes b     has first answered the question votes with b
 * </pre>
 */
public final class WorkHistory {
  private static final String VALUE = "value ";
  private static final int MAX_BYTES = 4 << 20;

  private final Student student;
  private final Path file;

  /**
   * The history of the present student of a home.
   *
   * @param name such as {@code lesson elections}
   */
  public WorkHistory(Path home, String name) {
    student = Student.in(home);
    file = student.folder(home).resolve(URLEncoder.encode(name, UTF_8) + ".txt");
  }

  public Student student() {
    return student;
  }

  private List<String> lines() throws IOException {
    return Files.exists(file) ? TextFile.read(file, MAX_BYTES).lines() : List.of();
  }

  private void replace(Predicate<String> outdated, String line) throws IOException {
    synchronized (WorkHistory.class) {
      List<String> kept = lines().stream().filter(outdated.negate()).toList();
      Files.createDirectories(file.resolveSibling(""));
      String text = Stream.concat(kept.stream(), Stream.of(line, "")).collect(joining("\n"));
      LabHome.replace(file, text.getBytes(UTF_8));
    }
  }

  /** All help so far, each once. */
  public List<HelpTaken> help() throws IOException {
    return HelpTaken.in(lines());
  }

  /** Saves that the student has taken this help. */
  public void add(HelpTaken help) throws IOException {
    replace(help.toString()::equals, help.toString());
  }

  /**
   * Saves that a solution is shown. It costs points, so a student must ask for it twice.
   *
   * @throws UsageException the first time
   */
  public void addSolution(String task) throws IOException {
    if (student.isKnown() && value("warned/" + task).isEmpty()) {
      setValue("warned/" + task, "yes");
      throw new UsageException(
          "in an assignment, this task earns no points once you have seen its solution",
          "a hint costs nothing; to see the solution anyway, type this line again");
    }
    add(new HelpTaken(task, HelpTaken.SOLUTION));
  }

  /** The text that was last saved under a key without blanks. */
  public Optional<String> value(String key) throws IOException {
    String start = VALUE + key + " ";
    return lines().stream()
        .filter(line -> line.startsWith(start))
        .findFirst()
        .map(line -> URLDecoder.decode(line.substring(start.length()), UTF_8));
  }

  /** Replaces the text of a key. */
  public void setValue(String key, String text) throws IOException {
    String start = VALUE + key + " ";
    replace(line -> line.startsWith(start), start + URLEncoder.encode(text, UTF_8));
  }
}
