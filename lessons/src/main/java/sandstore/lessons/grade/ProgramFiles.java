// SPDX-License-Identifier: Apache-2.0
package sandstore.lessons.grade;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.common.base.Splitter;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.syntax.UsageException;
import sandstore.lab.text.BadTextException;
import sandstore.lab.text.TextFile;
import sandstore.lessons.work.UngradableException;
import sandstore.wire.part.Interpreter;

/**
 * The source of one program.
 *
 * @param files texts with Unix line ends and no byte-order mark, by relative path
 */
public record ProgramFiles(NavigableMap<String, String> files) {
  static final int MAX_FILES = 50;
  static final int MAX_BYTES = 256 << 10;

  /** Hidden files, and what tools download or compile. */
  static final Pattern TOOL_FILES =
      Pattern.compile("(^|/)(\\.|node_modules/|venv/|__pycache__/|target/|raft-classes/)");

  private static final Pattern COMMENT_OR_BLANK = Pattern.compile("(?m)^[ \\t]*(#|//).*$|\\s+");

  /** Whether this main file starts a program in a language that the lab does not know. */
  public static boolean isScript(String name) {
    return name.endsWith(".sh");
  }

  /**
   * The program with this main file. Its folder may have private files too, so it takes only those
   * that the program names: files of the same language, and for a script any text file. A named
   * folder brings all such files in it. Go needs no names.
   *
   * @throws UsageException if there are too many
   */
  static ProgramFiles around(Path main) throws IOException {
    String name = String.valueOf(main.getFileName());
    NavigableMap<String, String> files = new TreeMap<>();
    files.put(name, TextFile.read(main, MAX_BYTES).text());
    Path folder = main.toAbsolutePath().resolveSibling("");
    List<Path> others = new ArrayList<>(MoreFiles.listFiles(folder));
    others.removeIf(other -> other.endsWith(name));
    for (int before = 0; files.size() > before; ) {
      before = files.size();
      String text = String.join("\n", files.values());
      for (Path other : List.copyOf(others)) {
        if (isNamed(other, name, text)) {
          others.remove(other);
          addBelow(other, folder, name, files);
        }
      }
    }
    return new ProgramFiles(files);
  }

  private static boolean isNamed(Path other, String main, String text) {
    String name = String.valueOf(other.getFileName());
    if (main.endsWith(".go") && (name.endsWith(".go") || name.equals("go.mod"))) {
      return true;
    }
    String stem = MoreFiles.getNameWithoutExtension(other);
    String named =
        isScript(main) && stem.equals(Files.isDirectory(other) ? "" : stem(main)) ? name : stem;
    return !TOOL_FILES.matcher(name + "/").find()
        && Pattern.compile("(?<![\\w-])" + Pattern.quote(named) + "(?![\\w-])")
            .matcher(text)
            .find();
  }

  private static String stem(String name) {
    return name.substring(0, name.lastIndexOf('.'));
  }

  private static void addBelow(Path start, Path folder, String main, Map<String, String> files)
      throws IOException {
    try (Stream<Path> all = Files.walk(start, 8)) {
      for (Path file : (Iterable<Path>) all::iterator) {
        String name = String.join("/", FileTree.parts(folder.relativize(file)));
        if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
            && !TOOL_FILES.matcher(name).find()
            && isOfLanguage(name, main)) {
          try {
            files.put(name, TextFile.read(file, MAX_BYTES).text());
          } catch (BadTextException e) {
            if (!isScript(main)) { // a script may name what it compiles
              throw e;
            }
          }
        }
        if (files.size() > MAX_FILES) {
          throw new UsageException(
              main + " names more than " + MAX_FILES + " files beside it",
              "give the program a folder of its own, and start the lab there");
        }
      }
    }
  }

  private static boolean isOfLanguage(String name, String main) {
    return isScript(main)
        || Interpreter.ofFile(name).equals(Interpreter.ofFile(main))
        || (main.endsWith(".mjs") && name.endsWith(".js"))
        || (main.endsWith(".go") && name.equals("go.mod"));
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

  /** Whether any file is in Go, whose first start compiles for long. */
  public boolean hasGo() {
    return files.keySet().stream().anyMatch(name -> name.endsWith(".go"));
  }

  /** Writes the files into an empty folder. */
  void writeTo(Path folder) throws IOException {
    for (Map.Entry<String, String> file : files.entrySet()) {
      Path target = folder.resolve(file.getKey());
      MoreFiles.createParentDirectories(target);
      Files.writeString(target, file.getValue());
      if (isScript(file.getKey())) {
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
  public ItemResult.Fingerprint fingerprint(String label) {
    String code =
        files.values().stream()
            .map(text ->
                COMMENT_OR_BLANK.matcher(text.replaceAll("(?m)^[ \\t]+", "")).replaceAll(""))
            .sorted()
            .collect(Collectors.joining("\0"));
    return new ItemResult.Fingerprint(
        ItemResult.Fingerprint.PROGRAM, label, Hashing.sha256().hashString(code, UTF_8).toString());
  }
}
