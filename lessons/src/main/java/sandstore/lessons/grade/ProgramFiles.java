// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import sandstore.lab.source.ProgramSources;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.BadTextException;
import sandstore.lab.text.TextFile;
import sandstore.lessons.work.UngradableException;
import sandstore.ownraft.contract.ProgramLanguage;

/**
 * The source of one program.
 *
 * @param files texts with Unix line ends and no byte-order mark, by relative path
 */
public record ProgramFiles(NavigableMap<String, String> files) {
  static final int MAX_FILES = 50;
  static final int MAX_BYTES = 256 << 10;

  private static final Pattern COMMENT_OR_BLANK = Pattern.compile("(?m)^[ \\t]*(#|//).*$|\\s+");

  /**
   * The {@link ProgramSources} of a main file that a submission can hold: no link, and of other
   * files than source code only the texts, because a script may name what it compiles.
   *
   * @throws UsageException if there are too many
   */
  static ProgramFiles read(Path main) throws IOException {
    Path folder = main.toAbsolutePath().resolveSibling("").toRealPath();
    NavigableMap<String, String> files = new TreeMap<>();
    for (String name : ProgramSources.of(main).files()) {
      Path file = folder.resolve(name);
      try {
        if (files.isEmpty() || file.toRealPath().equals(file)) {
          files.put(name, TextFile.read(file, MAX_BYTES).text());
        }
      } catch (BadTextException e) {
        if (ProgramSources.isSource(name)) {
          throw e;
        }
      }
      if (files.size() > MAX_FILES) {
        throw new UsageException(
            main.getFileName()
                + " uses more than "
                + MAX_FILES
                + " files, the most in a submission",
            "name single files in place of a large folder");
      }
    }
    return new ProgramFiles(files);
  }

  /** Only the files that this main file uses. */
  ProgramFiles usedBy(String main) {
    return new ProgramFiles(
        Maps.filterKeys(files, ProgramSources.of(files, main).files()::contains));
  }

  /** Whether the program is one of these texts, apart from comments and a script that starts it. */
  public boolean isOneOf(List<String> texts) {
    List<String> own =
        Maps.filterKeys(
                files, name -> !ProgramSources.isScript(name) && ProgramSources.isSource(name))
            .values()
            .stream()
            .map(ProgramFiles::withoutLayout)
            .toList();
    return !own.isEmpty() && Lists.transform(texts, ProgramFiles::withoutLayout).containsAll(own);
  }

  /** The files below a folder of a submission. */
  static ProgramFiles in(Submission submission, String folder)
      throws IOException, UngradableException {
    List<String> names = submission.namesBelow(folder);
    if (names.size() > MAX_FILES + 1) {
      throw new UngradableException("has more than " + MAX_FILES + " source files");
    }
    NavigableMap<String, String> files = new TreeMap<>();
    for (String name : names) {
      if (name.contains("\0")
          || Splitter.on('/').splitToStream(name).anyMatch(List.of("", "..")::contains)) {
        throw new UngradableException("has a path that leads out of its folder: " + name);
      }
      try {
        byte[] bytes = submission.tree().bytes(submission.folder() + folder + name, MAX_BYTES);
        files.put(name, TextFile.of(name, bytes).text());
      } catch (BadTextException e) {
        throw new UngradableException("has a file that cannot be read: " + e.getMessage());
      }
    }
    return new ProgramFiles(files);
  }

  /** Those of its languages that the lab knows. */
  List<ProgramLanguage> languages() {
    return files.keySet().stream()
        .flatMap(name -> ProgramLanguage.ofFile(name).stream())
        .distinct()
        .toList();
  }

  /** Whether any file is in Go, whose first start compiles for long. */
  public boolean hasGo() {
    return languages().contains(ProgramLanguage.GO);
  }

  /** Writes the files into an empty folder. */
  void writeTo(Path folder) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path target = folder.resolve(file.getKey());
      MoreFiles.createParentDirectories(target);
      Files.writeString(target, file.getValue());
      if (ProgramSources.isScript(file.getKey()) || file.getValue().startsWith("#!")) {
        var _ = target.toFile().setExecutable(true);
      }
    }
  }

  /** Equal for the same files and the same item. */
  String digest(String item) {
    Hasher hasher = Hashing.sha256().newHasher().putUnencodedChars(item);
    files.forEach((name, text) ->
        hasher
            .putUnencodedChars("\0" + name + "\0" + text.length() + "\0")
            .putUnencodedChars(text));
    return hasher.hash().toString();
  }

  /** Equal for programs that differ only in blanks, line ends and lines of comment. */
  ItemResult.Fingerprint fingerprint(String kind, String label) {
    String code =
        files.values().stream()
            .map(ProgramFiles::withoutLayout)
            .sorted()
            .collect(Collectors.joining("\0"));
    return new ItemResult.Fingerprint(
        kind, label, Hashing.sha256().hashString(code, UTF_8).toString());
  }

  private static String withoutLayout(String text) {
    return COMMENT_OR_BLANK.matcher(text.replaceAll("(?m)^[ \\t]+", "")).replaceAll("");
  }
}
