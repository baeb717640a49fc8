// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import sandstore.lessons.work.Student;
import sandstore.lessons.work.WorkNotes;
import sandstore.ownraft.contract.ProgramLanguage;

/**
 * The source of one learner's program.
 *
 * @param main the name of its main file
 * @param files texts with Unix line ends and no byte-order mark, by relative path
 */
record SubmittedProgram(String main, Map<String, String> files) {
  private static final Pattern READS_INPUT =
      Pattern.compile("(?i)stdin|System\\.in\\b|\\binput\\(");

  /** Spare versions and tests may read the input too, but belong to the same learner. */
  private static final Pattern SAME_AUTHOR =
      Pattern.compile(
          "(?i)((raft|main)([ _-]*(old|backup|copy|v?[0-9]|\\([0-9]\\)))?|tests?[_/].*|\\w*test)\\.\\w+");

  /** A program of one file. It gets the name of the skeleton. */
  static SubmittedProgram ofOne(ProgramLanguage language, String text) {
    return new SubmittedProgram(language.fileName(), Map.of(language.fileName(), text));
  }

  /**
   * The files in and below a folder as one program. It is empty if the folder has no main file, or
   * if it holds the programs of several learners: each of those reads the standard input itself.
   *
   * @param files by their paths from that folder
   */
  static Optional<SubmittedProgram> ofFolder(SortedMap<String, String> files) {
    long others =
        files.entrySet().stream()
            .filter(file ->
                !SAME_AUTHOR.matcher(file.getKey()).matches()
                    && READS_INPUT.matcher(file.getValue()).find())
            .count();
    for (String stem : List.of("main", "raft")) {
      for (ProgramLanguage language : ProgramLanguage.values()) {
        String usual = stem.equals("main") ? asMain(language.fileName()) : language.fileName();
        Optional<String> name = files.keySet().stream().filter(usual::equalsIgnoreCase).findFirst();
        if (name.isEmpty()) {
          continue;
        }
        Map<String, String> renamed = new TreeMap<>(files);
        String main = Objects.requireNonNull(renamed.remove(name.get()));
        renamed.put(usual, main);
        return others > (READS_INPUT.matcher(main).find() ? 0 : 1)
            ? Optional.empty()
            : Optional.of(new SubmittedProgram(usual, renamed));
      }
    }
    return Optional.empty();
  }

  static String asMain(String text) {
    return text.replace("raft", "main").replace("Raft", "Main");
  }

  /** The same program as the submission of an assignment has it, without a student. */
  Submission asSubmissionOf(ProgramItem item) throws IOException {
    Map<String, byte[]> contents = new HashMap<>();
    files.forEach((name, text) -> contents.put(item.folder() + name, text.getBytes(UTF_8)));
    contents.put(
        Submission.notesOf(item),
        new WorkNotes(Student.NONE, List.of(ProgramItem.MAIN + main)).toBytes());
    return new Submission(
        FileTree.of(contents), "", Student.NONE, Optional.empty(), Submission.Cover.NONE);
  }
}
