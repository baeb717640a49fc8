// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.source;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.wire.part.Interpreter;

/**
 * The files of one program.
 *
 * <ul>
 *   <li>A program is its main file, and each file in or below that folder that its code uses: what
 *       it imports, the Java classes that it names, the other Go files of its package, a source or
 *       JSON file whose path is a whole string, and each path in a command of a shell script.
 *   <li>A comment adds nothing, except for the line {@code # sandstore-include: PATH...}.
 *   <li>Hidden files, the folders of tools, and Go files of another {@code func main} never count.
 * </ul>
 */
public final class ProgramSources {
  /** Begins the comment that adds files to a program. */
  public static final String INCLUDE = "sandstore-include:";

  private static final Pattern PLAIN_WORD = Pattern.compile("\\w[\\w.-]*");

  private final SourceFolder folder;
  private final Set<String> files = new LinkedHashSet<>();

  private ProgramSources(SourceFolder folder, String main) {
    this.folder = folder;
    Queue<String> unread = new ArrayDeque<>(List.of(main));
    files.add(main);
    while (!unread.isEmpty()) {
      new FileReferences(folder, unread.remove()).files().filter(files::add).forEach(unread::add);
    }
  }

  /** The program with this main file. */
  public static ProgramSources of(Path main) {
    return new ProgramSources(
        SourceFolder.onDisk(main.toAbsolutePath().resolveSibling("")),
        String.valueOf(main.getFileName()));
  }

  /** The program among these texts, which are given by their paths. */
  public static ProgramSources of(Map<String, String> texts, String main) {
    return new ProgramSources(SourceFolder.of(texts), main);
  }

  /**
   * Of several main files, the one of the program that was saved last. A script that starts another
   * of them is as new as that one, and is preferred.
   */
  public static Optional<Path> newest(Path folder, List<String> mainFiles) {
    return mainFiles.stream()
        .map(folder::resolve)
        .filter(Files::isRegularFile)
        .max(
            Comparator.comparingLong(ProgramSources::savedAt)
                .thenComparing(main -> isScript(main.toString()))
                .thenComparingLong(main -> main.toFile().lastModified()));
  }

  /** When code of this program was last saved, in milliseconds since 1970. */
  public static long savedAt(Path main) {
    return pathsOf(main).stream()
        .filter(file -> file.equals(main) || isSource(file.toString()))
        .mapToLong(file -> file.toFile().lastModified())
        .max()
        .orElse(0);
  }

  /** The {@link #files} of the program with this main file. */
  public static List<Path> pathsOf(Path main) {
    return of(main).files.stream().map(main::resolveSibling).toList();
  }

  /** Whether this main file can start a program in any language. */
  public static boolean isScript(String name) {
    return name.endsWith(".sh");
  }

  /** Whether the ending of this name is that of a programming language. */
  public static boolean isSource(String name) {
    SourceCode.Syntax syntax = SourceCode.Syntax.ofName(name);
    return syntax != SourceCode.Syntax.DATA && syntax != SourceCode.Syntax.GO_MODULE;
  }

  /** Their paths from the folder of the main file, which is the first. */
  public List<String> files() {
    return List.copyOf(files);
  }

  /** The other source files in the program's folders, and other files that its strings name. */
  public List<String> leftOut() {
    return Stream.concat(
            files.stream()
                .map(SourceFolder::parentOf)
                .distinct()
                .flatMap(folder::filesIn)
                .filter(ProgramSources::isSource),
            files.stream().flatMap(file -> new FileReferences(folder, file).inStrings()))
        .filter(file -> !files.contains(file))
        .distinct()
        .sorted()
        .toList();
  }

  /** What {@code go run} needs beside the main file, which must be in Go. */
  public List<String> goHelpers() {
    return new GoPackage(folder, "").helpersOf(files.iterator().next()).toList();
  }

  /** The line of {@code sh} that runs the program in its folder. */
  public String command() {
    String main = files.iterator().next();
    Interpreter language = Interpreter.ofFile(main).orElse(null);
    if (language == null) {
      return folder.code(main).interpreter() + " " + quoted(main);
    }
    if (files.size() > 1 && language == Interpreter.GO) {
      // It works with and without go.mod.
      return Stream.concat(Stream.of(main), goHelpers().stream())
          .map(ProgramSources::quoted)
          .collect(Collectors.joining(" ", "GO111MODULE=auto go run ", ""));
    }
    return files.size() > 1 && language == Interpreter.JAVA
        ? "javac -encoding UTF-8 -d raft-classes -cp . %s && java -cp raft-classes %s"
            .formatted(quoted(main), quoted(main.substring(0, main.lastIndexOf('.'))))
        : language.command() + " " + quoted(main);
  }

  private static String quoted(String name) {
    return PLAIN_WORD.matcher(name).matches() ? name : "'./" + name.replace("'", "'\\''") + "'";
  }
}
