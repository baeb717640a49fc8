// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.assignment;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Throwables;
import com.google.common.collect.Iterables;
import com.google.common.collect.Streams;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import sandstore.lab.output.OutputFile;
import sandstore.lab.output.OutputFolder;
import sandstore.lab.output.OutputKind;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.written.WrittenFiles;
import sandstore.lessons.assignment.GradedClass.GradedStudent;
import sandstore.lessons.command.LessonOutput;
import sandstore.wire.text.English;

/**
 * The folder of {@code --feedback}, with one page for each student.
 *
 * @param kind the pages that may be replaced
 */
record FeedbackFolder(OutputFolder folder, OutputKind kind, Assignment assignment) {
  private static final int MAX_NAMED = 3;

  /** To replace a file, the lab waits for the disk, which can serve many such waits at once. */
  private static final int WRITERS = 32;

  /**
   * Tests the folder before the work, and changes nothing.
   *
   * @param work the submissions
   */
  static FeedbackFolder of(
      LessonOutput output, String named, Assignment assignment, List<Path> work)
      throws IOException {
    OutputFolder folder = output.folder(named);
    folder.check("page" + FeedbackNames.ENDING, OutputKind.ANY);
    for (Path submissions : work) {
      if (folder.path().toFile().getCanonicalFile().toPath().startsWith(submissions.toRealPath())) {
        throw new UsageException(
            Style.sanitize(named) + " is among the submissions; nothing was graded",
            "name a folder outside of them, or the next grading would read the pages");
      }
    }
    OutputKind kind = output.kind("assignment feedback " + assignment.title());
    return new FeedbackFolder(folder, kind, assignment);
  }

  /**
   * Writes the pages that have changed, and returns the lines of the reply.
   *
   * @param reports other files of the same grading
   * @throws UsageException if one of all these files may not be replaced; then none is written
   */
  List<String> write(List<GradedStudent> students, Map<OutputFile, String> reports)
      throws IOException, InterruptedException {
    List<FeedbackNames.Recipient> recipients =
        students.stream()
            .map(one -> new FeedbackNames.Recipient(one.who(), one.grade().file(), one.uploads()))
            .toList();
    List<String> names = FeedbackNames.of(recipients);
    AnswerText answers = new AnswerText(assignment.items());
    Map<OutputFile, String> changed = new HashMap<>();
    for (int i = 0; i < students.size(); i++) {
      GradedStudent student = students.get(i);
      String page = FeedbackPage.of(assignment, answers, student.grade(), student.results());
      Path file = folder.path().resolve(names.get(i));
      if (!Files.isRegularFile(file)
          || !WrittenFiles.hashOf(file).equals(WrittenFiles.hashOf(page.getBytes(UTF_8)))) {
        changed.put(folder.file(names.get(i), kind), page);
      }
    }
    OutputFile.writeAll(reports);
    writeAtOnce(changed);

    List<String> lines = new ArrayList<>();
    lines.add(
        "wrote %s of feedback to %s"
            .formatted(
                English.count(names.size(), "page"), Style.sanitize(folder.path().toString())));
    warn(
        lines,
        "with points that are not decided yet",
        Streams.zip(
                students.stream(),
                names.stream(),
                (one, name) -> one.grade().unknown() > 0 ? name : "")
            .filter(name -> !name.isEmpty())
            .toList());
    if (names.stream().anyMatch(name -> name.endsWith(FeedbackNames.FOR_MOODLE))) {
      warn(
          lines,
          "that Moodle will skip, for lack of a certain account",
          names.stream().filter(name -> !name.endsWith(FeedbackNames.FOR_MOODLE)).toList());
    }
    warn(lines, "left from an earlier grading", earlierPages(Set.copyOf(names)));
    return lines;
  }

  private static void writeAtOnce(Map<OutputFile, String> pages)
      throws IOException, InterruptedException {
    try (ExecutorService pool = Executors.newFixedThreadPool(WRITERS)) {
      List<Callable<Boolean>> writes = new ArrayList<>();
      pages.forEach((file, page) ->
          writes.add(() -> {
            file.write(page);
            return true;
          }));
      for (Future<Boolean> write : pool.invokeAll(writes)) {
        if (write.state() == Future.State.FAILED) {
          Throwables.throwIfInstanceOf(write.exceptionNow(), IOException.class);
          Throwables.throwIfUnchecked(write.exceptionNow());
          throw new IllegalStateException(write.exceptionNow());
        }
      }
    }
  }

  /** A student's page changes its name if the teacher maps her id, for example. */
  private List<String> earlierPages(Set<String> current) throws IOException {
    List<String> earlier = new ArrayList<>();
    for (Path file : MoreFiles.listFiles(folder.path())) {
      String name = String.valueOf(file.getFileName());
      if (name.endsWith(FeedbackNames.ENDING) && !current.contains(name) && kind.wrote(file)) {
        earlier.add(Style.sanitize(name));
      }
    }
    return earlier.stream().sorted().toList();
  }

  private static void warn(List<String> lines, String what, List<String> pages) {
    if (!pages.isEmpty()) {
      lines.add(
          Style.WARN.of(English.count(pages.size(), "page") + " " + what + ": ")
              + String.join(", ", Iterables.limit(pages, MAX_NAMED))
              + English.andMore(pages.size() - MAX_NAMED));
    }
  }
}
