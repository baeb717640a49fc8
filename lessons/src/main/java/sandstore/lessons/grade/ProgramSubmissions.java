// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import com.google.common.base.Splitter;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.IntConsumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.BadTextException;
import sandstore.lab.text.TextFile;
import sandstore.ownraft.contract.ProgramLanguage;
import sandstore.wire.error.ErrorText;

/**
 * The programs that a class has handed in: one file for each learner, in a folder or a zip file, or
 * in zip files inside those.
 */
public final class ProgramSubmissions {
  private static final int MAX_PROGRAM_BYTES = 256 << 10;
  private static final int MAX_ZIP_BYTES = 16 << 20;
  private static final int MAX_PROGRAMS = 1_000;
  private static final Pattern TOOL_FILES =
      Pattern.compile("(^|/)(\\.|node_modules/|venv/|__pycache__/)");

  /** The tasks that a program has passed, and what went wrong. */
  public record Grade(List<String> passed, List<String> remarks) {}

  /** Runs one program. */
  public interface Judge {
    /** The source has Unix line ends and no byte-order mark. */
    Grade judge(ProgramLanguage language, String source) throws IOException, InterruptedException;
  }

  /** Without a language, the text says why the submission cannot be graded. */
  private record Found(@Nullable ProgramLanguage language, String text) {}

  /** By the parts of their paths. */
  private final Map<List<String>, Found> found = new LinkedHashMap<>();

  private ProgramSubmissions() {}

  /**
   * Reads all programs, and runs none.
   *
   * @throws UsageException if there is none, or there are more than 1,000
   */
  public static ProgramSubmissions in(Path place) throws IOException {
    ProgramSubmissions all = new ProgramSubmissions();
    String name = Style.sanitize(String.valueOf(place.getFileName()));
    try (FileTree tree = Files.isDirectory(place) ? FileTree.folder(place) : FileTree.zip(place)) {
      all.search(tree, "");
    } catch (ZipException e) {
      throw new UsageException(
          name + " is neither a folder nor an intact zip file",
          "exercise run raft tests one program");
    }
    if (all.found.values().stream().allMatch(program -> program.language() == null)) {
      throw new UsageException(
          name + " has no readable program",
          "a program is a text file whose name ends in .py, .java or .mjs");
    }
    return all;
  }

  private void search(FileTree tree, String prefix) throws IOException {
    SortedMap<String, List<String>> folders =
        tree.names().stream()
            .filter(name -> !TOOL_FILES.matcher(name).find())
            .collect(
                Collectors.groupingBy(
                    name -> name.substring(0, name.lastIndexOf('/') + 1),
                    TreeMap::new,
                    Collectors.toList()));
    for (Map.Entry<String, List<String>> folder : folders.entrySet()) {
      int before = size();
      for (String name : folder.getValue()) {
        Optional<ProgramLanguage> language = ProgramLanguage.ofFile(name);
        if (language.isPresent()) {
          add(prefix + name, read(tree, name, language.get()));
        } else if (prefix.isEmpty() && name.toLowerCase(Locale.ROOT).endsWith(".zip")) {
          searchZip(tree, name);
        } else if (name.endsWith(".js")) {
          add(
              prefix + name,
              new Found(null, "JavaScript must be a module, like the skeleton raft.mjs"));
        }
      }
      boolean hasSubfolders =
          folders.subMap(folder.getKey(), folder.getKey() + Character.MAX_VALUE).size() > 1;
      if (size() == before && !hasSubfolders && !(prefix + folder.getKey()).isEmpty()) {
        add(prefix + folder.getKey(), new Found(null, "it has no .py, .java or .mjs file"));
      }
    }
  }

  private static Found read(FileTree tree, String name, ProgramLanguage language) {
    try (InputStream in = tree.open(name)) {
      return new Found(language, TextFile.read("the program", in, MAX_PROGRAM_BYTES).text());
    } catch (IOException | BadTextException e) {
      return new Found(null, ErrorText.of(e));
    }
  }

  private void searchZip(FileTree outer, String name) throws IOException {
    Path copy = Files.createTempFile("submission", ".zip");
    try (InputStream in = outer.open(name)) {
      Files.write(copy, in.readNBytes(MAX_ZIP_BYTES));
      try (FileTree tree = FileTree.zip(copy)) {
        search(tree, name.substring(0, name.lastIndexOf('.')) + "/");
      }
    } catch (ZipException e) {
      add(
          name,
          new Found(
              null, "the zip file is damaged, or larger than " + (MAX_ZIP_BYTES >> 20) + " MiB"));
    } finally {
      Files.delete(copy);
    }
  }

  /**
   * Both {@code anna.py} and {@code anna/raft.py} belong to anna. A second program keeps its whole
   * path.
   */
  private void add(String path, Found program) {
    if (size() == MAX_PROGRAMS) {
      throw new UsageException(
          "there are more than " + MAX_PROGRAMS + " programs; nothing was run",
          "grade them in parts");
    }
    Splitter parts = Splitter.on('/');
    if (found.putIfAbsent(
            parts.splitToList(path.replaceFirst("(?i)((/raft)?\\.\\w+|/)$", "")), program)
        != null) {
      found.put(parts.splitToList(path), program);
    }
  }

  /** The number of submissions. */
  public int size() {
    return found.size();
  }

  /**
   * Grades all programs as one lesson with so many tasks. {@code progress} gets the number of
   * finished submissions.
   */
  public ClassReport grade(String exercise, int tasks, Judge judge, IntConsumer progress)
      throws IOException, InterruptedException {
    Map<List<String>, String> names = LearnerNames.of(found.keySet());
    Map<Found, String> firstOwners = new HashMap<>();
    List<GradedSubmission> all = new ArrayList<>();
    for (Map.Entry<List<String>, Found> entry : found.entrySet()) {
      progress.accept(all.size());
      String who = Style.sanitize(names.getOrDefault(entry.getKey(), ""));
      Found program = entry.getValue();
      ProgramLanguage language = program.language();
      Grade grade =
          language == null
              ? new Grade(List.of(), List.of("not graded: " + program.text()))
              : judge.judge(language, program.text());
      List<String> remarks = new ArrayList<>(grade.remarks());
      String owner = firstOwners.putIfAbsent(program, who);
      if (owner != null && language != null) {
        remarks.add("the same program as " + owner + "'s");
      }
      all.add(
          new GradedSubmission(
              who,
              List.of(new ScreenOutcome(exercise, 1, grade.passed(), List.of(), List.of(), 0, "")),
              Map.of(),
              remarks));
    }
    return new ClassReport(List.of(), all, tasks);
  }
}
