// SPDX-License-Identifier: Apache-2.0
package sandstore.lab.process;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.TreeMap;

/**
 * What the user of a home has accepted, kept so that no copy of the home has it.
 *
 * <ul>
 *   <li>Each fact is an empty file, whose name is a hash. So {@code lab deploy} can add one while a
 *       lab holds the home.
 *   <li>The hash includes the inode and the change time of the file {@code anchor}. The system sets
 *       both, and no copy or archive can restore them. So a home that was handed over brings no
 *       consent along, and a renamed one keeps it.
 *   <li>A fact that cannot be read does not exist, and the lab asks again.
 * </ul>
 */
public record HomeFacts(Path home) {
  private static final String ANCHOR = "anchor";

  private Path folder() {
    return LabHome.privateFile(home, "consent");
  }

  /** Whether the home has recorded these words. */
  public boolean has(String... fact) {
    try {
      return Files.exists(fileOf(fact), NOFOLLOW_LINKS);
    } catch (IOException noAnchor) {
      return false;
    }
  }

  /** Records these words. */
  public void add(String... fact) throws IOException {
    LabHome.makeFolder(home);
    LabHome.makeFolder(folder().resolveSibling(""));
    LabHome.makeFolder(folder());
    createIfMissing(folder().resolve(ANCHOR));
    createIfMissing(fileOf(fact));
  }

  private static void createIfMissing(Path file) throws IOException {
    try {
      Files.createFile(file);
    } catch (FileAlreadyExistsException known) {
      // It has no content to update.
    }
  }

  private Path fileOf(String... fact) throws IOException {
    var anchor = Files.readAttributes(folder().resolve(ANCHOR), "unix:ino,ctime", NOFOLLOW_LINKS);
    Hasher hash =
        Hashing.sha256()
            .newHasher()
            .putString(System.getProperty("user.name") + new TreeMap<>(anchor), UTF_8);
    for (String word : fact) {
      hash.putInt(word.length()).putString(word, UTF_8);
    }
    return folder().resolve(hash.hash().toString());
  }
}
