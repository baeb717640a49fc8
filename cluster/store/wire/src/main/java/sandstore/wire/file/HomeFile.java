// SPDX-License-Identifier: Apache-2.0
package sandstore.wire.file;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.regex.Pattern;

/**
 * A file that the lab keeps under a documented name in its home. The home can be any folder, so a
 * file of the user can have that name. The lab then leaves it alone, and keeps its own file in the
 * {@link #PRIVATE_FOLDER}.
 *
 * @param content occurs near the beginning of each file that the lab has written
 */
public record HomeFile(String name, Pattern content) {
  /** The subfolder of a home in which every name belongs to the lab. */
  public static final String PRIVATE_FOLDER = ".sandstore";

  private static final int HEAD_BYTES = 4096;

  public HomeFile(String name, String content) {
    this(name, Pattern.compile(content, Pattern.MULTILINE | Pattern.CASE_INSENSITIVE));
  }

  /** Where this home has the file, or will have it. */
  public Path in(Path home) {
    Path usual = home.resolve(name);
    Path aside = home.resolve(PRIVATE_FOLDER).resolve(name);
    return Files.exists(aside) || isTaken(usual) ? aside : usual;
  }

  /** Whether the path names something that the lab did not write. */
  public boolean isTaken(Path file) {
    if (!Files.isRegularFile(file)) {
      return Files.exists(file, LinkOption.NOFOLLOW_LINKS);
    }
    try (InputStream bytes = Files.newInputStream(file)) {
      // Without zeros, ASCII reads the same if an editor has saved it as UTF-16.
      String head =
          new String(bytes.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1).replace("\0", "");
      return !head.isEmpty() && !content.matcher(head).find();
    } catch (NoSuchFileException removedMeanwhile) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
