// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.io.MoreFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import sandstore.lab.reply.Style;
import sandstore.lab.syntax.UsageException;

/**
 * The symbolic links at the places of a home that the lab uses. Through such a link, the lab or a
 * node would read, change or delete a file of the user. So a home opens only if the user has
 * accepted each of them.
 *
 * <ul>
 *   <li>The target does not matter, because the home can hold files of the user too.
 *   <li>The home itself may be a link, and so may each entry whose name the lab does not use.
 *   <li>A large folder of chunks or of a cache is searched only once. The {@link HomeFacts}
 *       remember that, so a copy of the home is searched again.
 * </ul>
 */
public final class HomeLinks {
  /** The names that the lab uses at the top of a home. */
  private static final Pattern PLACES =
      Pattern.compile(
          """
          \\.sandstore | \\..+\\.sandstore-next | lab\\.(lock|log) | token | history | addresses
          | (cluster|serve)\\.properties | node[0-9]+(\\.(born|chunks|generation[-0-9]*))?
          | before-recovery | hosts | remote | web-certificates
          | (lessons|practice|drill)\\.txt | plain-lessons | added-lessons | lesson-work
          """,
          Pattern.COMMENTS | Pattern.CASE_INSENSITIVE);

  /** The lab follows no link inside these: it confines remote commands, and deletes old trials. */
  private static final Pattern NOT_ENTERED = Pattern.compile("remote|\\.sandstore/trials");

  /** Folders that grow with use, and in which a user has nothing to do. */
  private static final Pattern BULK =
      Pattern.compile("node[^/]+[/.]chunks|\\.sandstore/(written|go-cache)");

  /** The number of entries above which the search of a {@link #BULK} folder is remembered. */
  static final int LARGE = 500;

  private static final String LINK = "link";
  private static final String SEARCHED = "searched";

  private final Path home;
  private final HomeFacts facts;

  /** The target of each link that the user has not accepted, by its path in the home. */
  private final SortedMap<Path, Path> unknown = new TreeMap<>();

  private final List<Path> largeFolders = new ArrayList<>();

  private HomeLinks(Path home) throws IOException {
    this.home = home;
    facts = new HomeFacts(home);
    for (Path entry : Files.isDirectory(home) ? entries(home) : List.<Path>of()) {
      if (PLACES.matcher(String.valueOf(entry.getFileName())).matches()) {
        var _ = search(entry);
      }
    }
  }

  /**
   * Checks a home, which need not exist. Call it before the first use of a file there.
   *
   * @throws UsageException if it has a link that the user has not accepted
   */
  public static void requireAccepted(Path home) throws IOException {
    HomeLinks links = new HomeLinks(home);
    if (!links.unknown.isEmpty()) {
      throw links.refusal();
    }
    for (Path folder : links.largeFolders) {
      try {
        links.facts.add(SEARCHED, folder.toString());
      } catch (IOException unsaved) {
        // A home on a full disk must open. The next lab searches the folder again.
      }
    }
  }

  /** Records the user's consent to the links that the home has now. */
  public static void acceptAll(Path home) throws IOException {
    HomeLinks links = new HomeLinks(home);
    for (var link : links.unknown.entrySet()) {
      links.facts.add(LINK, link.getKey().toString(), link.getValue().toString());
    }
  }

  private UsageException refusal() {
    var first = unknown.firstEntry();
    return new UsageException(
        "the lab would use "
            + Style.sanitize(home.resolve(first.getKey()).toString())
            + ", which is a symbolic link to "
            + Style.sanitize(first.getValue().toString())
            + (unknown.size() > 1 ? " (1 of " + unknown.size() + " such links)" : "")
            + "; nothing was changed",
        "remove the link; or, if you have made the links of this home, run lab --follow-links once");
  }

  /** Returns the number of entries that it has looked at. */
  private long search(Path entry) throws IOException {
    Path name = home.relativize(entry);
    long count = 1;
    try {
      var attributes = Files.readAttributes(entry, BasicFileAttributes.class, NOFOLLOW_LINKS);
      if (attributes.isSymbolicLink()) {
        Path target = Files.readSymbolicLink(entry);
        if (!facts.has(LINK, name.toString(), target.toString())) {
          unknown.put(name, target);
        }
      } else if (attributes.isDirectory() && !NOT_ENTERED.matcher(name.toString()).matches()) {
        boolean bulk = BULK.matcher(name.toString()).matches();
        for (Path child :
            bulk && facts.has(SEARCHED, name.toString()) ? List.<Path>of() : entries(entry)) {
          count += search(child);
        }
        if (bulk && count > LARGE) {
          largeFolders.add(name);
        }
      }
    } catch (NoSuchFileException removed) {
      // Another lab runs in this home.
    }
    return count;
  }

  /** The lab cannot use a link in a folder that it may not enter, such as {@code lost+found}. */
  private static List<Path> entries(Path folder) throws IOException {
    return Files.isExecutable(folder) ? MoreFiles.listFiles(folder) : List.of();
  }
}
