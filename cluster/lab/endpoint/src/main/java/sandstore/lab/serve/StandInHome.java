// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.serve;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.DirectoryNotEmptyException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A folder that a tested program gets in place of a home directory. It has a link to each entry of
 * the real one, so tools find their caches and packages. It lacks the entries in which S3 clients
 * look for credentials; the lab never opens those.
 *
 * @param place where the real folder belongs in a home directory: empty, or {@code .config/}
 */
record StandInHome(Path real, Path folder, String place) {
  private static final Pattern CREDENTIALS =
      Pattern.compile(
          "(?i)\\.(config/)?(aws|amazon|boto|ec2|s3|rclone|saml2aws|granted)[^/]*"
              + "|\\.(mc|mcli|passwd-s3fs|fog|env|Renviron|config/fish|duckdb/stored_secrets)");

  /** A shell would export the user's keys again. The program inherits the PATH that these set. */
  private static final Pattern STARTUP_FILES =
      Pattern.compile("\\.(profile|bash_profile|bash_login|bashrc|zshenv|zprofile|zshrc|zlogin)");

  /** Folders that have credentials beside other entries. */
  private static final Set<String> MIXED = Set.of(".config", ".duckdb");

  /** Makes the folder. */
  void create() throws IOException {
    Files.createDirectory(folder);
    for (Path entry : entries(real)) {
      Path link = folder.resolve(entry.getFileName());
      if (MIXED.contains(nameOf(entry)) && Files.isDirectory(entry)) {
        below(entry).create();
      } else if (STARTUP_FILES.matcher(nameOf(entry)).matches()) {
        Files.createFile(link);
      } else if (!isWithheld(entry)) {
        Files.createSymbolicLink(link, entry);
      }
    }
  }

  /**
   * Moves what the program has added into the real folder. It replaces nothing there.
   *
   * @return the entries that were not moved, because the program has replaced or renamed a link
   */
  List<Path> moveAdditions() throws IOException {
    List<Path> left = new ArrayList<>();
    for (Path entry : Files.isDirectory(real) ? entries(folder) : List.<Path>of()) {
      Path target = real.resolve(entry.getFileName());
      Path linked = Files.isSymbolicLink(entry) ? Files.readSymbolicLink(entry) : entry;
      if (isWithheld(entry) || linked.equals(target)) {
        continue;
      }
      if (!Files.exists(target, NOFOLLOW_LINKS) && !real.equals(linked.getParent())) {
        move(entry, target);
      } else if (MIXED.contains(nameOf(entry)) && Files.isDirectory(entry, NOFOLLOW_LINKS)) {
        left.addAll(below(entry).moveAdditions());
      } else {
        left.add(entry);
      }
    }
    return left;
  }

  private static void move(Path from, Path to) throws IOException {
    try {
      Files.move(from, to);
    } catch (DirectoryNotEmptyException otherFileSystem) {
      Files.copy(from, to, StandardCopyOption.COPY_ATTRIBUTES);
      for (Path entry : entries(from)) {
        move(entry, to.resolve(entry.getFileName()));
      }
    }
  }

  private boolean isWithheld(Path entry) {
    return CREDENTIALS.matcher(nameOf(entry)).matches()
        || STARTUP_FILES.matcher(nameOf(entry)).matches();
  }

  private String nameOf(Path entry) {
    return place + entry.getFileName();
  }

  private StandInHome below(Path entry) {
    Path name = entry.getFileName();
    return new StandInHome(real.resolve(name), folder.resolve(name), nameOf(entry) + "/");
  }

  private static List<Path> entries(Path folder) throws IOException {
    if (!Files.isDirectory(folder) || !Files.isReadable(folder)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.toList();
    }
  }
}
