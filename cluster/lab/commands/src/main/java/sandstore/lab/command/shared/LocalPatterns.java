// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.command.shared;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import sandstore.lab.CommandContext;
import sandstore.lab.local.LocalPaths;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.PathPattern;
import sandstore.lab.syntax.UsageException;

/**
 * Reads the arguments of a command that takes several local files. As in a shell, a pattern that
 * matches nothing is a plain name. For one file, use {@link CommandContext#local}.
 */
public final class LocalPatterns {
  private LocalPatterns() {}

  /** Whether the argument has an unquoted wildcard, and is not just the name of a file. */
  public static boolean isPattern(CommandContext context, String word) {
    return context.pattern(word).filter(pattern -> !isOnlyName(context, word, pattern)).isPresent();
  }

  private static boolean isOnlyName(CommandContext context, String word, PathPattern pattern) {
    return context.localMatches(pattern).isEmpty() && exists(context.local(word));
  }

  /**
   * The files that the arguments name, in order. The file of a plain name need not exist.
   *
   * @throws UsageException if a pattern matches nothing
   */
  public static List<Path> paths(CommandContext context, List<String> words) {
    List<Path> paths = new ArrayList<>();
    for (String word : words) {
      if (word.isEmpty()) { // an empty variable of a script must not name the working folder
        throw new UsageException("a local name is empty", "the working folder is .");
      }
      List<Path> found = context.pattern(word).map(context::localMatches).orElse(List.of());
      if (found.isEmpty() && isPattern(context, word)) {
        throw new UsageException(
            "no local file matches " + Style.sanitize(word), "pwd shows where local paths begin");
      }
      paths.addAll(found.isEmpty() ? List.of(context.local(word)) : found);
    }
    return paths;
  }

  /**
   * Like {@link #paths}, for arguments that can also be something else, such as a lesson's id.
   *
   * @throws UsageException also if the name of a match is not text
   */
  public static List<String> expand(CommandContext context, List<String> words) throws IOException {
    List<String> names = new ArrayList<>();
    for (String word : words) {
      names.addAll(
          isPattern(context, word) ? names(context, paths(context, List.of(word))) : List.of(word));
    }
    return names;
  }

  /**
   * The files that exist and match; none if there are none.
   *
   * @param pattern an argument, or a pattern that the command has made
   */
  public static List<Path> existing(CommandContext context, String pattern) {
    PathPattern meant =
        context.argument(pattern).map(PathPattern::of).orElse(new PathPattern(pattern));
    List<Path> found = meant.hasWildcard() ? context.localMatches(meant) : List.of();
    return (found.isEmpty() ? List.of(context.local(pattern)) : found)
        .stream().filter(LocalPatterns::exists).toList();
  }

  private static List<String> names(CommandContext context, List<Path> paths) {
    return paths.stream().map(path -> name(context, path)).toList();
  }

  /**
   * A name by which {@link CommandContext#local} finds the file.
   *
   * @throws UsageException if the path is not text
   */
  public static String name(CommandContext context, Path path) {
    Path here = context.local(".");
    String name = (path.startsWith(here) ? here.relativize(path) : path).toString();
    if (!LocalPaths.isText(path)) {
      throw new UsageException(
          "the name of " + Style.sanitize(name) + " is not valid text", "rename the file");
    }
    return name.isEmpty() || name.equals("-") || LocalPaths.isInHome(name) ? "./" + name : name;
  }

  private static boolean exists(Path path) {
    return Files.exists(path, LinkOption.NOFOLLOW_LINKS);
  }
}
