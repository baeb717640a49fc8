// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.local;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.Consumer;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/**
 * Resolves local paths as the operating system does. {@link Path#normalize} does not: after a link,
 * {@code ..} is the parent of the link's target.
 */
public final class LocalPaths {
  private LocalPaths() {}

  /**
   * The file that a name means in a folder. {@code ~/} is the user's home.
   *
   * @param folder absolute
   * @return a path without {@code .} and {@code ..}; the file need not exist
   * @throws UsageException if the name is invalid, or leads through a folder that does not exist
   */
  public static Path resolve(Path folder, String name) {
    return resolve(folder, name, passed -> {});
  }

  /** The same, with a guard that may refuse each folder that is examined on the way. */
  public static Path resolve(Path folder, String name, Consumer<Path> guard) {
    Path path = parse(isInHome(name) ? System.getProperty("user.home") + name.substring(1) : name);
    Path start = withoutDots(folder);
    return name.equals(".") ? start : withoutDots(start.resolve(path), guard);
  }

  /** Whether the name begins with the sign for the user's home. */
  public static boolean isInHome(String name) {
    return name.equals("~") || name.startsWith("~/");
  }

  static Path parse(String name) {
    try {
      return Path.of(name);
    } catch (InvalidPathException e) {
      throw new UsageException(
          "no local file can be called " + Style.sanitize(name), "name one as ls shows it");
    }
  }

  /**
   * The absolute path of the same file, without {@code .} and {@code ..}. Other links stay.
   *
   * @throws UsageException if dots follow a name that is not a folder
   */
  public static Path withoutDots(Path path) {
    return withoutDots(path, passed -> {});
  }

  private static Path withoutDots(Path path, Consumer<Path> guard) {
    Path absolute = path.toAbsolutePath();
    Path done = Objects.requireNonNull(absolute.getRoot());
    for (Path name : absolute) {
      boolean up = name.toString().equals("..");
      if (up || name.toString().equals(".")) {
        guard.accept(done);
        if (!Files.isDirectory(done)) {
          throw noFolder(done);
        }
        done = up ? parent(done) : done;
      } else {
        done = done.resolve(name);
      }
    }
    return done;
  }

  private static Path parent(Path folder) {
    try {
      Path real = Files.isSymbolicLink(folder) ? folder.toRealPath() : folder;
      return Objects.requireNonNullElse(real.getParent(), real);
    } catch (IOException e) {
      throw noFolder(folder);
    }
  }

  private static UsageException noFolder(Path path) {
    return new UsageException(
        "there is no local folder " + Style.sanitize(path.toString()),
        "pwd shows where local paths begin");
  }

  /** Whether the path is in the folder, also after all links are followed. Neither must exist. */
  public static boolean isInside(Path path, Path folder) {
    try {
      return real(withoutDots(path)).startsWith(real(withoutDots(folder)));
    } catch (IOException e) {
      return false; // a link without a target could create a file anywhere
    }
  }

  private static Path real(Path path) throws IOException {
    Path existing = path;
    while (existing.getParent() != null && !Files.exists(existing, LinkOption.NOFOLLOW_LINKS)) {
      existing = existing.getParent();
    }
    return existing.toRealPath().resolve(existing.relativize(path));
  }

  /** Whether the text of the path names the same file. It does not if bytes cannot be decoded. */
  public static boolean isText(Path path) {
    try {
      return path.equals(path.getFileSystem().getPath(path.toString()));
    } catch (InvalidPathException e) {
      return false;
    }
  }
}
