// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import com.google.common.base.Splitter;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.ZipException;
import org.jspecify.annotations.Nullable;
import sandstore.lab.local.LocalPaths;
import sandstore.lab.reply.Style;
import sandstore.lab.source.SourceFolder;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.BadTextException;
import sandstore.lab.text.TextFile;
import sandstore.lessons.work.UngradableException;
import sandstore.ownraft.contract.ProgramLanguage;
import sandstore.wire.error.ErrorText;

/**
 * The programs that a class has handed in: one file or one folder for each learner, in a folder or
 * a zip file, or in zip files inside those.
 */
public final class ProgramSubmissions {
  private static final int MAX_ZIP_BYTES = 16 << 20;
  private static final int MAX_PROGRAMS = 1_000;

  /** Without a program, {@code problem} continues a sentence that begins with "it". */
  private record Found(@Nullable SubmittedProgram program, String problem) {}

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
      Optional<Found> whole =
          !folders(tree).containsKey("") || tree.names().stream().anyMatch(SubmissionFinder::isZip)
              ? Optional.empty()
              : readFolder(tree, folders(tree));
      if (whole.isPresent()) {
        all.add(FileTree.parts(LocalPaths.withoutDots(place)).getLast() + "/", whole.get());
      } else {
        all.search(tree, "");
      }
      for (String link : tree.linkedFolders()) {
        if (!SourceFolder.TOOL_FILES.matcher(link + "/").find()) {
          all.add(link + "/", new Found(null, FileTree.LINKED_FOLDER));
        }
      }
    } catch (ZipException e) {
      throw new UsageException(
          name + " is neither a folder nor an intact zip file",
          "exercise run raft tests one program");
    }
    if (all.programs().isEmpty()) {
      throw new UsageException(
          name + " has no readable program",
          "a program is a text file whose name ends in .py, .java, .mjs or .go");
    }
    return all;
  }

  /** The names of the files, by their folder. */
  private static SortedMap<String, List<String>> folders(FileTree tree) {
    return tree.names().stream()
        .filter(name -> !SourceFolder.TOOL_FILES.matcher(name).find())
        .collect(
            Collectors.groupingBy(
                name -> name.substring(0, name.lastIndexOf('/') + 1),
                TreeMap::new,
                Collectors.toList()));
  }

  private void search(FileTree tree, String prefix) throws IOException {
    SortedMap<String, List<String>> folders = folders(tree);
    Set<String> taken = new HashSet<>();
    for (Map.Entry<String, List<String>> folder : folders.entrySet()) {
      if (taken.contains(folder.getKey())) {
        continue;
      }
      SortedMap<String, List<String>> below =
          folders.subMap(folder.getKey(), folder.getKey() + Character.MAX_VALUE);
      Optional<Found> whole =
          (prefix + folder.getKey()).isEmpty() ? Optional.empty() : readFolder(tree, below);
      if (whole.isPresent()) {
        add(prefix + folder.getKey(), whole.get());
        taken.addAll(below.keySet());
        continue;
      }
      int before = size();
      for (String name : folder.getValue()) {
        Optional<ProgramLanguage> language = ProgramLanguage.ofFile(name);
        if (language.isPresent()) {
          add(prefix + name, read(tree, name, language.get()));
        } else if (prefix.isEmpty() && name.toLowerCase(Locale.ROOT).endsWith(".zip")) {
          searchZip(tree, name);
        } else if (name.endsWith(".js")) {
          add(prefix + name, new Found(null, "is no JavaScript module like the skeleton raft.mjs"));
        }
      }
      if (size() == before && below.size() == 1 && !(prefix + folder.getKey()).isEmpty()) {
        add(prefix + folder.getKey(), new Found(null, "has no .py, .java, .mjs or .go file"));
      }
    }
  }

  /** Reads a folder and its subfolders as one program; empty if they are none. */
  private static Optional<Found> readFolder(
      FileTree tree, SortedMap<String, List<String>> folders) {
    List<String> names =
        folders.values().stream()
            .flatMap(List::stream)
            .filter(name ->
                ProgramLanguage.ofFile(name).isPresent()
                    || name.endsWith(".js")
                    || name.endsWith("go.mod"))
            .toList();
    if (names.size() < 2) {
      return Optional.empty();
    }
    SortedMap<String, String> files = new TreeMap<>();
    List<String> problems = new ArrayList<>();
    if (names.size() > ProgramFiles.MAX_FILES) {
      problems.add("has more than " + ProgramFiles.MAX_FILES + " source files");
    }
    List<String> nearest =
        names.stream()
            .sorted(Comparator.comparingInt(String::length))
            .limit(ProgramFiles.MAX_FILES)
            .toList();
    for (String name : nearest) {
      String relative = name.substring(folders.firstKey().length());
      try {
        files.put(relative, text(tree, name, relative));
      } catch (IOException | BadTextException e) {
        files.put(relative, "");
        problems.add("cannot be read: " + ErrorText.of(e));
      }
    }
    return SubmittedProgram.ofFolder(files)
        .map(program ->
            problems.isEmpty() ? new Found(program, "") : new Found(null, problems.get(0)));
  }

  private static Found read(FileTree tree, String name, ProgramLanguage language) {
    try {
      return new Found(SubmittedProgram.ofOne(language, text(tree, name, "the program")), "");
    } catch (IOException | BadTextException e) {
      return new Found(null, "cannot be read: " + ErrorText.of(e));
    }
  }

  private static String text(FileTree tree, String name, String label) throws IOException {
    try (InputStream in = tree.open(name)) {
      return TextFile.read(label, in, ProgramFiles.MAX_BYTES).text();
    }
  }

  private void searchZip(FileTree outer, String name) throws IOException {
    try (FileTree tree = outer.zipInside(name, MAX_ZIP_BYTES)) {
      search(tree, name.substring(0, name.lastIndexOf('.')) + "/");
    } catch (ZipException | EOFException | FileTree.TooManyFilesException e) {
      add(name, new Found(null, "is a damaged zip file"));
    } catch (UngradableException e) {
      add(name, new Found(null, e.reason()));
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

  private int size() {
    return found.size();
  }

  /** The programs that were found, in order. */
  List<SubmittedProgram> programs() {
    return found.values().stream().map(Found::program).filter(Objects::nonNull).toList();
  }

  /** Each learner's program as a submission for this item. */
  public List<HandIn> handIns(ProgramItem item) throws IOException {
    List<HandIn> all = new ArrayList<>();
    for (Map.Entry<List<String>, Found> entry : found.entrySet()) {
      SubmittedProgram program = entry.getValue().program();
      all.add(
          program == null
              ? HandIn.unreadable(entry.getKey(), entry.getValue().problem())
              : HandIn.of(entry.getKey(), program.asSubmissionOf(item)));
    }
    return all;
  }
}
