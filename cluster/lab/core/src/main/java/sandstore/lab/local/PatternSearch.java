// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.local;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.NamePattern;
import sandstore.lab.syntax.PathPattern;
import sandstore.lab.syntax.UsageException;
import sandstore.wire.error.ErrorText;

/**
 * Finds the local files that a pattern matches. Unlike a shell, it does not skip a folder that it
 * cannot read, because the result would lack files without a sign.
 *
 * @param folder relative patterns begin there
 * @param guard may refuse each folder before it is read, and each match
 */
public record PatternSearch(Path folder, Consumer<Path> guard) {
  /**
   * The matches of each alternative, sorted. An alternative without a wildcard need not exist, so
   * that the command can report it. The list is empty if none of the files exists.
   *
   * @throws UsageException if a folder cannot be read
   */
  public List<Path> find(PathPattern pattern) {
    Set<Path> found = new LinkedHashSet<>();
    for (PathPattern alternative : pattern.alternatives()) {
      found.addAll(walk(alternative));
    }
    found.forEach(guard);
    boolean any = found.stream().anyMatch(path -> Files.exists(path, LinkOption.NOFOLLOW_LINKS));
    return any ? List.copyOf(found) : List.of();
  }

  private List<Path> walk(PathPattern pattern) {
    String text = pattern.text();
    List<NamePattern> names = pattern.names();
    boolean inHome = LocalPaths.isInHome(text);
    String start = inHome ? "~" : text.startsWith("/") ? "/" : ".";
    List<Path> found = List.of(LocalPaths.resolve(folder, start));
    boolean mustExist = false;
    for (NamePattern name : names.subList(inHome ? 1 : 0, names.size())) {
      mustExist |= name.hasWildcard();
      Set<Path> next = new LinkedHashSet<>();
      for (Path parent : found) {
        if (Thread.currentThread().isInterrupted()) {
          throw new UsageException("the search for local files was stopped");
        }
        next.addAll(mustExist ? matches(parent, name) : List.of(child(parent, name)));
      }
      found = new ArrayList<>(next);
    }
    return text.endsWith("/") ? found.stream().filter(Files::isDirectory).toList() : found;
  }

  private Path child(Path parent, NamePattern name) {
    String plain = name.plainName();
    return plain.equals(".") || plain.equals("..")
        ? LocalPaths.resolve(parent, plain, guard)
        : parent.resolve(LocalPaths.parse(plain));
  }

  private List<Path> matches(Path parent, NamePattern name) {
    guard.accept(parent);
    try {
      if (!isFolder(parent)) {
        return List.of();
      }
      if (!name.hasWildcard()) {
        Path child = child(parent, name);
        var unused =
            Files.readAttributes(child, BasicFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        return List.of(child);
      }
      return MoreFiles.listFiles(parent).stream()
          .filter(entry -> name.matches(String.valueOf(entry.getFileName())))
          .sorted()
          .toList();
    } catch (NoSuchFileException e) {
      return List.of();
    } catch (IOException e) {
      throw new UsageException(
          Style.sanitize("cannot search the local folder " + parent + ": " + ErrorText.of(e)),
          "make it readable, or leave it out of the pattern");
    }
  }

  /** A broken link is not a folder, but a path that may not be examined can be one. */
  private static boolean isFolder(Path path) throws AccessDeniedException {
    try {
      return Files.readAttributes(path, BasicFileAttributes.class).isDirectory();
    } catch (AccessDeniedException e) {
      throw e;
    } catch (IOException e) {
      return false;
    }
  }
}
