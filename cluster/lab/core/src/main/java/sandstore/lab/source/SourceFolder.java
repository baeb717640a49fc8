// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.source;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import com.google.common.io.Files;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import sandstore.lab.text.BadTextException;
import sandstore.lab.text.TextFile;

/**
 * The folder of a program, on disk or in a submission. It lists a subfolder only on demand, because
 * a learner may work in her home folder. Paths are relative, with {@code /}; the top is {@code ""}.
 */
public final class SourceFolder {
  /** Hidden files, and what tools download or compile. The path of a folder ends with a slash. */
  public static final Pattern TOOL_FILES =
      Pattern.compile("(^|/)(\\.|(node_modules|venv|__pycache__|target|raft-classes)/)");

  private static final int MAX_SOURCE_BYTES = 1 << 20;
  static final int MAX_DEPTH = 8;

  private final Function<String, Stream<String>> lister;
  private final UnaryOperator<String> reader;
  private final Map<String, Set<String>> listed = new HashMap<>();
  private final Map<String, SourceCode> read = new HashMap<>();

  private SourceFolder(Function<String, Stream<String>> lister, UnaryOperator<String> reader) {
    this.lister = lister;
    this.reader = reader;
  }

  static SourceFolder onDisk(Path top) {
    return new SourceFolder(
        folder ->
            Stream.ofNullable(top.resolve(folder).toFile().listFiles())
                .flatMap(Stream::of)
                .filter(file -> file.isDirectory() || (file.isFile() && file.canRead()))
                .map(file -> folder + file.getName() + (file.isDirectory() ? "/" : "")),
        file -> {
          try {
            return TextFile.read(top.resolve(file), MAX_SOURCE_BYTES).text();
          } catch (IOException | BadTextException _) {
            return ""; // it names no other file; a caller that needs its text reports the cause
          }
        });
  }

  static SourceFolder of(Map<String, String> texts) {
    return new SourceFolder(
        folder ->
            texts.keySet().stream()
                .filter(file -> file.startsWith(folder))
                .map(file -> {
                  int slash = file.indexOf('/', folder.length());
                  return slash < 0 ? file : file.substring(0, slash + 1);
                }),
        file -> texts.getOrDefault(file, ""));
  }

  static String simplified(String path) {
    return Files.simplifyPath(path);
  }

  static String parentOf(String path) {
    return path.substring(0, path.lastIndexOf('/', path.length() - 2) + 1);
  }

  /** The folder of a file, and each folder above it. */
  static List<String> foldersAbove(String file) {
    return Stream.iterate(parentOf(file), SourceFolder::parentOf)
        .limit(CharMatcher.is('/').countIn(file) + 1L)
        .toList();
  }

  private Set<String> entries(String folder) {
    if (!folder.isEmpty() && !entries(parentOf(folder)).contains(folder)) {
      return Set.of();
    }
    return listed.computeIfAbsent(
        folder,
        _ ->
            lister
                .apply(folder)
                .filter(TOOL_FILES.asPredicate().negate())
                .collect(Collectors.toCollection(TreeSet::new)));
  }

  /** The files directly in a folder. */
  Stream<String> filesIn(String folder) {
    return entries(folder).stream().filter(entry -> !entry.endsWith("/"));
  }

  /** The files, and no folder, at this path. */
  Stream<String> file(String path) {
    return matching(path).filter(entry -> !entry.endsWith("/"));
  }

  /** The files at or below a path, in which {@code *} stands for any part of a name. */
  Stream<String> filesAt(String path) {
    return matching(path).flatMap(this::below);
  }

  private Stream<String> below(String entry) {
    if (!entry.endsWith("/")) {
      return Stream.of(entry);
    }
    return CharMatcher.is('/').countIn(entry) > MAX_DEPTH
        ? Stream.empty()
        : entries(entry).stream().flatMap(this::below);
  }

  /** No path gives the top folder itself, or leads out of it. */
  private Stream<String> matching(String path) {
    List<String> found = List.of("");
    for (String name : Splitter.on('/').split(simplified(path))) {
      found =
          found.stream()
              .filter(folder -> folder.isEmpty() || folder.endsWith("/"))
              .flatMap(folder -> named(folder, name))
              .toList();
    }
    return found.stream();
  }

  private Stream<String> named(String folder, String name) {
    Set<String> entries = entries(folder);
    if (!name.contains("*")) {
      return Stream.of(folder + name, folder + name + "/").filter(entries::contains);
    }
    String pattern = Pattern.quote(folder + name).replace("*", "\\E[^/]*\\Q") + "/?";
    return entries.stream().filter(Pattern.compile(pattern).asMatchPredicate());
  }

  SourceCode code(String file) {
    return read.computeIfAbsent(file, _ -> SourceCode.of(file, reader.apply(file)));
  }
}
