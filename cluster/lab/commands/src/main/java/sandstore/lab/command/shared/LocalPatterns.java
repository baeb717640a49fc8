// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.shared;

import com.google.common.base.CharMatcher;
import com.google.common.base.Splitter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import sandstore.lab.CommandContext;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/** Expands {@code *}, {@code ?} and {@code [a-z]} in local paths, as a Unix shell does. */
public final class LocalPatterns {
  private static final CharMatcher WILDCARDS = CharMatcher.anyOf("*?[");

  /** A part of a pattern: its leading stars, and the text up to the next star. */
  private static final Pattern PART =
      Pattern.compile("(?s)(?=.)(\\**+)((?:\\\\.|\\[[^]]*+]|\\{[^}]*+}|[^*])*+)");

  /** No supported system has longer paths. */
  private static final int MAX_PATH = 4096;

  private LocalPatterns() {}

  /** Whether the word has a wildcard, and is not the name of a file. */
  public static boolean isPattern(CommandContext context, String word) {
    return WILDCARDS.matchesAnyOf(word)
        && !Files.exists(context.local(word), LinkOption.NOFOLLOW_LINKS);
  }

  /**
   * Replaces each pattern by the sorted paths that it matches. A name that begins with a dot
   * matches only a pattern that does.
   *
   * @throws UsageException if a pattern is invalid, or matches nothing
   */
  public static List<String> expand(CommandContext context, List<String> words) throws IOException {
    List<String> paths = new ArrayList<>();
    for (String word : words) {
      List<String> found = isPattern(context, word) ? find(context, word) : List.of(word);
      if (found.isEmpty()) {
        throw new UsageException(
            "no local file matches " + Style.sanitize(word), "pwd shows where local paths begin");
      }
      paths.addAll(found);
    }
    return paths;
  }

  /** The sorted paths that match a pattern or a plain path; none if there are none. */
  public static List<String> find(CommandContext context, String pattern) throws IOException {
    if (pattern.length() > MAX_PATH) {
      return List.of();
    }
    List<String> found = List.of(pattern.startsWith("/") ? "/" : "");
    for (String part : Splitter.on('/').omitEmptyStrings().split(pattern)) {
      List<String> longer = new ArrayList<>();
      for (String folder : found) {
        String prefix = folder.isEmpty() ? "" : RemoteFiles.in(folder, "");
        List<String> names =
            WILDCARDS.matchesAnyOf(part) && isPattern(context, prefix + part)
                ? names(context.local(prefix + "."), part)
                : List.of(part);
        names.forEach(
            name -> longer.add((prefix.isEmpty() && name.equals("-") ? "./" : prefix) + name));
      }
      found = longer;
    }
    return found.stream()
        .filter(
            path ->
                pattern.endsWith("/")
                    ? Files.isDirectory(context.local(path))
                    : Files.exists(context.local(path), LinkOption.NOFOLLOW_LINKS))
        .toList();
  }

  /**
   * Each part but the last takes its shortest match. With the whole pattern, each star would
   * multiply the work of the JDK's matcher.
   */
  private static boolean matches(List<PathMatcher> parts, String name) {
    int end = 0;
    for (PathMatcher part : parts.subList(0, parts.size() - 1)) {
      int start = end;
      while (!part.matches(Path.of(name.substring(start, end)))) {
        if (end == name.length()) {
          return false;
        }
        end = name.offsetByCodePoints(end, 1);
      }
    }
    return parts.get(parts.size() - 1).matches(Path.of(name.substring(end)));
  }

  static List<String> names(Path folder, String pattern) throws IOException {
    if (!Files.isDirectory(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      List<PathMatcher> parts =
          PART.matcher(pattern)
              .results()
              .map(part -> (part.group(1).isEmpty() ? "glob:" : "glob:*") + part.group(2))
              .map(folder.getFileSystem()::getPathMatcher)
              .toList();
      return entries
          .map(Path::getFileName)
          .filter(name -> matches(parts, name.toString()))
          .map(Path::toString)
          .filter(name -> !name.startsWith(".") || pattern.startsWith("."))
          .sorted()
          .toList();
    } catch (NoSuchFileException | NotDirectoryException removed) {
      return List.of();
    } catch (PatternSyntaxException e) {
      throw new UsageException(
          Style.sanitize(pattern) + " is neither a local file nor a pattern",
          "patterns look like *.txt, part?.bin, [ab]*");
    }
  }
}
